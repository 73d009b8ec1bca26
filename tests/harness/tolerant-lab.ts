import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { parseDocument } from "yaml";
import type { YAMLMap, YAMLSeq } from "yaml";
import { tryFault } from "./fault-trial.ts";
import { faultNamed } from "./faults.ts";
import { exampleWith, LabSession } from "./lab-session.ts";

/**
 * Returns the fleet file with timeouts that a busy machine can meet. The examples' timeouts are so short that an overloaded site loses its users, its
 * lease or its standby, which a test would mistake for a bug. The torture test and the benchmarks use the examples unchanged.
 */
export function withLongTimeouts(text: string): string {
  const fleet = parseDocument(text);
  const each = (...path: readonly string[]) => (fleet.getIn(path) as YAMLSeq<YAMLMap>).items;
  fleet.setIn(["objectives", "rto"], "60s");
  for (const [key, value] of Object.entries({ interval: "1s", timeout: "1s", fall: 5 }))
    fleet.setIn(["traffic", "probe", key], value);
  for (const store of each("stores")) store.set("lease", { renew: "1s", ttl: "4s", fenceMargin: "500ms" });
  for (const component of each("application", "components")) {
    for (const probe of ["readiness", "liveness"])
      if (component.hasIn(["probes", probe])) component.setIn(["probes", probe, "failureThreshold"], 10);
    if (component.get("name") === "ratings-api")
      for (const name of ["READ_DEADLINE_MS", "WRITE_DEADLINE_MS"]) component.setIn(["configuration", name], "4000");
  }
  return fleet.toString();
}

/**
 * Creates a lab with long timeouts. Test files run in parallel, so each needs its own `port`. Backups are left out unless requested, because the first
 * ones take much CPU time.
 */
export function createTolerantLab(
  port: number,
  { file = exampleWith("postgresql"), backups = false } = {},
): Promise<LabSession> {
  const fleet = parseDocument(withLongTimeouts(readFileSync(file, "utf8")));
  if (!backups) fleet.delete("backups");
  return LabSession.create({ port, text: fleet.toString() });
}

/** Enough to detect data loss, but few enough for a busy machine. */
export const RATINGS_PER_SECOND = 10;

/**
 * Injects a fault while a client sends ratings, and checks that none is lost or duplicated. A lost site or link returns only after a new rating was
 * confirmed without it. Resolves with whether the primary moved.
 */
export async function expectNothingLost(lab: LabSession, name: string): Promise<{ readonly moved: boolean }> {
  const outcome = await tryFault(lab, faultNamed(name), RATINGS_PER_SECOND, { untilConfirmed: true });
  expect(outcome).toMatchObject({ lost: 0, countedTwice: 0 });
  return { moved: outcome.moved };
}
