import type { Fleet, MongodbStore } from "@holdfast/fleet";
import { defaultWriteConcern, writeMajority } from "../../fault-analysis/index.ts";
import type { DesignRule, Violation } from "../rule.ts";

/**
 * An arbiter votes in elections but stores no data. Writes with a majority concern need a majority of all voting members to store them. So a
 * replica set can elect a primary that can't acknowledge such writes.
 */
export const majorityWrites: DesignRule = {
  id: "majority-writes",
  severity: "warning",
  requirements: ["R18", "R82", "R84"],
  asks: "If any one data centre fails, MongoDB still has enough members with data to acknowledge majority writes.",
  why: "Otherwise a new primary is elected, but acknowledges no majority write until the lost members return or an operator removes their votes.",
  example: {
    broken: "- { site: azure-central, role: arbiter }",
    fixed: "- { site: denver }",
  },
  *check(fleet) {
    for (const [index, store] of fleet.stores.entries()) {
      if (store.engine === "mongodb") yield* checkStore(fleet, store, index);
    }
  },
};

function* checkStore(fleet: Fleet, store: MongodbStore, index: number): Iterable<Violation> {
  const buildings = new Map<string, string>(fleet.sites.map(({ name, location }) => [name, location.dataCentre]));
  const withData = store.members
    .filter(({ role, votes }) => role === "data" && votes === 1)
    .map(({ site }) => buildings.get(site) ?? site);
  const needed = writeMajority(store);
  const left = (place: string) => withData.filter((one) => one !== place).length;
  const places = [...new Set(withData)].filter((place) => left(place) < needed);
  const [first] = places;
  if (first === undefined) return;
  const waits = defaultWriteConcern(store) === "majority";
  yield {
    path: ["stores", index, "members"],
    message: `MongoDB can't acknowledge majority writes without ${places.join(" or ")}: only ${left(first)} of ${withData.length} members with data are left, and ${needed} are needed. Reads work, but such writes fail until an operator removes the votes of the lost members${waits ? "" : ". With these members, MongoDB's default write concern waits for the primary only, so writes that only the primary has can be lost"}`,
    hint: "Use three sites with data, or `engine: documentdb`, which provides the MongoDB API with automatic failover on two sites. To keep MongoDB on two sites, set an `objectives.rto` that leaves time for manual recovery, and practise it: run rs.reconfig with votes: 0 for each lost member.",
  };
}
