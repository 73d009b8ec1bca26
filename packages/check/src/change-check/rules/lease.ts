import { formatDuration, membersOf } from "@holdfast/fleet";
import type { PostgresqlStore } from "@holdfast/fleet";
import type { ChangeRule } from "../change-rule.ts";
import { keptPostgresql } from "../kept.ts";

export const changeLease: ChangeRule = {
  id: "change-lease",
  severity: "error",
  requirements: ["R18", "R82"],
  asks: "While new lease times are rolled out, the primary stops before another site can take over.",
  why: "Otherwise, a primary with the old file could still serve reads while a site with the new file takes over.",
  *check(change) {
    for (const { before, after, beforePath, afterPath } of keptPostgresql(change)) {
      if (before.sites.length < 2 && after.sites.length < 2) continue;
      const [heldBefore, heldAfter] = [heldMs(before), heldMs(after)];
      const shortest = Math.min(before.lease.ttlMs, after.lease.ttlMs);
      const longest = Math.max(before.lease.ttlMs, after.lease.ttlMs);
      const held = Math.max(heldBefore, heldAfter);
      if (held <= shortest) continue;
      const [holder, taker] = heldBefore > heldAfter ? ["old", "new"] : ["new", "old"];
      // An intermediate step: the longer lease time, with a margin that stops the primary before a site with the shorter time takes over.
      const between = `lease: { ttl: ${formatDuration(longest)}, fenceMargin: ${formatDuration(longest - shortest)} }`;
      yield {
        path: [...afterPath, "lease", "ttl"],
        before: [...beforePath, "lease", "ttl"],
        message: `during the change, two primaries of ${after.name} are possible: a primary with the ${holder} file may write for ${formatDuration(held)}, but a site with the ${taker} file takes over after ${formatDuration(shortest)}`,
        hint: `Change it in two steps: first use ${between} at every site, then the new value.`,
      };
    }
  },
};

/** Maximum time that a primary writes without a renewal, counted from the start of the last one (see failoverSettings). */
function heldMs({ lease }: PostgresqlStore): number {
  return lease.ttlMs - lease.fenceMarginMs;
}

export const changeVoters: ChangeRule = {
  id: "change-voters",
  severity: "error",
  requirements: ["R18"],
  asks: "Only one voter is removed at a time.",
  why: "Removing a voter needs a majority of the remaining ones. If several are removed at once, there may be no majority.",
  *check(change) {
    if (!keptPostgresql(change).some(({ before, after }) => before.sites.length > 1 && after.sites.length > 1)) return;
    const [had, has] = [membersOf(change.before), membersOf(change.after)];
    const leaving = had.filter(({ name }) => !has.some((voter) => voter.name === name));
    if (leaving.length < 2) return;
    yield {
      path: ["sites"],
      before: ["sites"],
      message: `${leaving.length} of ${had.length} voters would be removed at once: ${leaving.map(({ name }) => name).join(", ")}`,
      hint: "Remove one, run `holdfast apply`, wait until `holdfast status` no longer lists it, then remove the next.",
    };
  },
};
