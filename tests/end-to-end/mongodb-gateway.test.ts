import net from "node:net";
import tls from "node:tls";
import { BSONRegExp, Long, MongoClient, type ClientSession, type Document } from "mongodb";
import { pino } from "pino";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { randomId } from "../../examples/ratings/api/src/ids.ts";
import { ratingsRepositoryConformance } from "../../examples/ratings/api/src/repository/conformance.ts";
import { openMongodbRepository } from "../../examples/ratings/api/src/repository/mongodb/repository.ts";
import { DocumentdbServers, skipWithoutDocumentdb } from "../harness/documentdb-servers.ts";

describe.skipIf(skipWithoutDocumentdb)("MongoDB's API (install it with: holdfast lab install documentdb)", () => {
  const servers = new DocumentdbServers();
  beforeAll(async () => {
    await servers.start();
    // Warm up: on a busy machine, the first connection can exceed the ratings API's 500 ms timeout.
    await open().db().command({ ping: 1 });
    await open().db().collection("items").findOne();
  });
  afterAll(() => servers.close());

  const clients: MongoClient[] = [];
  afterEach(async () => {
    for (const client of clients.splice(0)) await client.close();
  });
  const open = (): MongoClient => {
    const client = servers.client();
    clients.push(client);
    return client;
  };

  ratingsRepositoryConformance(() => {
    const url = servers.url(`ratings_${randomId()}`);
    const settings = {
      url,
      readUrl: url,
      engine: "mongodb",
      writeDeadlineMs: 60_000,
      readDeadlineMs: 60_000,
      poolSize: 5,
    };
    const repository = () => openMongodbRepository(settings as never, pino({ level: "silent" }));
    return Promise.resolve([repository(), repository()] as const);
  });

  it("refuses a wrong password, and what comes before the log-in", async () => {
    const wrong = new MongoClient(servers.url("shop", "wrong"));
    clients.push(wrong);
    await expect(wrong.db().collection("items").findOne()).rejects.toMatchObject({ codeName: "AuthenticationFailed" });
    const without = new MongoClient(servers.url("shop").replace(/\/\/.*@/, "//"));
    clients.push(without);
    await expect(without.db().collection("items").findOne()).rejects.toMatchObject({ codeName: "Unauthorized" });
    const begin = { ping: 1, txnNumber: Long.ONE, autocommit: false, startTransaction: true };
    await expect(without.db().command(begin)).rejects.toMatchObject({ codeName: "Unauthorized" });
  });

  it("accepts only clients with TLS, and uses a renewed certificate without a restart", async () => {
    const [plain = ""] = servers.url("shop").split("&");
    const without = new MongoClient(plain, { serverSelectionTimeoutMS: 1000 });
    clients.push(without);
    await expect(without.db().command({ ping: 1 })).rejects.toThrow(/connection .*closed/);

    const connected = open();
    await connected.db().command({ ping: 1 });
    const renewed = servers.makeCertificate();
    const ping = async (ca: string): Promise<unknown> => {
      const client = new MongoClient(plain, { tls: true, ca });
      return await client
        .db()
        .command({ ping: 1 })
        .finally(() => client.close());
    };
    await expect(ping(renewed.authorities)).rejects.toThrow(/certificate/);
    servers.useCertificate(renewed);
    await vi.waitFor(() => ping(renewed.authorities), { timeout: 60_000, interval: 200 });
    // Existing connections keep working.
    await connected.db().command({ ping: 1 });
    servers.useCertificate(servers.certificate);
    await vi.waitFor(() => open().db().command({ ping: 1 }), { timeout: 60_000, interval: 200 });
  });

  it("reads a sorted result page by page, and forgets a cursor that was closed", async () => {
    const numbers = open().db().collection("numbers");
    await numbers.insertMany(Array.from({ length: 1000 }, (_, n) => ({ n })));
    const found = await numbers.find().sort({ n: -1 }).batchSize(100).toArray();
    expect(found.map(({ n }) => n as number)).toEqual(Array.from({ length: 1000 }, (_, n) => 999 - n));
    const cursor = numbers.find().sort({ n: 1 }).batchSize(10);
    await cursor.next();
    const { id } = cursor;
    const files = () => servers.seattle.query("select pg_ls_dir('pg_documentdb_cursor_files')", "postgres");
    expect(await files()).toHaveLength(1);
    await cursor.close();
    await expect.poll(files).toHaveLength(0);
    await expect(open().db().command({ getMore: id, collection: "numbers" })).rejects.toMatchObject({ code: 43 });
  });

  it("limits further pages to about 1 MB, so that large results don't exhaust its memory", async () => {
    const texts = open().db().collection("texts");
    await texts.insertMany(Array.from({ length: 500 }, () => ({ text: "x".repeat(10_000) })));
    const cursor = texts.find();
    const pages: number[] = [];
    while (await cursor.hasNext()) pages.push(cursor.readBufferedDocuments().length);
    expect(pages).toEqual([101, 100, 100, 100, 99]);
  });

  it("lets the server's cleanup job keep the files of cursors for 10 minutes", async () => {
    const rows = await servers.seattle.query(
      "select current_setting('documentdb.defaultCursorExpiryTimeLimitSeconds') as seconds",
      "postgres",
    );
    expect(rows).toEqual([{ seconds: "600" }]);
  });

  it("commits a transaction whole, rolls it back whole, and reports a conflict that can be tried again", async () => {
    const client = open();
    const accounts = client.db().collection<{ _id: string; amount: number }>("accounts");
    await accounts.insertMany(["a", "b"].map((_id) => ({ _id, amount: 100 })));
    const move = (amount: number, fails = false) =>
      client.withSession((session) =>
        session.withTransaction(async () => {
          await accounts.updateOne({ _id: "a" }, { $inc: { amount: -amount } }, { session });
          if (fails) throw new Error("changed my mind");
          await accounts.updateOne({ _id: "b" }, { $inc: { amount } }, { session });
        }),
      );
    await expect(move(50, true)).rejects.toThrow("changed my mind");
    // The transactions conflict, and the driver retries them.
    await Promise.all(Array.from({ length: 5 }, () => move(10)));
    expect((await accounts.find().sort({ _id: 1 }).toArray()).map(({ amount }) => amount)).toEqual([50, 150]);
  });

  it("needs one connection to the database for each transaction", async () => {
    const client = open();
    const orders = client.db().collection("orders");
    await orders.insertOne({});
    const many = (work: () => Promise<unknown>) => Promise.all(Array.from({ length: 3 }, work));
    // Occupy seven of the gateway's eight connections.
    const holders = Array.from({ length: 7 }, () => client.startSession());
    const begin = async (session: ClientSession) => {
      session.startTransaction();
      await orders.insertOne({}, { session });
    };
    for (const session of holders) await begin(session);
    await many(() => client.withSession((session) => begin(session).then(() => session.commitTransaction())));
    for (const session of holders) await session.commitTransaction();
    expect(await orders.countDocuments()).toBe(11);
  });

  it("names errors as MongoDB does", async () => {
    const database = open().db();
    const items = database.collection<{ _id: number; name?: string }>("errors");
    await items.insertOne({ _id: 1, name: "x" });
    await expect(items.insertOne({ _id: 1 })).rejects.toMatchObject({
      code: 11000,
      message: expect.stringMatching(/^E11000 duplicate key/),
    });
    await items.insertOne({ _id: 2, name: "x" });
    await expect(items.createIndex({ name: 1 }, { unique: true }, undefined)).rejects.toMatchObject({ code: 11000 });
    await expect(items.findOne({ $nonsense: 1 })).rejects.toMatchObject({ code: 2, codeName: "BadValue" });
    await expect(database.command({ replSetGetStatus: 1 })).rejects.toMatchObject({ code: 59 });
  });

  it("returns a document that contains the word writeErrors", async () => {
    const notes = open().db().collection("notes");
    const options = { upsert: true, returnDocument: "after" } as const;
    expect(await notes.findOneAndUpdate({}, { $set: { writeErrors: 1 } }, options)).toMatchObject({ writeErrors: 1 });
  });

  it("accepts regular expressions that JavaScript can't compile", async () => {
    const people = open().db().collection("people");
    await people.insertOne({ name: "Smith" });
    expect(await people.countDocuments({ name: new BSONRegExp("(?i)smith") })).toBe(1);
  });

  describe("an open transaction", () => {
    const CONNECTIONS = "select from pg_stat_activity where application_name = 'mongodb-gateway'";
    const WRITING = `${CONNECTIONS} and backend_xid is not null`;
    // Shorter than the lifetime of a transaction (60 s), which would also end it.
    const until = (query: string, rows: number) =>
      expect.poll(() => servers.seattle.query(query), { timeout: 30_000, interval: 200 }).toHaveLength(rows);
    const begin = async (client: MongoClient) => {
      const stock = client.db().collection("stock");
      const { insertedId: _id } = await stock.insertOne({ n: 0 });
      const session = client.startSession();
      session.startTransaction();
      await stock.updateOne({ _id }, { $inc: { n: 1 } }, { session });
      return session;
    };

    it("outlasts a pause of the application, but not a frozen gateway", async () => {
      const session = await begin(open());
      await until(`${WRITING} and xact_start < now() - interval '2.5 s'`, 1);
      servers.signalGateway("SIGSTOP");
      await until(WRITING, 0).finally(() => servers.signalGateway("SIGCONT"));
      await expect(session.commitTransaction()).rejects.toMatchObject({ errorLabels: ["TransientTransactionError"] });
    });

    it("ends with the application's connection", async () => {
      const connect = vi.spyOn(tls, "connect");
      await begin(open());
      for (const { value } of connect.mock.results) (value as tls.TLSSocket).destroy();
      connect.mockRestore();
      await until(WRITING, 0);
    });

    it("can't create an index, which would outlast a rollback", async () => {
      const client = open();
      const session = await begin(client);
      await expect(client.db().collection("stock").createIndex({ n: 1 }, {}, { session })).rejects.toMatchObject({
        code: 263,
      });
      await until(WRITING, 0);
    });

    it("ends if the application disconnects during a long query", async () => {
      const connect = vi.spyOn(tls, "connect");
      const client = open();
      const session = await begin(client);
      const multiply = [{ $addFields: { n: { $range: [0, 1000] } } }, { $unwind: "$n" }];
      const endless = [...multiply, ...multiply, ...multiply, ...multiply, { $count: "n" }];
      const counted = client
        .db()
        .collection("stock")
        .aggregate(endless, { session })
        .toArray()
        .catch(() => undefined);
      await until(`${WRITING} and state = 'active' and query like '%aggregate%'`, 1);
      for (const { value } of connect.mock.results) (value as tls.TLSSocket).end();
      connect.mockRestore();
      await until(WRITING, 0);
      await counted;
    });

    it("ends if the application disconnects while one of its statements waits", async () => {
      const connect = vi.spyOn(tls, "connect");
      const client = open();
      const { insertedId: _id } = await client.db().collection("locked").insertOne({});
      const session = await begin(client);
      const blocker = await servers.seattle.connect();
      const { rows } = await blocker.query(
        "select collection_id as id from documentdb_api_catalog.collections where collection_name = 'locked'",
      );
      await blocker.query(`begin; lock documentdb_data.documents_${rows[0].id}`);
      const deleted = client
        .db()
        .collection("locked")
        .deleteOne({ _id }, { session })
        .catch(() => undefined);
      await until(`${CONNECTIONS} and wait_event_type = 'Lock'`, 1);
      for (const { value } of connect.mock.results) (value as tls.TLSSocket).end();
      connect.mockRestore();
      await deleted;
      await blocker.end();
      await until(WRITING, 0);
    });

    it("can be retried if another one keeps a document locked", async () => {
      const client = open();
      const holder = await begin(client);
      const session = client.startSession();
      session.startTransaction();
      const update = client
        .db()
        .collection("stock")
        .updateMany({}, { $inc: { n: 1 } }, { session });
      await expect(update).rejects.toMatchObject({ code: 112, errorLabels: ["TransientTransactionError"] });
      await holder.abortTransaction();
    });

    it("has an unknown result if the database fails to look up a repeated commit", async () => {
      const client = open();
      const session = client.startSession();
      session.startTransaction();
      await client.db().collection("stock").insertOne({}, { session });
      await session.commitTransaction();
      const blocker = await servers.seattle.connect();
      await blocker.query("begin; lock holdfast.mongodb_writes");
      const txnNumber = Long.fromNumber(session.serverSession.txnNumber);
      const repeated = client
        .db("admin")
        .command({ commitTransaction: 1, txnNumber, autocommit: false }, { session })
        .catch((error: unknown) => error);
      const waiting = `${CONNECTIONS} and wait_event_type = 'Lock'`;
      await until(waiting, 1);
      await servers.seattle.query(waiting.replace("select", "select pg_cancel_backend(pid)"));
      const error = await repeated.finally(() => blocker.end());
      expect(error).toMatchObject({ errorLabels: ["UnknownTransactionCommitResult"] });
    });

    it("is committed if its commit is acknowledged, even if an abort arrives meanwhile", async () => {
      const client = open();
      const session = await begin(client);
      const blocker = await servers.seattle.connect();
      await blocker.query("begin; lock holdfast.mongodb_writes");
      const committed = session.commitTransaction();
      await until(`${CONNECTIONS} and wait_event_type = 'Lock'`, 1);
      const other = client.startSession();
      other.serverSession.id = session.serverSession.id;
      const txnNumber = Long.fromNumber(session.serverSession.txnNumber);
      await client.db("admin").command({ abortTransaction: 1, txnNumber, autocommit: false }, { session: other });
      await blocker.end();
      await committed;
      expect(await client.db().collection("stock").countDocuments({ n: 1 })).toBe(1);
    });
  });

  it("restarts a killed server although one of its processes hangs", async () => {
    const { seattle } = servers;
    const [writer] = await seattle.query(
      "select pid from pg_stat_activity where backend_type = 'walwriter'",
      "postgres",
    );
    process.kill(Number(writer?.["pid"]), "SIGSTOP");
    process.kill(seattle.postmaster(), "SIGKILL");
    await expect.poll(() => seattle.query("select 1")).toHaveLength(1);
    await open().db().collection("restarts").insertOne({});
  });

  it("does a write once that is sent again with the same number", async () => {
    const database = open().db();
    await database.collection<{ _id: string; n: number }>("counters").insertOne({ _id: "retried", n: 0 });
    await clients[0]?.withSession(async (session) => {
      const updates = [{ q: { _id: "retried" }, u: { $inc: { n: 1 } } }];
      const send = (number: number) =>
        database.command({ update: "counters", updates, txnNumber: Long.fromNumber(number) }, { session });
      for (const answer of await Promise.all([7, 7, 7].map(send)))
        expect(answer).toMatchObject({ ok: 1, nModified: 1 });
      expect(await database.collection("counters").findOne({})).toMatchObject({ n: 1 });
      await expect(send(6)).rejects.toMatchObject({ code: 225 });
    });
  });

  it("doesn't acknowledge a write whose wait for the standby was canceled", async () => {
    const { seattle, portland } = servers;
    const canceled = open().db().collection("canceled");
    await canceled.insertOne({});
    const waiting = "from pg_stat_activity where application_name = 'mongodb-gateway' and wait_event = 'SyncRep'";
    portland.freeze();
    const written = canceled.insertOne({});
    try {
      await expect.poll(() => seattle.query(`select ${waiting}`)).toHaveLength(1);
      const [first] = await seattle.query(`select pid, pg_cancel_backend(pid) ${waiting}`);
      // The gateway repeats the write, which waits again.
      await expect.poll(() => seattle.query(`select ${waiting} and pid <> ${Number(first?.["pid"])}`)).toHaveLength(1);
    } finally {
      portland.thaw("all");
    }
    await written;
    expect(await canceled.countDocuments()).toBe(2);
  });

  it("waits for the standby before it answers a repeated schema change that has nothing left to do", async () => {
    const { seattle, portland } = servers;
    const database = open().db();
    const commands = [
      { create: "repeated" },
      { createIndexes: "repeated", indexes: [{ key: { n: 1 }, name: "n" }] },
      { drop: "dropped" },
      { dropIndexes: "repeated", index: "dropped" },
    ];
    const send = (command: Document) => database.command(command).catch((error: unknown) => error);
    for (const command of commands) await send(command);
    const waiting =
      "select from pg_stat_activity where application_name = 'mongodb-gateway' and wait_event = 'SyncRep'";
    portland.freeze();
    const answers = Promise.all(commands.map(send));
    await expect
      .poll(() => seattle.query(waiting))
      .toHaveLength(commands.length)
      .finally(() => portland.thaw("all"));
    expect(await answers).toMatchObject([{ ok: 1 }, { ok: 1 }, { ok: 1 }, { codeName: "IndexNotFound" }]);
  });

  it.each(["killed", "frozen"] as const)(
    "loses and doubles nothing when the primary is %s under writes",
    async (how) => {
      const { seattle, portland } = servers;
      const [from, to] = how === "killed" ? [seattle, portland] : [portland, seattle];
      const client = open();
      const database = client.db();
      const counters = database.collection<{ _id: string; n: number }>(`counters-${how}`);
      const log = database.collection<{ _id: string }>(`log-${how}`);
      const names = Array.from({ length: 8 }, (_, index) => `writer-${index}`);
      await counters.insertMany(names.map((_id) => ({ _id, n: 0 })));
      let isOver = false;
      let longestMs = 0;
      const confirmed = new Map(names.map((name) => [name, 0]));
      const writers = names.map(async (name, index) => {
        for (let n = 1; !isOver; n += 1) {
          const start = performance.now();
          // Three workloads: single writes, a transaction with two writes, and an update that drivers don't retry.
          if (index % 3 === 0) {
            await log.insertOne({ _id: `${name}-${n}` });
            await counters.updateOne({ _id: name }, { $inc: { n: 1 } });
          } else if (index % 3 === 1) {
            await client.withSession((session) =>
              session.withTransaction(async () => {
                await log.insertOne({ _id: `${name}-${n}` }, { session });
                await counters.updateOne({ _id: name }, { $inc: { n: 1 } }, { session });
              }),
            );
          } else {
            await log.insertOne({ _id: `${name}-${n}` });
            await counters.updateMany({ _id: name }, { $inc: { n: 1 } });
          }
          confirmed.set(name, n);
          longestMs = Math.max(longestMs, performance.now() - start);
        }
      });
      // The first write may have begun earlier, so wait for more than one.
      const untilAllWrite = async (): Promise<void> => {
        for (const [name, count] of new Map(confirmed))
          await expect.poll(() => confirmed.get(name)).toBeGreaterThan(count + 2);
      };
      await untilAllWrite();
      if (how === "killed") from.kill();
      else from.freeze();
      await servers.failOver(from, to);
      await untilAllWrite();
      isOver = true;
      await Promise.all(writers);
      for (const [name, count] of confirmed) {
        expect(await counters.findOne({ _id: name }), name).toMatchObject({ n: count });
        expect(await log.countDocuments({ _id: { $regex: `^${name}-` } }), name).toBe(count);
      }
      console.log(`${how}: ${Math.round(longestMs)} ms without a write`);
      if (how === "killed") {
        await from.start();
        await servers.rejoin(from, to);
      } else from.thaw("all");
    },
  );

  it("makes room for new clients by closing connections that haven't logged in", async () => {
    await servers.killGateway();
    await servers.startGateway({ CLIENTS_MAX: "3" });
    const client = open();
    await client.db().command({ ping: 1 });
    const closed = vi.fn();
    client.on("connectionClosed", closed);
    const { hostname, port } = new URL(servers.url("shop"));
    const silent = Array.from({ length: 5 }, () => net.connect(Number(port), hostname).on("error", () => undefined));
    await expect.poll(() => silent.filter(({ destroyed }) => destroyed).length).toBeGreaterThanOrEqual(3);
    for (const each of [open(), client]) await each.db().command({ ping: 1 });
    expect(closed).not.toHaveBeenCalled();
  });

  it("fails a command if the primary hangs and no other one takes over", async () => {
    await servers.killGateway();
    await servers.startGateway({ WAIT_MS: "2000" });
    const client = servers.client({ retryReads: false });
    clients.push(client);
    const read = () => client.db().collection("nothing").findOne();
    await expect.poll(read).toBeNull();
    servers.seattle.freeze();
    await expect(read().finally(() => servers.seattle.thaw("all"))).rejects.toThrow("had no primary for too long");
  });
});
