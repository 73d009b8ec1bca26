import type { Fleet, MongodbStore } from "@holdfast/fleet";
import type { DesignRule, Path, Violation } from "../rule.ts";

/**
 * Counts votes by data centre, because a data centre fails as a whole. For PostgreSQL stores, each site and the witness have one vote on the site
 * lease. For MongoDB, the members of the replica set vote.
 */
export const voteMajority: DesignRule = {
  id: "vote-majority",
  severity: "error",
  requirements: ["R18", "R84"],
  asks: "If any one data centre fails, a majority of votes remains.",
  why: "Without a majority, no new primary can be elected, and the application can't write until an operator intervenes.",
  example: {
    broken: "- { site: seattle, role: arbiter }",
    fixed: "- { site: azure-central, role: arbiter }",
  },
  *check(fleet) {
    if (fleet.sites.length < 2) return; // several-sites reports this case.
    const leases = fleet.stores.filter((store) => store.engine === "postgresql" && store.sites.length > 1);
    if (leases.length > 0) yield* checkLeaseVotes(fleet);
    for (const [index, store] of fleet.stores.entries()) {
      if (store.engine === "mongodb") yield* checkReplicaSet(fleet, store, ["stores", index, "members"]);
    }
  },
};

function* checkLeaseVotes({ sites, witness }: Fleet): Iterable<Violation> {
  const voters = witness === undefined ? sites : [...sites, witness];
  const holder = majorityHolder(voters.map((voter) => voter.location.dataCentre));
  if (holder === undefined) {
    if (voters.length % 2 === 0) {
      yield {
        path: ["sites"],
        severity: "advice",
        message: `${voters.length} votes tolerate no more failures than ${voters.length - 1}, because the number is even`,
        hint: "Add a witness at another location.",
      };
    }
    return;
  }
  yield {
    path: ["sites"],
    message: `no site can take over if ${holder.place} fails: it has ${holder.votes} of ${voters.length} votes`,
    hint:
      witness === undefined
        ? "Add a witness at a third location. It votes, but doesn't run the application."
        : "Spread the sites and the witness across three data centres.",
  };
}

function* checkReplicaSet(fleet: Fleet, store: MongodbStore, path: Path): Iterable<Violation> {
  const dataCentres = new Map<string, string>(
    [...fleet.sites, ...(fleet.witness === undefined ? [] : [fleet.witness])].map((place) => [
      place.name,
      place.location.dataCentre,
    ]),
  );
  const voting = store.members.filter((member) => member.votes === 1);
  const holder = majorityHolder(voting.map((member) => dataCentres.get(member.site) ?? member.site));
  if (holder !== undefined) {
    yield {
      path,
      message: `MongoDB can't elect a primary if ${holder.place} fails: it has ${holder.votes} of ${voting.length} votes`,
      hint: "Add an arbiter at a third location, so that no location has half of the votes.",
    };
  }
  if (voting.length % 2 === 0) {
    yield {
      path,
      severity: "warning",
      message: `${voting.length} votes tolerate no more failures than ${voting.length - 1}, because the number is even`,
      hint: "Remove the vote of one member, or add a member at a third location.",
    };
  }
  const arbiters = store.members.filter((member) => member.role === "arbiter").length;
  if (arbiters > 1) {
    yield {
      path,
      severity: "warning",
      message: `with ${arbiters} arbiters, majority writes can be acknowledged by too few members with data`,
      hint: "Keep at most one arbiter, and replace the others with data members.",
    };
  }
}

/** Finds the location whose failure leaves no majority. */
function majorityHolder(places: readonly string[]): { place: string; votes: number } | undefined {
  const votes = new Map<string, number>();
  for (const place of places) votes.set(place, (votes.get(place) ?? 0) + 1);
  const majority = Math.floor(places.length / 2) + 1;
  for (const [place, count] of votes) {
    if (places.length - count < majority) return { place, votes: count };
  }
  return undefined;
}
