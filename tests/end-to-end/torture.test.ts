import { afterAll, beforeAll, expect, it } from "vitest";
import { faultNamed } from "../../packages/holdfast/benches/faults.ts";
import { LabSession } from "../../packages/holdfast/benches/lab-session.ts";
import { torture } from "../../packages/holdfast/benches/torture.ts";

// Each begins with a fault that leaves the old primary running. For more: npm run bench -- torture --seed N --minutes M
const RUNS = [
  ["ci", "primary cut off from everyone"],
  ["2", "primary's site frozen for 30 s"],
];
const LASTS_MS = 60_000;

let lab: LabSession;
beforeAll(async () => {
  lab = await LabSession.create({ port: 18_087 });
  await lab.up();
});
afterAll(() => lab.dispose());

it.each(RUNS)(
  "loses nothing, counts nothing twice and reads nothing stale while random faults happen (seed %s)",
  { timeout: 600_000 },
  async (seed, fault) => {
    const report = await torture(lab, seed, LASTS_MS, { first: [faultNamed(fault)] });
    expect(report).toMatchObject({ lost: 0, doubled: 0, staleReads: 0, byOldPrimary: 0, readOnlyBehind: 0 });
    expect(report.primaries).toBeGreaterThan(0);
    expect(report.writes).toBeGreaterThan(100);
    expect(report.reads).toBeGreaterThan(100);
  },
);
