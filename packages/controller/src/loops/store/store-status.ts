import { durabilityOf } from "@holdfast/failover/lease";
import type { Lease } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import type { StoreStatus } from "@holdfast/fleet/stored-formats";
import type { DatabaseState } from "../../ports/index.ts";

export interface StatusSources {
  readonly name: string;
  readonly self: SiteName;
  readonly lease: Lease | undefined;
  /** Remaining time of this site's lease. Undefined until this process first renews it, because its predecessor may have renewed it. */
  readonly leaseMs: number | undefined;
  /** TTL from the fleet file. */
  readonly ttlMs: number;
  /** Why the register can't be read or changed; empty if it can. */
  readonly registerError: string;
  readonly database: { readonly state: DatabaseState | undefined; readonly error: string };
}

/** Describes a store as seen by this site, for `holdfast status`, other commands and the lab. */
export function describeStatus({
  name,
  self,
  lease,
  leaseMs,
  ttlMs,
  registerError,
  database,
}: StatusSources): StoreStatus {
  const { state } = database;
  const lag = (state?.replicas ?? []).flatMap(({ name: site, lagBytes }) =>
    lagBytes === undefined ? [] : [[site, lagBytes] as const],
  );
  const leads = lease?.primary === self && lease.phase === "serving";
  return {
    name,
    role: state?.role ?? "unreachable",
    syncStandbys: lease?.syncStandbys ?? [],
    lag: Object.fromEntries(lag),
    reason: reasonOf({ lease, registerError, database, leads }),
    ...(state?.streaming !== undefined && { streaming: state.streaming }),
    ...(state?.position !== undefined && { position: state.position }),
    ...(state?.setAside !== undefined && { setAside: state.setAside }),
    ...(state?.rotation !== undefined && { rotation: state.rotation }),
    ...(state?.certificate !== undefined && { certificate: state.certificate }),
    ...(lease && {
      primary: lease.primary,
      term: lease.term,
      phase: lease.phase,
      change: lease.change,
      since: lease.change.at,
      ...(leads && { durability: durabilityOf(lease) }),
      ...(leads && leaseMs !== undefined && { leaseMs }),
      ...(lease.ttlMs !== undefined && lease.ttlMs > ttlMs && { extendedTtlMs: lease.ttlMs }),
      ...(leads && lease.aloneSince !== undefined && { aloneSince: lease.aloneSince }),
      ...(lease.switchover && { switchover: { to: lease.switchover.to, reason: lease.switchover.reason } }),
    }),
  };
}

function reasonOf({
  lease,
  registerError,
  database,
  leads,
}: Pick<StatusSources, "lease" | "registerError" | "database"> & { readonly leads: boolean }): string {
  if (registerError !== "") return registerError;
  if (!database.state) return `the database agent doesn't respond: ${database.error}`;
  if (database.state.reason !== "") return database.state.reason;
  if (!leads || !lease) return "";
  const durability = durabilityOf(lease);
  if (durability === "blocked") return "commits wait until a standby is in sync";
  return durability === "local-only" ? "no standby is in sync: commits are on this site only" : "";
}
