import { describe, expect, it } from "vitest";
import type { Snapshot } from "../server/observe.ts";
import { reportState, type StateSources } from "./report.ts";

const primary: Snapshot = {
  inRecovery: false,
  settingsRevision: "r",
  systemIdentifier: "7",
  timeline: 1,
  position: 0x3000060n,
  streaming: false,
  receiving: false,
  applicationSessions: 0,
  syncStandbyNames: `FIRST 1 ("portland")`,
  replicas: [],
  transactions: [],
};
const recovering: Snapshot = { ...primary, inRecovery: true };
const known = (more: Partial<StateSources>): StateSources => ({
  term: 4,
  settledRevision: 1,
  revision: 2,
  clock: { id: "c", nowMs: 1000 },
  freeBytes: undefined,
  desiredRole: "primary",
  reason: "",
  cloning: undefined,
  setAside: [],
  isAlive: true,
  promoting: false,
  snapshot: undefined,
  last: undefined,
  settingsInEffect: () => true,
  ...more,
});

describe("reportState", () => {
  it.each<[string, Partial<StateSources>, string]>([
    ["a primary", { snapshot: primary }, "primary"],
    ["a primary that is to be fenced, until it is", { snapshot: primary, desiredRole: "fenced" }, "primary"],
    ["a primary that does not answer: it may still be one", { last: primary, desiredRole: "fenced" }, "primary"],
    ["a server that is being promoted", { snapshot: recovering, desiredRole: "fenced", promoting: true }, "starting"],
    ["a server that has not answered yet", {}, "starting"],
    ["no server", { isAlive: false }, "stopped"],
    ["a clone in the making", { isAlive: false, cloning: { receivedBytes: 5 } }, "cloning"],
    ["a standby", { snapshot: { ...recovering, receiving: true, streaming: true }, desiredRole: "standby" }, "standby"],
    ["a standby that found no upstream", { snapshot: recovering, desiredRole: "standby" }, "standby"],
    ["a fenced one", { snapshot: recovering, desiredRole: "fenced" }, "fenced"],
    [
      "one to be fenced that still receives",
      { snapshot: { ...recovering, receiving: true }, desiredRole: "fenced" },
      "standby",
    ],
    [
      "one to be fenced that could still receive",
      { snapshot: recovering, desiredRole: "fenced", settingsInEffect: () => false },
      "standby",
    ],
  ])("calls %s", (_, more, role) => {
    expect(reportState(known(more)).role).toBe(role);
  });

  it("always reports the agent's clock and the free space", () => {
    const always = { term: 4, revision: 2, settledRevision: 1, clock: { id: "c", nowMs: 1000 }, freeBytes: 7 };
    for (const more of [{ snapshot: primary }, { isAlive: false }, { cloning: { receivedBytes: 5 } }])
      expect(reportState(known({ ...more, freeBytes: 7 }))).toMatchObject(always);
  });

  it("reports positions and standbys as text, and omits unknown values", () => {
    expect(reportState(known({ snapshot: primary }))).toMatchObject({
      term: 4,
      position: "0/3000060",
      syncStandbys: ["portland"],
    });
    const unknown: Partial<Snapshot> = { ...recovering };
    delete (unknown as { position?: bigint }).position;
    expect(reportState(known({ snapshot: unknown as Snapshot }))).not.toHaveProperty("position");
    expect(reportState(known({ last: primary }))).toEqual({
      role: "primary",
      term: 4,
      revision: 2,
      settledRevision: 1,
      clock: { id: "c", nowMs: 1000 },
      reason: "the server doesn't respond",
      syncStandbys: [],
      replicas: [],
    });
  });
});
