import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import type { AgentConfig } from "../config/config.ts";
import type { BackupPlan } from "./plan.ts";
import { Restorer } from "./restorer.ts";
import type { BackupTool, Restored } from "./tool.ts";

it("replaces lost data with incomplete data only if the operator names the target", async () => {
  const dataFolder = mkdtempSync(join(tmpdir(), "restorer-"));
  onTestFinished(() => rmSync(dataFolder, { recursive: true, force: true }));
  const restored: Restored = {
    ...{ target: "vault", backup: "1", lastCommit: undefined, comparedTables: 0, warning: "can't read portland" },
    connect: () => Promise.reject(new Error("began to offer the data")),
    stop: () => Promise.resolve(),
  };
  const tool: BackupTool = {
    status: [],
    run: () => Promise.resolve(),
    takeNow: () => Promise.resolve([]),
    restore: () => Promise.resolve(restored),
  };
  const parts = { config: { dataFolder } as AgentConfig, plan: {} as BackupPlan, log: pino({ level: "silent" }) };
  const restorer = new Restorer({ ...parts, onChange: () => undefined }, tool);
  await expect(restorer.restore({ replacesLost: true })).rejects.toThrow(
    "can't read portland. The store is unchanged. To use this data anyway, add --from vault",
  );
  await expect(restorer.restore({ replacesLost: true, from: "vault" })).rejects.toThrow("began to offer the data");
});
