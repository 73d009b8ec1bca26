import pg from "pg";
import { pino } from "pino";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import type { DatabaseConfiguration } from "../../examples/ratings/api/src/configuration.ts";
import { firstContent } from "../../examples/ratings/api/src/first-content.ts";
import { randomId } from "../../examples/ratings/api/src/ids.ts";
import {
  startPostgresqlServer,
  type PostgresqlServer,
} from "../../examples/ratings/api/src/testing/postgresql-server.ts";
import { ratingsRepositoryConformance } from "../../examples/ratings/api/src/repository/conformance.ts";
import type { RatingsRepository } from "../../examples/ratings/api/src/repository/contract.ts";
import { openPostgresqlRepository } from "../../examples/ratings/api/src/repository/postgresql/repository.ts";

/** Longer than a test may take, so a test fails if a call waits for this deadline. */
const NEVER_MS = 3_600_000;

let server: PostgresqlServer;
let databases = 0;

beforeAll(async () => {
  server = await startPostgresqlServer();
});
afterAll(() => server.remove());

async function sql(text: string, database = "postgres"): Promise<pg.QueryResult> {
  const client = new pg.Client(server.url(database));
  await client.connect();
  try {
    return await client.query(text);
  } finally {
    await client.end();
  }
}

/** Makes commits wait for a standby that doesn't exist. */
async function requireMissingStandby(): Promise<void> {
  await sql("ALTER SYSTEM SET synchronous_standby_names = 'absent'");
  await sql("SELECT pg_reload_conf()");
  // The checkpointer applies the setting some time after the reload, so poll until a commit waits.
  while (!(await commitWaits()));
}

async function commitWaits(): Promise<boolean> {
  const client = new pg.Client(server.url("postgres"));
  client.on("error", () => undefined);
  await client.connect();
  const { rows } = await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid");
  const pid = rows[0]?.pid ?? 0;
  const outcome = { committed: false };
  const commit = client.query("SELECT pg_logical_emit_message(true, 'test', '')").then(
    () => (outcome.committed = true),
    () => undefined,
  );
  for (;;) {
    const waiting = await sql(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = ${pid} AND wait_event = 'SyncRep'`,
    );
    if (outcome.committed || waiting.rowCount === 1) break;
  }
  await commit;
  await client.end();
  return !outcome.committed;
}

async function goOnAlone(): Promise<void> {
  await sql("ALTER SYSTEM RESET synchronous_standby_names");
  await sql("SELECT pg_reload_conf()");
}

async function newDatabase(): Promise<string> {
  const name = `ratings_${(databases += 1)}`;
  await sql(`CREATE DATABASE ${name}`);
  return name;
}

function open(database: string, more: Partial<DatabaseConfiguration> = {}): RatingsRepository {
  const url = server.url(database);
  const configuration = {
    engine: "postgresql",
    url,
    readUrl: url,
    writeDeadlineMs: NEVER_MS,
    readDeadlineMs: NEVER_MS,
    poolSize: 5,
  } as const;
  return openPostgresqlRepository({ ...configuration, ...more }, pino({ level: "silent" }));
}

async function prepare(repository: RatingsRepository): Promise<void> {
  await repository.prepare();
  await repository.close();
}

const rating = () => ({
  id: randomId(),
  itemId: firstContent.items[0]!.id,
  rating: 3,
  raterIp: null,
  ratedAt: new Date(),
});

describe("PostgreSQL", () => {
  ratingsRepositoryConformance(async () => {
    const database = await newDatabase();
    return [open(database), open(database)];
  });

  it("rests on a real unique key", async () => {
    const database = await newDatabase();
    const repository = open(database);
    await repository.prepare();
    const one = rating();
    await repository.addRatings([one]);
    await expect(
      sql(
        `INSERT INTO ratings (id, item_id, rating, rated_at) VALUES ('${one.id}', '${one.itemId}', 1, now())`,
        database,
      ),
    ).rejects.toMatchObject({ code: "23505" });
    await repository.close();
  });
});

describe("PostgreSQL with errors", () => {
  // A failed test must not leave the others waiting for a standby.
  afterEach(goOnAlone);

  it("says at once that nothing was saved when the server is down", async () => {
    const nobody = "postgresql://ratings:hunter2@127.0.0.1:1/ratings";
    const repository = open("postgres", { url: nobody, readUrl: nobody });
    expect(await repository.addRatings([rating()])).toMatchObject({ kind: "not-saved" });
    const failure: unknown = await repository.items().catch((error: unknown) => error);
    expect(failure).toMatchObject({ name: "DatabaseUnavailable", code: "ECONNREFUSED" });
    expect(String(failure)).not.toContain("hunter2");
    await repository.close();
  });

  it("says that nothing was saved when the server is read-only, and saves on the same instance when it no longer is", async () => {
    const database = await newDatabase();
    const repository = open(database);
    await repository.prepare();
    await sql(`ALTER DATABASE ${database} SET default_transaction_read_only = on`);
    const again = open(database);
    expect(await again.addRatings([rating()])).toEqual({
      kind: "not-saved",
      reason: expect.stringContaining("read-only"),
    });
    await sql(`ALTER DATABASE ${database} SET default_transaction_read_only = off`);
    expect(await again.addRatings([rating()])).toEqual({ kind: "saved" });
    await Promise.all([repository.close(), again.close()]);
  });

  it("serves reads from the other database while the replica is away, refused or not set up yet", async () => {
    const database = await newDatabase();
    await prepare(open(database));
    const empty = await newDatabase();
    for (const readUrl of ["postgresql://127.0.0.1:1/ratings", server.url("no_such_database"), server.url(empty)]) {
      const repository = open(database, { readUrl });
      await repository.prepare();
      expect(await repository.items()).toHaveLength(firstContent.items.length);
      await expect(repository.checkReads(NEVER_MS)).resolves.toBeUndefined();
      await repository.close();
    }
  });

  it("serves reads from the replica while the primary is away, and needs no primary to find it set up", async () => {
    const database = await newDatabase();
    await prepare(open(database));
    const repository = open(database, { url: "postgresql://127.0.0.1:1/ratings", readUrl: server.url(database) });
    await repository.prepare();
    expect(await repository.items()).toHaveLength(firstContent.items.length);
    expect(await repository.addRatings([rating()])).toMatchObject({ kind: "not-saved" });
    await repository.close();
  });

  it("tells a missing schema from an outage", async () => {
    const repository = open(await newDatabase());
    await expect(repository.items()).rejects.toMatchObject({ schemaMissing: true });
    await expect(repository.checkReads(NEVER_MS)).rejects.toMatchObject({ schemaMissing: true });
    await repository.close();
  });

  it("does not wait longer than the deadline for a missing standby, does not use up connections, and goes on when commits do", async () => {
    const database = await newDatabase();
    // The commit must reach its wait for the standby within the deadline, even if the machine stalls.
    const repository = open(database, { writeDeadlineMs: 3000 });
    await repository.prepare();
    await requireMissingStandby();
    const first = rating();
    expect(await repository.addRatings([first])).toEqual({
      kind: "unknown",
      reason: "the database did not confirm in time",
    });

    const inDoubt: string[] = [];
    for (let i = 0; i < 60; i += 1) inDoubt.push((await repository.addRatings([rating()])).kind);
    expect(new Set(inDoubt)).toEqual(new Set(["not-saved"]));
    const { rows } = await sql("SELECT count(*)::int AS n FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
    expect(rows).toEqual([{ n: 1 }]);
    await expect(repository.items()).resolves.toBeDefined();

    await goOnAlone();
    await expect.poll(() => repository.addRatings([first]), { interval: 20 }).toEqual({ kind: "saved" });
    expect((await repository.tallies()).reduce((sum, { votes }) => sum + votes, 0)).toBe(1);
    await repository.close();
  });

  it("takes a commit whose wait for the standby was cancelled for unknown, and its retry waits again", async () => {
    const database = await newDatabase();
    const repository = open(database);
    await repository.prepare();
    await requireMissingStandby();
    const one = rating();
    const cancel = async () => {
      const text = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
      await expect.poll(async () => (await sql(text)).rowCount, { interval: 10 }).toBe(1);
    };
    const [outcome] = await Promise.all([repository.addRatings([one]), cancel()]);
    expect(outcome).toMatchObject({ kind: "unknown" });
    // The row exists only on this server, so a retry must not report it as saved.
    const [retry] = await Promise.all([repository.addRatings([one]), cancel()]);
    expect(retry).toMatchObject({ kind: "unknown" });
    await goOnAlone();
    expect(await repository.addRatings([one])).toEqual({ kind: "saved" });
    await repository.close();
  });

  it("answers within its deadlines while the server is frozen, and recovers when it thaws", async () => {
    const database = await newDatabase();
    await prepare(open(database));
    const repository = open(database, { writeDeadlineMs: 400, readDeadlineMs: 300 });
    // Open a connection in each pool. A busy machine may miss these deadlines at first.
    await expect.poll(() => repository.addRatings([rating()])).toEqual({ kind: "saved" });
    await expect.poll(() => repository.items()).toHaveLength(firstContent.items.length);
    server.freeze();
    try {
      const [outcome, read] = await Promise.all([
        repository.addRatings([rating()]),
        repository.items().catch((error: unknown) => error),
      ]);
      expect(outcome.kind).not.toBe("saved");
      expect(read).toMatchObject({ name: "DatabaseUnavailable" });
    } finally {
      server.thaw();
    }
    await expect.poll(() => repository.addRatings([rating()]), { interval: 20 }).toEqual({ kind: "saved" });
    await repository.close();
  });

  it("works on fresh connections as soon as a killed server is back", async () => {
    const database = await newDatabase();
    const repository = open(database);
    await repository.prepare();
    await Promise.all([repository.items(), repository.addRatings([rating()])]);
    await server.kill();
    expect(await repository.addRatings([rating()])).toMatchObject({ kind: "not-saved" });
    await expect(repository.checkReads(NEVER_MS)).rejects.toMatchObject({ name: "DatabaseUnavailable" });
    const startedMeanwhile = open(database);
    await expect(startedMeanwhile.prepare()).rejects.toMatchObject({ name: "DatabaseUnavailable" });
    await server.start();
    for (const each of [repository, startedMeanwhile]) {
      expect(await each.addRatings([rating()])).toEqual({ kind: "saved" });
      await expect(each.checkReads(NEVER_MS)).resolves.toBeUndefined();
      await each.close();
    }
  });
});
