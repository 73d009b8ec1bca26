import { performance } from "node:perf_hooks";
import {
  type Abortable,
  type AnyBulkWriteOperation,
  type ClientSession,
  type Collection,
  MongoClient,
  ObjectId,
} from "mongodb";
import type { Logger } from "pino";
import type { DatabaseConfiguration } from "../../configuration.ts";
import { firstContent } from "../../first-content.ts";
import type { Item, Rating, ThemedSite } from "../../ratings.ts";
import type { PoolState, RatingsRepository, WriteOutcome } from "../contract.ts";
import { LATE, withDeadline } from "../deadline.ts";
import { ReadRoute } from "../read-route.ts";
import { GivenUp, reasonOf, unavailable } from "./failures.ts";

/** Reads that are part of a write must use the primary, which transactions also require. */
const readPreference = "primary";

/** Uses the document format of the original application, so that existing databases work. */
interface ItemDocument {
  readonly _id: ObjectId;
  readonly uid?: number;
  readonly name: string;
  readonly img: string;
  readonly __v: number;
}
interface SiteDocument {
  readonly _id: ObjectId;
  readonly name: string;
  readonly shortCode: string;
  readonly pages: ThemedSite["pages"];
}
interface RatingDocument {
  readonly _id: ObjectId;
  readonly itemRated: readonly ObjectId[];
  readonly rating: number;
  readonly raterIp: string | null;
  readonly timestamp: Date;
  readonly __v: number;
}

/**
 * Ratings in MongoDB. The `_id` of a rating is derived from the client's key, so a retry finds the first attempt in the primary index. On a replica
 * set, a submission is one transaction. A standalone server has no transactions: there, a retry with the same key completes an interrupted
 * submission.
 */
export function openMongodbRepository(database: DatabaseConfiguration, log: Logger): RatingsRepository {
  const { url, readUrl, writeDeadlineMs, readDeadlineMs } = database;
  const primary = new Source("writes", url, database, log);
  const replica = readUrl === url ? primary : new Source("reads", readUrl, database, log);
  const route = new ReadRoute();
  let transactions: boolean | undefined;

  async function read<T>(
    query: (source: Source, options: Abortable) => Promise<T>,
    deadlineMs = readDeadlineMs,
  ): Promise<T> {
    const start = performance.now();
    const order = route.replicaFirst(start) ? [replica, primary] : [primary, replica];
    let failure: unknown;
    for (const [tried, source] of order.entries()) {
      const left = Math.round(deadlineMs - (performance.now() - start));
      if (left <= 0) break;
      try {
        const ms = tried === 0 && replica !== primary ? Math.ceil(left / 2) : left;
        const signal = AbortSignal.timeout(ms);
        await source.connect();
        const result = await query(source, { signal });
        if (source === replica) route.replicaAnswered();
        return result;
      } catch (error) {
        if (source === replica && replica !== primary) route.replicaFailed(performance.now());
        failure ??= error;
      }
    }
    throw unavailable(failure);
  }

  /** Runs `work` with a deadline. `work` must call `sending` before any step that can store data. */
  async function write(
    work: (session: ClientSession, sending: () => void) => Promise<WriteOutcome>,
  ): Promise<WriteOutcome> {
    const state = { sent: false, givenUp: false };
    const sending = (): void => {
      // The client was told that nothing was stored, so nothing must be stored later.
      if (state.givenUp) throw new GivenUp();
      state.sent = true;
    };
    const writing = primary.client.withSession(async (session) => {
      await primary.connect();
      transactions ??= await primary.hasTransactions();
      if (!transactions) return work(session, sending);
      return session.withTransaction(async () => {
        // Nothing is stored before the commit, which follows this callback.
        const outcome = await work(session, () => undefined);
        if (outcome.kind === "saved") sending();
        return outcome;
      });
    });
    const failedOutcome = (error: unknown): WriteOutcome => ({
      kind: state.sent ? "unknown" : "not-saved",
      reason: reasonOf(error),
    });
    try {
      const outcome = await withDeadline(writing, writeDeadlineMs);
      if (outcome !== LATE) return outcome;
      state.givenUp = true;
      return failedOutcome(new GivenUp());
    } catch (error) {
      return failedOutcome(error);
    }
  }

  return {
    async prepare() {
      try {
        if ((await withDeadline(prepare(primary), 4 * writeDeadlineMs)) === LATE) throw new GivenUp();
      } catch (error) {
        throw unavailable(error);
      }
      log.info("the database is set up");
    },

    items: () =>
      read(async (source, options) => {
        const documents = await source.items.find({}, options).toArray();
        return documents
          .map(itemOf)
          .sort((a, b) => (a.uid ?? Infinity) - (b.uid ?? Infinity) || a.name.localeCompare(b.name, "en"));
      }),

    tallies: () =>
      read(async (source, options) => {
        const [items, sums] = await Promise.all([
          source.items.find({}, options).toArray(),
          source.ratings
            .aggregate<{ readonly _id: ObjectId; readonly stars: number; readonly votes: number }>(
              [
                { $unwind: "$itemRated" },
                { $group: { _id: "$itemRated", stars: { $sum: "$rating" }, votes: { $sum: 1 } } },
              ],
              options,
            )
            .toArray(),
        ]);
        const byItem = new Map(sums.map((sum) => [sum._id.toHexString(), sum]));
        return items.map(({ _id, name, img }) => {
          const { stars, votes } = byItem.get(_id.toHexString()) ?? { stars: 0, votes: 0 };
          return { name, img, stars, votes };
        });
      }),

    themedSite: (shortCode) =>
      read(async (source, options) => {
        const site = await source.sites.findOne({ shortCode }, options);
        return site === null ? null : { id: site._id.toHexString(), name: site.name, shortCode, pages: site.pages };
      }),

    addItem: (item) =>
      write(async (session, sending) => {
        const document = itemDocument(item);
        sending();
        await primary.items.updateOne({ _id: document._id }, { $setOnInsert: document }, { upsert: true, session });
        const stored = await primary.items.findOne({ _id: document._id }, { session, readPreference });
        const same = stored !== null && stored.name === item.name && stored.img === item.img && stored.uid === item.uid;
        return same ? { kind: "saved" } : { kind: "key-reused" };
      }),

    addRatings: (ratings) =>
      write(async (session, sending) => {
        if (ratings.length === 0) return { kind: "saved" };
        const documents = ratings.map(ratingDocument);
        const itemIds = [...new Set(ratings.map(({ itemId }) => itemId))].map((id) => new ObjectId(id));
        const items = await primary.items.find({ _id: { $in: itemIds } }, { session, readPreference }).toArray();
        if (items.length < itemIds.length) return { kind: "unknown-item" };
        const stored = await primary.ratings
          .find({ _id: { $in: documents.map(({ _id }) => _id) } }, { session, readPreference })
          .toArray();
        const storedById = new Map(stored.map((document) => [document._id.toHexString(), document]));
        const reused = documents.some((document) => {
          const earlier = storedById.get(document._id.toHexString());
          return earlier !== undefined && !sameRating(earlier, document);
        });
        if (reused) return { kind: "key-reused" };
        sending();
        // Rewrite existing documents unchanged, so that the acknowledgement also covers the first attempt.
        await primary.ratings.bulkWrite(documents.map(upsert), { session });
        return { kind: "saved" };
      }),

    async checkReads(budgetMs) {
      await read((source, options) => source.items.findOne({}, { ...options, projection: { _id: 1 } }), budgetMs);
    },

    pools: () => [primary, ...(replica === primary ? [] : [replica])].map((source) => source.state()),

    async close() {
      await Promise.all([primary.client.close(), ...(replica === primary ? [] : [replica.client.close()])]);
    },
  };
}

/** A client with the state of its pool, derived from the driver's events because the driver doesn't report it. */
class Source {
  readonly client: MongoClient;
  readonly items: Collection<ItemDocument>;
  readonly sites: Collection<SiteDocument>;
  readonly ratings: Collection<RatingDocument>;
  readonly #name: PoolState["name"];
  #open = 0;
  #busy = 0;
  #waiting = 0;

  constructor(name: PoolState["name"], url: string, { poolSize, writeDeadlineMs }: DatabaseConfiguration, log: Logger) {
    const connectMs = Math.max(500, Math.round(writeDeadlineMs / 3));
    this.#name = name;
    this.client = new MongoClient(url, {
      appName: "ratings-api",
      maxPoolSize: poolSize,
      maxIdleTimeMS: 30_000,
      // In a replica set, this is also the timeout of the heartbeats that detect a frozen member. A gateway has no heartbeats, and its login may have
      // to wait for a busy database.
      connectTimeoutMS: url.includes("loadBalanced=true") ? 5000 : connectMs,
      serverSelectionTimeoutMS: connectMs,
      waitQueueTimeoutMS: connectMs,
      heartbeatFrequencyMS: 500,
      // The server aborts a commit that no majority confirms. If the server doesn't respond, the socket times out.
      writeConcern: { w: "majority", wtimeoutMS: writeDeadlineMs },
      socketTimeoutMS: writeDeadlineMs + 1000,
      // Reads continue without a primary, unless the URL specifies otherwise.
      ...(/[?&]readPreference=/i.test(url) ? {} : { readPreference: "primaryPreferred" as const }),
    });
    const database = this.client.db();
    this.items = database.collection("items");
    this.sites = database.collection("sites");
    this.ratings = database.collection("ratings");
    this.client.on("connectionCreated", () => (this.#open += 1));
    this.client.on("connectionClosed", () => (this.#open -= 1));
    this.client.on("connectionCheckOutStarted", () => (this.#waiting += 1));
    this.client.on("connectionCheckOutFailed", () => (this.#waiting -= 1));
    this.client.on("connectionCheckedOut", () => {
      this.#waiting -= 1;
      this.#busy += 1;
    });
    this.client.on("connectionCheckedIn", () => (this.#busy -= 1));
    this.client.on("connectionPoolCleared", () => log.info({ pool: name }, "database connections were lost"));
  }

  /**
   * Must be called before every operation: if a client's first connection fails, the driver never retries ("Topology is closed") until `connect` is
   * called. Later, the driver reconnects itself, and this does nothing.
   */
  async connect(): Promise<void> {
    await this.client.connect();
  }

  state(): PoolState {
    return { name: this.#name, open: this.#open, idle: Math.max(0, this.#open - this.#busy), waiting: this.#waiting };
  }

  /** Replica sets and sharded clusters support transactions, standalone servers don't. */
  async hasTransactions(): Promise<boolean> {
    const hello = await this.client.db().command({ hello: 1 });
    return hello["setName"] !== undefined || hello["msg"] === "isdbgrid";
  }
}

/** Creates indexes and initial content. If they already exist, it only reads, so it needs no primary. */
async function prepare(source: Source): Promise<void> {
  await source.connect();
  const { items, sites, ratings } = source;
  if ((await items.findOne({})) !== null && (await sites.findOne({})) !== null) return;
  await ratings.createIndex({ itemRated: 1, rating: 1 });
  await sites.createIndex({ shortCode: 1 }, { unique: true }, undefined);
  await fill(items, firstContent.items.map(itemDocument));
  await fill(sites, firstContent.sites.map(siteDocument));
}

/** Fills an empty collection. Several instances insert the same IDs, and only one of each is kept. */
async function fill<D extends { readonly _id: ObjectId }>(
  collection: Collection<D>,
  documents: readonly D[],
): Promise<void> {
  const untyped = collection as unknown as Collection<{ _id: ObjectId }>;
  if ((await untyped.findOne({})) !== null) return;
  await untyped.bulkWrite(
    documents.map((document) => upsert<{ _id: ObjectId }>(document)),
    { ordered: false },
  );
}

/** Stores the document unless its ID exists. */
function upsert<D extends { readonly _id: ObjectId }>({ _id, ...rest }: D): AnyBulkWriteOperation<D> {
  return {
    updateOne: { filter: { _id }, update: { $setOnInsert: rest }, upsert: true },
  } as unknown as AnyBulkWriteOperation<D>;
}

function itemDocument({ id, uid, name, img }: Item): ItemDocument {
  return { _id: new ObjectId(id), ...(uid === undefined ? {} : { uid }), name, img, __v: 0 };
}

function itemOf({ _id, uid, name, img }: ItemDocument): Item {
  return { id: _id.toHexString(), ...(uid === undefined ? {} : { uid }), name, img };
}

function siteDocument({ id, name, shortCode, pages }: ThemedSite): SiteDocument {
  return { _id: new ObjectId(id), name, shortCode, pages };
}

function ratingDocument({ id, itemId, rating, raterIp, ratedAt }: Rating): RatingDocument {
  return { _id: new ObjectId(id), itemRated: [new ObjectId(itemId)], rating, raterIp, timestamp: ratedAt, __v: 0 };
}

function sameRating(a: RatingDocument, b: RatingDocument): boolean {
  return a.rating === b.rating && a.itemRated[0]?.equals(b.itemRated[0]) === true;
}
