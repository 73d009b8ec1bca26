import { describe, expect, it, onTestFinished } from "vitest";
import { faultNamed } from "../harness/faults.ts";
import { exampleWith, LabSession } from "../harness/lab-session.ts";
import { torture } from "../harness/torture/torture.ts";
import type { ApplicationReport } from "../harness/torture/application.ts";
import { describeRound, type Round } from "../harness/torture/summary.ts";
import { skipWithoutDocumentdb } from "../harness/documentdb-servers.ts";

const LASTS_MS = 45_000;
const NOTHING_WRONG = { lost: 0, doubled: 0, staleReads: 0 };

// Each run begins with a fault that leaves the old primary running. For more: npm run bench -- torture --seed N --minutes M
describe("random faults lose nothing, count nothing twice and cause no stale reads", { timeout: 600_000 }, () => {
  it("with PostgreSQL, which also never has two writers, and whose -ro catches up", async () => {
    const report = await run("postgresql", "ci", "primary cut off from everyone");
    expect(report).toMatchObject({ ...NOTHING_WRONG, byOldPrimary: 0, readOnlyBehind: 0 });
    expect(report.primaries).toBeGreaterThan(0);
  });

  it.skipIf(skipWithoutDocumentdb)("with DocumentDB (needs: holdfast lab install documentdb)", async () => {
    expect(await run("documentdb", "2", "primary's site frozen for 30 s")).toMatchObject(NOTHING_WRONG);
  });
});

async function run(engine: string, seed: string, fault: string): Promise<ApplicationReport> {
  const lab = await LabSession.create({ port: 18_087, file: exampleWith(engine) });
  onTestFinished(() => lab.dispose());
  await lab.up();
  const onRound = (round: Round): void => console.log(describeRound(round));
  const report = await torture(lab, seed, LASTS_MS, { first: [faultNamed(fault)], onRound });
  expect(report.writes).toBeGreaterThan(100);
  expect(report.reads).toBeGreaterThan(100);
  return report;
}
