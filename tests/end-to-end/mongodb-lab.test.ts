import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { LabSession } from "../harness/lab-session.ts";
import type { FleetSummary } from "../../packages/holdfast/src/commands/status/summary.ts";

const file = join(import.meta.dirname, "../../examples/ratings-azure-stack-hub/holdfast.yaml");
const hasMongod = spawnSync("mongod", ["--version"]).status === 0;
if (!hasMongod) console.warn("skipped: the lab with MongoDB itself, because there is no mongod on the PATH");

describe.skipIf(!hasMongod && process.env["HOLDFAST_CI"] === undefined)(
  "a fleet with engine: mongodb in the lab",
  () => {
    let lab: LabSession;
    beforeAll(async () => {
      lab = await LabSession.create({ port: 18_096, file });
      await lab.up();
    });
    afterAll(() => lab.dispose());

    it("shows the state and the vote of its member in `holdfast status`", async () => {
      const read = async () => JSON.parse((await lab.run("status", file, "--format", "json")).stdout) as FleetSummary;
      await expect
        .poll(async () => (await read()).replicaSets, { interval: 500 })
        .toMatchObject([{ writable: true, members: [{ site: "seattle", state: "primary", votes: 1 }] }]);
    });
  },
);
