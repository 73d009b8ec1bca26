import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { tryFaultWithDrivers } from "../harness/fault-trial.ts";
import { faultNamed } from "../harness/faults.ts";
import type { LabSession } from "../harness/lab-session.ts";
import { skipWithoutDocumentdb } from "../harness/documentdb-servers.ts";
import { createTolerantLab, expectNothingLost } from "../harness/tolerant-lab.ts";

const file = join(import.meta.dirname, "../../examples/ratings-mongodb/holdfast.yaml");

describe.skipIf(skipWithoutDocumentdb)("the MongoDB example (needs: holdfast lab install documentdb)", () => {
  let lab: LabSession;
  beforeAll(async () => {
    lab = await createTolerantLab(18_094, { file, backups: true });
    await lab.up();
  });
  afterAll(() => lab.dispose());

  it("goes on elsewhere when the primary's site is killed, and loses and doubles no rating", async () => {
    expect(await expectNothingLost(lab, "primary's site killed")).toEqual({ moved: true });
  });

  it("applies each insert, $inc and transaction once during a switchover", async () => {
    const outcome = await tryFaultWithDrivers(lab, faultNamed("switchover by command"));
    expect(outcome).toMatchObject({ lost: 0, countedTwice: 0 });
  });

  it("passes a test restore", async () => {
    const report = async () => (await lab.run("backups", lab.file)).stdout;
    await expect.poll(report, { timeout: 220_000, interval: 3000 }).toMatch(/test restore at \w+: passed/);
  });
});
