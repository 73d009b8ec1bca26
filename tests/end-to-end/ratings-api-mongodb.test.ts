import { pino } from "pino";
import { afterAll, beforeAll, describe } from "vitest";
import { randomId } from "../../examples/ratings/api/src/ids.ts";
import { ratingsRepositoryConformance } from "../../examples/ratings/api/src/repository/conformance.ts";
import { openMongodbRepository } from "../../examples/ratings/api/src/repository/mongodb/repository.ts";
import { hasMongod, startMongod, type Mongod } from "../../examples/ratings/api/src/testing/mongod.ts";

/** The conformance suite doesn't test deadlines, and a busy machine would miss the default ones. */
const SETTINGS = { engine: "mongodb", writeDeadlineMs: 60_000, readDeadlineMs: 60_000, poolSize: 5 } as const;

describe.skipIf(!hasMongod && process.env["HOLDFAST_CI"] === undefined).each(["stand-alone", "replica-set"] as const)(
  "MongoDB itself (%s, skipped where mongod is absent)",
  (kind) => {
    let mongod: Mongod;
    beforeAll(async () => {
      mongod = await startMongod(kind);
    });
    afterAll(() => mongod.close());

    ratingsRepositoryConformance(() => {
      const url = mongod.url(`ratings_${randomId()}`);
      const open = () => openMongodbRepository({ ...SETTINGS, url, readUrl: url }, pino({ level: "silent" }));
      return Promise.resolve([open(), open()]);
    });
  },
);
