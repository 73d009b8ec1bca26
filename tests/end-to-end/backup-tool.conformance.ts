import { describe, expect, it } from "vitest";
import { NothingToRestore } from "../../packages/postgres-agent/src/backup/tool.ts";
import { now, type BackupSite } from "../harness/backup-site.ts";
import type { AgentProcess } from "../harness/postgres-agents.ts";

interface ToolUnderTest {
  /** A running tool that has taken its first backup of the standby. */
  readonly site: Pick<BackupSite, "tool" | "restored" | "until" | "signal">;
  readonly primary: AgentProcess;
  readonly standby: AgentProcess;
}

/** Conformance tests for implementations of BackupTool. Afterwards, the standby is primary in term 3. */
export function describeTool(name: string, subject: () => ToolUnderTest): void {
  const FRUIT = "select string_agg(name, ' ' order by name) from fruit";
  const archived = async (): Promise<void> => {
    const moment = await now();
    await subject().site.until(({ windows }) => new Date(windows.at(-1)?.to ?? 0) > moment);
  };

  describe(`${name} is a BackupTool`, () => {
    it("restores to the moment before a table was dropped (R83, R98)", async () => {
      const { site, primary } = subject();
      await primary.query("create table fruit as select unnest(array['apple', 'pear']) as name");
      const moment = await now();
      await primary.query("drop table fruit");
      await archived();
      expect(await site.restored(FRUIT, { moment })).toBe("apple pear");
    });

    it("refuses a time before the first backup", async () => {
      await expect(subject().site.restored(FRUIT, { moment: new Date(0) })).rejects.toThrow(NothingToRestore);
    });

    it("continues after a failover without a new backup, and restores a time after the last commit", async () => {
      const { site, primary, standby } = subject();
      await primary.query("create table fruit as select 'plum' as name");
      await primary.stop();
      await standby.become("primary", 3);
      await standby.query("insert into fruit values ('fig')");
      await archived();
      expect(await site.restored(FRUIT, { moment: await now() })).toBe("fig plum");
      for (const { backups, windows } of site.tool.status) expect([backups.length, windows.length]).toEqual([1, 1]);
    });

    it("takes a backup on request", async () => {
      const { tool, signal } = subject().site;
      expect(tool.status).not.toEqual([]);
      expect(await tool.takeNow(signal)).toEqual(tool.status.map(({ target }) => target));
      for (const { backups } of tool.status) expect(backups.length).toBe(2);
    });
  });
}
