import { MongoClient } from "mongodb";
import type { Transfer } from "./judge.ts";
import { ACCOUNTS } from "./store-client.ts";
import type { StoreClient } from "./store-client.ts";

/** Only the driver and the gateway retry. No write is idempotent, so each one that takes effect twice is visible. */
export function openMongodbClient(url: string): StoreClient {
  // An `_id` from the driver would turn a second insert into an error.
  const client = new MongoClient(url, { forceServerObjectId: true, connectTimeoutMS: 5000, socketTimeoutMS: 30_000 });
  const database = client.db("torture");
  const writes = database.collection<{ id: number; count: number }>("writes");
  const transfers = database.collection<Transfer>("transfers");
  const accounts = database.collection<{ _id: number; balance: number }>("accounts");
  return {
    prepare: async () => {
      await writes.createIndex({ id: 1 });
      for (const collection of [writes, transfers, accounts]) await collection.deleteMany({});
      await accounts.insertMany(Array.from({ length: ACCOUNTS }, (_, _id) => ({ _id, balance: 0 })));
    },
    write: async (id) => {
      if (id % 3 === 0) await writes.insertOne({ id, count: 1 });
      // Drivers give `updateOne` an ID for retries, but not `updateMany`.
      else await writes[id % 3 === 1 ? "updateOne" : "updateMany"]({ id }, { $inc: { count: 1 } }, { upsert: true });
      return undefined;
    },
    transfer: async ({ id, source, target, amount }) => {
      await client.withSession((session) =>
        session.withTransaction(async () => {
          await transfers.insertOne({ id, source, target, amount }, { session });
          // A fixed order avoids deadlocks, whose detection would count as an outage.
          for (const _id of [source, target].sort((a, b) => a - b))
            await accounts.updateOne({ _id }, { $inc: { balance: _id === source ? -amount : amount } }, { session });
        }),
      );
      return undefined;
    },
    has: async (id) => (await writes.findOne({ id })) !== null,
    readAll: async () => ({
      stored: (await writes.find().toArray()).flatMap(({ id, count }) => Array.from({ length: count }, () => ({ id }))),
      transfers: await transfers.find().toArray(),
      balances: (await accounts.find().sort({ _id: 1 }).toArray()).map(({ balance }) => balance),
    }),
    close: () => client.close(),
  };
}
