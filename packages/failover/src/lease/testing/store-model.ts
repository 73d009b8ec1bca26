import type { SiteName } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";
import { reasonToRefuse, nextFencingState, withoutLease } from "@holdfast/postgres-agent/fencing-rules";
import type { FencingState } from "@holdfast/postgres-agent/fencing-rules";
import { firstLease, versionOf, awaitedStandbys } from "../lease.ts";
import type { Lease, LeasePolicy } from "../lease.ts";
import { desiredRole } from "../desired-role.ts";
import type { DesiredRole } from "../desired-role.ts";
import { applyTransition } from "../transitions.ts";
import type { Transition } from "../transitions.ts";

/** The rules that the guarantees depend on. A test can break one to check that the model detects it. */
export interface Rules {
  readonly apply: typeof applyTransition;
  readonly desiredRole: typeof desiredRole;
  /** True if a database refuses the request. */
  readonly refuses: (desired: DesiredRole, memory: FencingState) => boolean;
  /** True if a joining standby has reached its mark. */
  readonly reaches: (standby: Database, mark: Mark, log: readonly number[]) => boolean;
  /** True if a candidate may report its position. */
  readonly mayReport: (database: Database, term: number) => boolean;
}

/** A database. Its disk is a list of commit numbers. */
interface Database extends FencingState {
  readonly role: DesiredRole["role"];
  readonly follows: SiteName | undefined;
  readonly waitsFor: readonly string[];
  readonly log: readonly number[];
}

/** Observation at the primary: commits waited for `standby`, which joined in revision `since`, when the WAL had this length. */
interface Mark {
  readonly standby: SiteName;
  readonly term: number;
  readonly since: number;
  readonly length: number;
}

/** The model has no time, so requests have no expiry. */
const NO_CLOCK = { id: "", nowMs: 0 };

export const soundRules: Rules = {
  apply: applyTransition,
  desiredRole,
  refuses: (desired, memory) => reasonToRefuse({ ...desired, standbys: [] }, memory, NO_CLOCK) !== undefined,
  reaches: (standby, { length }, log) => startsWith(standby.log, log.slice(0, length)),
  mayReport: ({ role, term }, asked) => role === "fenced" && term === asked,
};

/** An event, chosen by numbers. Any list of events is valid, so that fast-check can shrink a failing sequence. */
export interface Happening {
  readonly kind: (typeof happenings)[number];
  readonly a: number;
  readonly b: number;
}

/** Kinds that are listed more often happen more often. */
export const happenings = [
  ...([
    "apply",
    "apply",
    "apply",
    "apply",
    "apply",
    "apply",
    "apply-old",
    "apply-old",
    "write",
    "write",
    "write",
  ] as const),
  ...(["stream", "stream", "stream", "stream", "acknowledge", "acknowledge", "acknowledge", "join", "join"] as const),
  ...(["mark", "mark", "mark", "admit", "admit", "admit", "look", "look", "report", "report", "conclude"] as const),
  ...(["stream", "stream", "acknowledge", "drop", "elect", "switch", "cancel", "abdicate", "fall", "renew"] as const),
] as const;

/**
 * A store at three sites with all relevant failures: requests arrive late, twice or never, sites act on stale observations, an old primary
 * continues to run, and servers crash and restart.
 */
export class StoreModel {
  readonly #policy: LeasePolicy;
  readonly #rules: Rules;
  readonly #databases = new Map<SiteName, Database>();
  /** All leases that were ever decided. Any component may still act on a stale one. */
  readonly #decided: Lease[];
  readonly #marks: Mark[] = [];
  readonly #reports: { readonly by: SiteName; readonly term: number; readonly position: string }[] = [];
  readonly #acknowledged = new Set<number>();
  /** Each event with its details. They are formatted only after a failure, because that takes longer than the event. */
  readonly transcript: (readonly [event: string, details?: object])[] = [];
  #commits = 0;

  constructor(policy: LeasePolicy, rules = soundRules) {
    this.#policy = policy;
    this.#rules = rules;
    this.#decided = [{ ...firstLease(policy, at), established: true }];
    for (const site of policy.sites) {
      const [role, follows, waitsFor] = ["fenced" as const, undefined, []];
      this.#databases.set(site, { role, follows, waitsFor, log: [], term: -1, revision: 0, followedTerm: -1 });
    }
  }

  get lease(): Lease {
    return one(this.#decided, this.#decided.length - 1);
  }

  get acknowledged(): number {
    return this.#acknowledged.size;
  }

  /** Applies an event. Returns a description of the guarantee that it broke, or undefined. */
  happen({ kind, a, b }: Happening): string | undefined {
    const { sites } = this.#policy;
    const { term, primary, syncStandbys } = this.lease;
    const site = one(sites, a);
    const other = one(sites, b);
    /** Usually the current lease. A stale controller does the same with an old one, but less often. */
    const leader = a % 4 > 0 ? primary : site;
    const mine = { by: primary, term };
    switch (kind) {
      case "apply":
        return this.#applyDesired(site, this.lease, b % 4 > 0);
      case "apply-old":
        return this.#applyDesired(site, one(this.#decided, b), true);
      case "write":
        return this.#write(leader);
      case "stream":
        return this.#stream(site, b);
      case "acknowledge":
        return this.#acknowledge(leader);
      case "fall":
        return this.#change(site, { role: "fenced", waitsFor: [] });
      case "join":
      case "drop":
        return this.#decide({ kind, ...mine, standby: other, at });
      case "mark":
        return this.#mark(leader, b);
      case "admit":
        return this.#admit(b);
      case "elect":
        return this.#decide({
          kind,
          by: one([...syncStandbys, site], b),
          version: versionOf(b % 4 > 0 ? this.lease : one(this.#decided, a)),
          reason: kind,
        });
      case "abdicate":
        return this.#decide({ kind, ...mine, reason: kind });
      case "look":
        this.#look();
        return undefined;
      case "report":
      case "conclude": {
        const report = pick(this.#reports, a);
        return report && this.#decide({ kind: "report", ...report, conclude: kind === "conclude", at });
      }
      case "switch":
        return this.lease.switchover ? this.#stepDown() : this.#askFor(other, b);
      case "cancel":
        return this.#decide({ kind: "cancel-switchover", request: this.lease.switchover?.request ?? "" });
      case "renew":
        return this.#decide({ kind, ...mine });
    }
  }

  #database(site: SiteName): Database {
    const database = this.#databases.get(site);
    assert(database !== undefined, `${site} is in the file`);
    return database;
  }

  #change(site: SiteName, change: Partial<Database>): string | undefined {
    this.#databases.set(site, { ...this.#database(site), ...change });
    return this.#broken();
  }

  #decide(transition: Transition): string | undefined {
    const { lease } = this;
    const next = this.#rules.apply(lease, transition, this.#policy);
    if (!next) return undefined;
    this.transcript.push([transition.kind, next]);
    this.#decided.push(next);
    if (next.term < lease.term) return "the term decreased";
    if (next.phase === "electing" && next.term === lease.term && lease.phase === "serving")
      return "an election has no term of its own";
    if (this.#policy.requiresStandby && next.phase === "serving" && awaitedStandbys(next).length === 0)
      return "commits wait for no standby";
    return this.#broken();
  }

  #askFor(to: SiteName, b: number): string | undefined {
    return this.#decide({ kind: "request-switchover", request: { to, request: `r${b}`, reason: "asked" } });
  }

  #stepDown(): string | undefined {
    const { primary, term } = this.lease;
    const database = this.#database(primary);
    if (!this.#rules.mayReport(database, term)) return undefined;
    return this.#decide({ kind: "step-down", by: primary, term, position: positionOf(database) });
  }

  #applyDesired(site: SiteName, lease: Lease, holds: boolean): string | undefined {
    const assigned = this.#rules.desiredRole(lease, site);
    const desired = holds ? assigned : withoutLease(assigned);
    const database = this.#database(site);
    if (this.#rules.refuses(desired, database)) return undefined;
    const { role, term, revision, follows, syncStandbys: waitsFor } = desired;
    this.transcript.push([`${site} applies`, desired]);
    const { followedTerm } = nextFencingState({ ...desired, standbys: [] }, database);
    // A stale primary may restart in its old term. Its commits then wait for a standby that no longer follows it.
    if (role === "primary" && term === this.lease.term && !this.#hasAll(database))
      return `${site} becomes primary without everything that was acknowledged`;
    return this.#change(site, { role, term, revision, follows, waitsFor, followedTerm });
  }

  #write(site: SiteName): string | undefined {
    const database = this.#database(site);
    if (database.role !== "primary") return undefined;
    this.#commits += 1;
    this.transcript.push([`${site} writes ${this.#commits}`]);
    return this.#change(site, { log: [...database.log, this.#commits] });
  }

  /** A standby replicates from the site that it follows. If that site's data doesn't continue its own, it is cloned again. */
  #stream(site: SiteName, b: number): string | undefined {
    const { role, follows, log } = this.#database(site);
    if (role !== "standby" || follows === undefined) return undefined;
    const upstream = this.#database(follows).log;
    const continued = startsWith(upstream, log) ? upstream.slice(0, log.length + 1 + (b % 3)) : upstream;
    this.transcript.push([`${site} receives from ${follows}`, continued]);
    return this.#change(site, { log: continued });
  }

  #acknowledge(site: SiteName): string | undefined {
    const { role, log, waitsFor } = this.#database(site);
    if (role !== "primary") return undefined;
    const standbys = waitsFor.map((name) => this.#database(name as SiteName));
    const followed = standbys.every((standby) => standby.role === "standby" && standby.follows === site);
    if (!followed) return undefined;
    for (const commit of log) {
      if (this.#acknowledged.has(commit) || !standbys.every((standby) => standby.log.includes(commit))) continue;
      this.transcript.push([`${site} acknowledges ${commit}`]);
      this.#acknowledged.add(commit);
      if (this.lease.primary !== site) return `${site} acknowledges a commit, and is not primary`;
    }
    return this.#broken();
  }

  /** What the primary's site observes at its database, in its own term and from the revision in which the standby joined. */
  #mark(site: SiteName, b: number): string | undefined {
    const lease = b % 4 > 0 ? this.lease : one(this.#decided, b);
    const { term, revision, role, waitsFor, log } = this.#database(site);
    for (const [name, since] of Object.entries(lease.joining)) {
      const standby = name as SiteName;
      const waits = role === "primary" && term === lease.term && revision >= since && waitsFor.includes(standby);
      if (lease.primary === site && waits) this.#marks.push({ standby, term, since, length: log.length });
    }
    return undefined;
  }

  #admit(b: number): string | undefined {
    const mark = b % 4 > 0 ? this.#marks.at(-1) : pick(this.#marks, b);
    const { primary } = this.lease;
    if (!mark || !this.#rules.reaches(this.#database(mark.standby), mark, this.#database(primary).log))
      return undefined;
    const { standby, term, since } = mark;
    return this.#decide({ kind: "admit", by: primary, term, standby, since, at });
  }

  #look(): void {
    const { term } = this.lease;
    for (const [by, database] of this.#databases) {
      if (this.#rules.mayReport(database, term)) this.#reports.unshift({ by, term, position: positionOf(database) });
    }
    this.#reports.splice(6);
  }

  #hasAll({ log }: Database): boolean {
    return [...this.#acknowledged].every((commit) => log.includes(commit));
  }

  #broken(): string | undefined {
    const { phase, primary, term, syncStandbys, election } = this.lease;
    const successors = phase === "serving" ? syncStandbys : (election?.candidates ?? []);
    const without = successors.find((site) => !this.#hasAll(this.#database(site)));
    if (without) return `promise A: ${without} may take over but lacks acknowledged commits`;
    const database = this.#database(primary);
    const forgets = syncStandbys.find((site) => !database.waitsFor.includes(site));
    const writes = phase === "serving" && database.role === "primary" && database.term === term;
    return writes && forgets ? `promise B: ${primary} does not wait for ${forgets}` : undefined;
  }
}

const at = "2026-01-01T00:00:00.000Z";

function one<T>(from: readonly T[], number: number): T {
  const picked = pick(from, number);
  assert(picked !== undefined, "the list is not empty");
  return picked;
}

function pick<T>(from: readonly T[], number: number): T | undefined {
  return from[number % Math.max(1, from.length)];
}

function startsWith(log: readonly number[], beginning: readonly number[]): boolean {
  return beginning.every((commit, i) => log[i] === commit);
}

function positionOf({ log }: Database): string {
  return `0/${log.length.toString(16)}`;
}
