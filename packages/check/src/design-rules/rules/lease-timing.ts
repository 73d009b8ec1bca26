import { formatDuration } from "@holdfast/fleet";
import type { Fleet, PostgresqlStore } from "@holdfast/fleet";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const leaseTiming: DesignRule = {
  id: "lease-timing",
  severity: "error",
  requirements: ["R18", "R85"],
  asks: "A lease is long enough for two renewals over the slowest link, and the primary stops writing before it expires.",
  why: "With a shorter lease, one lost packet stops the primary. If the primary stops too late, two primaries accept writes at the same time.",
  *check(fleet) {
    for (const [index, store] of fleet.stores.entries()) {
      if (store.engine === "postgresql" && store.sites.length > 1)
        yield* checkLease(fleet, store, ["stores", index, "lease"]);
    }
  },
};

function* checkLease(fleet: Fleet, { lease }: PostgresqlStore, path: Path): Iterable<Violation> {
  const { renewMs, ttlMs, fenceMarginMs } = lease;
  if (fenceMarginMs * 2 > ttlMs) {
    yield {
      path: [...path, "fenceMargin"],
      message: `the primary could accept writes for less than half of its lease: it stops ${formatDuration(fenceMarginMs)} before its lease of ${formatDuration(ttlMs)} expires`,
      hint: "Set the fence margin to at most half of `ttl`.",
    };
  }
  // A renewal takes one round trip to a majority of voters. If one is lost, the next must still be in time.
  const roundTripMs = Math.max(0, ...fleet.links.map((link) => link.latencyMs ?? 0));
  const neededMs = 2 * (renewMs + roundTripMs) + fenceMarginMs;
  if (ttlMs < neededMs) {
    yield {
      path: [...path, "ttl"],
      message: `one lost renewal stops the primary: two renewals and the fence margin take ${formatDuration(neededMs)}, but the lease is only ${formatDuration(ttlMs)}`,
      hint: `Use ttl: ${formatDuration(Math.ceil(neededMs / 100) * 100)}, or renew more often.`,
    };
  }
  const { rtoMs } = fleet.objectives;
  if (rtoMs !== undefined && ttlMs >= rtoMs) {
    yield {
      path: [...path, "ttl"],
      message: `a failover takes longer than the RTO of ${formatDuration(rtoMs)}: no site can take over before the lease of ${formatDuration(ttlMs)} expires`,
      hint: "Shorten the lease, or increase the RTO.",
      related: [{ path: ["objectives", "rto"], message: "the objective" }],
    };
  }
}
