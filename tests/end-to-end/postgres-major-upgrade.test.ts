import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { fromGuide } from "../harness/guide-code.ts";
import { AgentFleet, SECRETS, type AgentProcess } from "../harness/postgres-agents.ts";

const { POSTGRES_17_BIN_DIR: older = "", POSTGRES_18_BIN_DIR: newer = "", HOLDFAST_CI } = process.env;

it.skipIf((older === "" || newer === "") && HOLDFAST_CI === undefined)(
  "moves a store from PostgreSQL 17 to 18 with the guide's script (needs POSTGRES_17_BIN_DIR and POSTGRES_18_BIN_DIR)",
  async () => {
    const fleet = new AgentFleet();
    onTestFinished(() => fleet.close());
    const DATABASE_OPTIONS = JSON.stringify({
      extensions: ["pg_stat_statements", "citext"],
      roles: { reports: { replication: false } },
    });
    const start = async (name: string, POSTGRES_BIN_DIR: string): Promise<AgentProcess> => {
      const agent = await fleet.add(name, { POSTGRES_BIN_DIR, DATABASE_OPTIONS });
      await agent.become("primary", 1);
      return agent;
    };
    const [from, to] = await Promise.all([start("old", older), start("new", newer)]);
    await from.query(`create table rating (id int generated always as identity primary key, name citext);
    insert into rating (name) select n::text from generate_series(1, 1000) as n;
    grant select on rating to ratings_reports`);
    const forgotten = await from.connect();

    const env = {
      PATH: `${newer}:${process.env["PATH"]}`,
      PGPASSWORD: SECRETS.OWNER_PASSWORD,
      OLD: `postgresql://ratings@${from.address}/ratings`,
      NEW: `postgresql://ratings@${to.address}/ratings`,
    };
    await promisify(execFile)("sh", ["-c", fromGuide("postgresql.md", /(# upgrade\.sh[^`]*)/)], {
      env,
      cwd: fleet.folder,
    });

    const facts = `select current_setting('server_version_num')::int / 10000 as major, count(*)::int,
    has_table_privilege('ratings_reports', 'rating', 'select') as granted from rating`;
    expect(await from.query(facts)).toEqual([{ major: 17, count: 1000, granted: true }]);
    expect(await to.query(facts)).toEqual([{ major: 18, count: 1000, granted: true }]);
    const insert = "insert into rating default values returning id";
    expect(await to.query(insert)).toEqual([{ id: 1001 }]);
    await expect(forgotten.query(insert)).rejects.toThrow();
    await expect(from.query(insert)).rejects.toThrow("read-only");

    await from.query(fromGuide("postgresql.md", /`(begin read write;.*?)`/));
    expect(await from.query(insert)).toEqual([{ id: 1001 }]);
  },
);
