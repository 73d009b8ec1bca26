import type { Fleet } from "@holdfast/fleet";
import { currentRole, newestReport } from "@holdfast/fleet/stored-formats";
import type { StoreStatus as ReportedStore } from "@holdfast/fleet/stored-formats";
import { publishedPort } from "./network-plan.ts";
import type { SitePlan } from "./network-plan.ts";
import type { SiteObserver } from "./site-observer.ts";
import type { SiteProcess } from "./site-process.ts";
import type { SiteStatus, StoreStatus } from "./status.ts";

/** The supervisor's information about one site. */
export interface ObservedSite {
  readonly plan: SitePlan;
  readonly process: Pick<SiteProcess, "state" | "since" | "kubeconfig" | "folder">;
  readonly observer?: Pick<SiteObserver, "pods" | "controller"> | undefined;
}

export function siteStatus({ plan, process, observer }: ObservedSite): SiteStatus {
  // Ignores the last report of a site that isn't running.
  const liveObserver = process.state === "running" ? observer : undefined;
  return {
    name: plan.name,
    role: plan.role,
    state: process.state,
    since: process.since.toISOString(),
    ...(plan.role === "site" ? { ingress: `${plan.externalAddress}:${publishedPort(80)}` } : {}),
    kubeconfig: process.kubeconfig,
    folder: process.folder,
    pods: liveObserver?.pods ?? [],
    verdicts: Object.fromEntries(
      Object.entries(liveObserver?.controller?.verdicts ?? {}).map(([site, { state }]) => [site, state]),
    ),
  };
}

/** Combines the sites' reports on each store, newest first. Ignores sites that aren't running. */
export function storeStatuses(fleet: Fleet, observed: readonly ObservedSite[]): readonly StoreStatus[] {
  return fleet.stores.map(({ name }) => {
    const reports = observed.flatMap(({ plan, process, observer }) => {
      const store =
        process.state === "running" ? observer?.controller?.stores.find((each) => each.name === name) : undefined;
      return store ? [{ site: plan.name, store }] : [];
    });
    const newest = newestReport(reports)?.store;
    const { primary, term, phase, change, switchover, extendedTtlMs } = newest ?? {};
    // Use the newest primary's own report, because a restarted site may still report a stale role.
    const leader = reports.find(({ site, store }) => site === primary && store.term === term && phase === "serving");
    return {
      name,
      ...(primary !== undefined && { primary }),
      ...(term !== undefined && { term }),
      ...(phase !== undefined && { phase }),
      ...(extendedTtlMs !== undefined && { extendedTtlMs }),
      syncStandbys: newest?.syncStandbys ?? [],
      ...(change && { change }),
      ...(switchover && { switchover }),
      sites: reports.map(({ site, store }) =>
        replicaStatus({ site, store, role: currentRole(store, term) }, leader?.store),
      ),
      durability: leader?.store.durability ?? "unknown",
      reason: leader?.store.reason ?? "the primary's site doesn't report its state",
    };
  });
}

function replicaStatus(
  { site, store, role }: { readonly site: string; readonly store: ReportedStore; readonly role: string },
  primary: ReportedStore | undefined,
): StoreStatus["sites"][number] {
  const lagBytes = primary?.lag[site];
  return {
    site,
    role,
    ...(lagBytes === undefined ? {} : { lagBytes }),
    ...(store.streaming === undefined ? {} : { streaming: store.streaming }),
  };
}
