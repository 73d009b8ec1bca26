import { placedMongodbMembers } from "@holdfast/fleet";
import type { Fleet, MongodbStore, PostgresqlStore } from "@holdfast/fleet";
import { currentRole, newestReport } from "@holdfast/fleet/stored-formats";
import type { ReplicaSetMember, StoreReport, StoreStatus, VoterContact } from "@holdfast/fleet/stored-formats";
import type { Silence, SiteAnswer } from "../../fleet/read-site-statuses.ts";

/** Output of `holdfast status --format json`. */
export interface FleetSummary {
  readonly fleet: string;
  readonly sites: readonly SiteSummary[];
  readonly stores: readonly StoreSummary[];
  /** Stores with `engine: mongodb`. */
  readonly replicaSets: readonly ReplicaSetSummary[];
}

export interface ReplicaSetSummary {
  readonly name: string;
  /** Whether there is a primary, and enough members to acknowledge a write with `w: majority`. */
  readonly writable: boolean;
  /** Votes of the running members, and the number needed to elect a primary. */
  readonly votes: { readonly present: number; readonly needed: number; readonly all: number };
  /** Voting data members that are in sync or nearly so, and the number that must acknowledge a write. */
  readonly copies: { readonly present: number; readonly needed: number };
  readonly members: readonly MemberSummary[];
}

export interface MemberSummary {
  readonly site: string;
  readonly host: string;
  readonly role: "data" | "arbiter";
  /** Votes as configured in the fleet file. */
  readonly votes: number;
  /** `unknown`: the controller of its site doesn't report. */
  readonly state: ReplicaSetMember["state"] | "unknown";
  readonly reason?: string;
}

export interface SiteSummary {
  readonly site: string;
  readonly role: "site" | "witness";
  /** Whether its controller reported within the last 30 s. */
  readonly responds: boolean;
  /** Why there is no recent report. */
  readonly problem?: string;
  /** Time of the controller's last report, if it is stale. */
  readonly silence?: Silence;
  /** This site's verdict on each site. */
  readonly verdicts: Readonly<Record<string, string>>;
  /** For each site that it sees as down, the result of the probe that decided this. Absent if there is none. */
  readonly downReasons?: Readonly<Record<string, string>>;
  /** Addresses in its DNS answers, by name. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
  /** Its connections to the other voters. */
  readonly voters: Readonly<Record<string, VoterContact>>;
}

/** Status fields that are specific to the reporting site. */
const OF_ONE_SITE = ["role", "lag", "position", "streaming", "setAside", "certificate"] as const;

/** Reported by the site with the newest state. Sites that no longer report are used only if no other does. */
export interface StoreSummary extends Omit<StoreStatus, (typeof OF_ONE_SITE)[number] | "reason"> {
  /** Whether the primary's own site reports that it acknowledges commits. */
  readonly writable: boolean;
  /** The problem that the primary's site reports, if any. */
  readonly reason: string;
  readonly sites: readonly StoreAtSite[];
  /** Sites of the store that have never reported, or don't respond. */
  readonly silent: readonly string[];
}

export interface StoreAtSite {
  readonly site: string;
  /** "unknown": the site last reported as primary of an earlier term, so it isn't primary any more. */
  readonly role: ReturnType<typeof currentRole>;
  /** Age of its report, if the report is outdated. */
  readonly ageMs?: number;
  /** The site hasn't read the newest term, so its report is stale. */
  readonly behind: boolean;
  readonly term?: number;
  readonly streaming?: boolean;
  /** Reported by the primary's site. */
  readonly lagBytes?: number;
  readonly position?: string;
  readonly setAside?: readonly string[];
  readonly certificate?: NonNullable<StoreStatus["certificate"]>;
  readonly reason: string;
  /** Set if the site has stopped reporting. */
  readonly silence?: Silence;
}

export function summarize(
  { name, stores }: Pick<Fleet, "name" | "stores">,
  answers: readonly SiteAnswer[],
): FleetSummary {
  const kept = stores.filter((store): store is PostgresqlStore => store.engine === "postgresql");
  return {
    fleet: name,
    sites: answers.map(summarizeSite),
    stores: kept.map((store) => summarizeStore(store, answers)),
    replicaSets: stores.flatMap((store) => (store.engine === "mongodb" ? summarizeReplicaSet(store, answers) : [])),
  };
}

/** Empty if no member runs, as in a lab without `mongod`. */
function summarizeReplicaSet({ name }: MongodbStore, answers: readonly SiteAnswer[]): readonly ReplicaSetSummary[] {
  const members = answers.flatMap(({ place, status, silence }) => {
    // In a lab, each site uses different addresses for the members.
    const store = place.fleet.stores.find((each) => each.name === name);
    const here = store?.engine === "mongodb" ? placedMongodbMembers(place.fleet, store) : [];
    const reports = silence ? [] : (status?.replicaSetMembers ?? []);
    return here
      .filter(({ site }) => site === place.name)
      .map(({ site, host, role, votes }): MemberSummary => {
        const report = reports.find((each) => each.store === name && each.host === host);
        const { state = "unknown", reason } = report ?? {};
        return { site, host, role, votes, state, ...(reason !== undefined && { reason }) };
      });
  });
  if (members.length === 0) return [];
  const voters = members.filter(({ votes }) => votes === 1);
  const running = voters.filter(({ state }) => state !== "unknown" && state !== "unreachable");
  const majority = Math.floor(voters.length / 2) + 1;
  // https://www.mongodb.com/docs/manual/reference/write-concern/#calculating-majority-for-write-concern
  const copies = {
    present: voters.filter(({ state }) => state === "primary" || state === "secondary").length,
    needed: Math.min(majority, voters.filter(({ role }) => role === "data").length),
  };
  const writable = members.some(({ state }) => state === "primary") && copies.present >= copies.needed;
  return [
    { name, writable, votes: { present: running.length, needed: majority, all: voters.length }, copies, members },
  ];
}

function summarizeSite({ place, status, lost, silence }: SiteAnswer): SiteSummary {
  // The last report of a silent controller doesn't describe the current state.
  const { verdicts = {}, answers = {}, voters = {} } = silence ? {} : (status ?? {});
  const down = Object.entries(verdicts).filter(([, { state }]) => state === "down");
  return {
    site: place.name,
    role: place.role,
    responds: status !== undefined && silence === undefined,
    ...(lost && { problem: lost.reason }),
    ...(silence && { problem: `no controller has reported since ${silence.since}`, silence }),
    verdicts: Object.fromEntries(Object.entries(verdicts).map(([site, { state }]) => [site, state])),
    ...(down.length > 0 && { downReasons: Object.fromEntries(down.map(([site, { reason }]) => [site, reason])) }),
    answers,
    voters,
  };
}

interface Report extends StoreReport {
  readonly ageMs: number;
  readonly silence?: Silence | undefined;
}

function summarizeStore({ name, sites }: PostgresqlStore, answers: readonly SiteAnswer[]): StoreSummary {
  const reports = answers.flatMap(({ place, status, ageMs = 0, silence }): readonly Report[] => {
    const store = status?.stores.find((each) => each.name === name);
    return store ? [{ site: place.name, store, ageMs, silence }] : [];
  });
  const silent = sites.filter((site) => !reports.some((report) => report.site === site));
  const current = reports.filter(({ silence }) => silence === undefined);
  const newest = newestReport(current) ?? newestReport(reports);
  if (!newest)
    return {
      name,
      writable: false,
      syncStandbys: [],
      reason: "none of its sites reports its state",
      sites: [],
      silent,
    };
  const { term, lag } = newest.store;
  return {
    ...wordOf(newest.store),
    writable: isWritable(current, newest.store),
    ...(current.length === 0 && { reason: "the controllers of all its sites have stopped reporting" }),
    sites: reports.map((report) => atSite(report, term, lag)),
    silent,
  };
}

function isWritable(reports: readonly StoreReport[], { primary, phase, durability }: StoreStatus): boolean {
  const role = reports.find(({ site }) => site === primary)?.store.role;
  return phase === "serving" && role === "primary" && durability !== "blocked";
}

function wordOf(store: StoreStatus): Omit<StoreStatus, (typeof OF_ONE_SITE)[number]> {
  const entries = Object.entries(store).filter(([key]) => !(OF_ONE_SITE as readonly string[]).includes(key));
  return Object.fromEntries(entries) as unknown as StoreStatus;
}

function atSite(
  { site, store, ageMs, silence }: Report,
  newestTerm: number | undefined,
  lag: StoreStatus["lag"],
): StoreAtSite {
  const { term, streaming, position, setAside, certificate, reason } = store;
  const lagBytes = lag[site];
  const behind = newestTerm !== undefined && term !== newestTerm;
  return {
    site,
    role: currentRole(store, newestTerm),
    behind,
    ...(behind && { ageMs }),
    ...(term !== undefined && { term }),
    ...(streaming !== undefined && { streaming }),
    ...(lagBytes !== undefined && { lagBytes }),
    ...(position !== undefined && { position }),
    ...(setAside !== undefined && { setAside }),
    ...(certificate !== undefined && { certificate }),
    reason,
    ...(silence && { silence }),
  };
}
