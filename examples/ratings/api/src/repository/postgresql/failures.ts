import pg from "pg";
import { DatabaseUnavailable } from "../contract.ts";
import { errorCode, NoAnswer, NoConnection } from "./connections.ts";

/** PostgreSQL confirms a commit with a warning if waiting for a standby was interrupted. */
export class CommitInDoubt extends Error {
  override readonly name = "CommitInDoubt";
}

/**
 * Classifies a failed statement. `certain`: nothing was or will be stored. `fault`: not an outage, but an error in our code or configuration (a
 * syntax error, a missing permission), so retrying doesn't help.
 */
export interface Failure {
  readonly certain: boolean;
  readonly fault: boolean;
  readonly schemaMissing: boolean;
  readonly retryable: boolean;
  readonly code: string;
  readonly reason: string;
}

export function explain(error: unknown): Failure {
  const code = errorCode(error) ?? (error instanceof Error ? error.name : "unknown");
  const failure = (reason: string, more: Partial<Failure> = {}): Failure => ({
    certain: true,
    fault: false,
    schemaMissing: false,
    retryable: false,
    code,
    reason,
    ...more,
  });
  // A login that timed out gets more time at the next attempt.
  if (error instanceof NoConnection) return failure(connectionFailureReason(code), { retryable: error.isLoginTimeout });
  if (error instanceof NoAnswer)
    return failure("the database did not confirm in time", { certain: false, code: "deadline" });
  if (error instanceof CommitInDoubt) {
    return failure("the database could not confirm that a standby has the write", { certain: false, code: "01000" });
  }
  if (!(error instanceof pg.DatabaseError))
    return failure("the connection to the database broke", { certain: false, retryable: true });
  // FATAL and PANIC end the session, perhaps after the commit was written but before it was confirmed.
  if (error.severity !== "ERROR") return failure("the database is shutting down", { certain: false, retryable: true });
  if (code === "25006") return failure("the database doesn't accept writes at the moment (it is read-only)");
  if (code === "42P01" || code === "3F000") return failure("the database is not set up yet", { schemaMissing: true });
  if (code === "55P03" || code === "57014" || code.startsWith("40"))
    return failure("an earlier attempt is still in progress");
  if (code.startsWith("53") || code.startsWith("58")) return failure("the database is out of resources");
  return failure("the database rejected the statement", { fault: true });
}

export function unavailable(error: unknown): DatabaseUnavailable {
  const { reason, code, schemaMissing } = explain(error);
  return new DatabaseUnavailable(reason, { code, schemaMissing, cause: error });
}

function connectionFailureReason(code: string): string {
  if (code === "57P03") return "the database is starting or stopping";
  if (code === "53300") return "the database has no free connections";
  if (code.startsWith("28")) return "the database rejected the credentials";
  if (code === "3D000") return "the database doesn't exist yet";
  return "the database can't be reached";
}
