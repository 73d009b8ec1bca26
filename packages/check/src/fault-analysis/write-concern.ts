import type { MongodbStore } from "@holdfast/fleet";

/**
 * Models when MongoDB acknowledges a write. Assumes that applications use `w: majority`, as the sample does: then the loss of any one place loses no
 * acknowledged write, and arbiters don't acknowledge.
 */

/**
 * Number of voting members with data that must have a write for a majority, like `writeMajorityCount` of rs.status():
 * mongodb.com/docs/manual/reference/write-concern/#calculating-majority-for-write-concern
 */
export function writeMajority({ members }: MongodbStore): number {
  const voting = members.filter(({ votes }) => votes === 1);
  return Math.min(majorityOf(voting.length), voting.filter(({ role }) => role === "data").length);
}

/** Returns the default write concern of MongoDB 5 and later: mongodb.com/docs/manual/reference/mongodb-defaults. */
export function defaultWriteConcern({ members }: MongodbStore): "majority" | "one" {
  const voting = members.filter(({ votes }) => votes === 1);
  const arbiters = voting.filter(({ role }) => role === "arbiter").length;
  return arbiters > 0 && voting.length - arbiters <= majorityOf(voting.length) ? "one" : "majority";
}

export function majorityOf(votes: number): number {
  return Math.floor(votes / 2) + 1;
}
