/**
 * A problem that the user has to fix: what failed, where, and what to do. `problem-codes.ts` lists all codes, and docs/reference/errors.md is
 * generated from it.
 */
export interface Problem {
  readonly code: ProblemCode;
  /** What is wrong: one sentence without a full stop. */
  readonly message: string;
  /** How to fix it. */
  readonly hint?: string;
  readonly at?: SourcePosition;
  /** Path in the document, for example `sites[1].addresses.ingress`. */
  readonly path?: string;
  /** Related places, for example where a name was used first. */
  readonly related?: readonly { readonly message: string; readonly at: SourcePosition }[];
}

/** Lines and columns start at 1. */
export interface SourcePosition {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** Number of characters to mark; default 1. */
  readonly length?: number;
}

import type { ProblemCode } from "./problem-codes.ts";
export type { ProblemCode };

/** Problems that end a command. `cause` is for logs: it may contain secrets, so it is never shown. */
export class HoldfastError extends Error {
  readonly problems: readonly [Problem, ...Problem[]];
  constructor(problems: readonly [Problem, ...Problem[]], options?: { cause?: unknown }) {
    super(problems.map((problem) => `${problem.code}: ${problem.message}`).join("; "), options);
    this.name = "HoldfastError";
    this.problems = problems;
  }
}
