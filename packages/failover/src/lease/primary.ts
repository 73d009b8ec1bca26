import type { SiteName } from "@holdfast/fleet";
import { elapsedMs, instant } from "@holdfast/fleet/base";
import type { Instant } from "@holdfast/fleet/base";
import type { DatabaseState } from "@holdfast/postgres-agent/contract";
import { awaitedStandbys } from "./lease.ts";
import type { Lease } from "./lease.ts";
import { isSteppingDown } from "./desired-role.ts";
import { recordDelay, initialExtension, targetTtlMs, withCurrentTtl } from "./adaptive-ttl.ts";
import type { TtlExtension } from "./adaptive-ttl.ts";
import { comparePositions } from "./position.ts";
import type { FailoverSettings } from "./settings.ts";
import { isNearlyCaughtUp, isSilent, observeStandbys } from "./standby-watch.ts";
import type { StandbyWatch } from "./standby-watch.ts";
import { canSwitchOver } from "./transitions.ts";
import type { Transition } from "./transitions.ts";

/** State that the primary's site keeps between observations of its database. */
export interface PrimaryMemory {
  readonly watch: StandbyWatch;
  /** Progress of the standbys that are joining. */
  readonly joining: Readonly<Record<string, Joining>>;
  /** When the database became unwritable. During a switchover: when its agent stopped responding. */
  readonly notWritableSince?: Instant;
  /**
   * When this site gives up its lease, unless the database recovers first. A successor doesn't wait for a lease that was given up, so the database never
   * gets a later expiry (`writableUntil`).
   */
  readonly abdicateAt?: Instant;
  /** True if the database's pod began terminating, and no new one has responded since. */
  readonly isLeaving?: boolean;
  readonly steppingDownSince?: Instant;
  /** When each standby came into sync. Automatic failback waits for this. */
  readonly inSyncSince: Readonly<Record<string, Instant>>;
  readonly ttlExtension?: TtlExtension;
}

interface Joining {
  /** The lease revision in which the standby joined. If it is dropped and joins again, progress starts from zero. */
  readonly revision: number;
  /** When the database was first observed to wait for the standby, on the agent's clock. */
  readonly since: DatabaseState["clock"];
  /** End of the WAL at a time when every commit already waited for the standby. Once it has flushed this, it has every commit. */
  readonly position?: string;
}

/**
 * PostgreSQL's processes (checkpointer, WAL senders) don't apply a new list of synchronous standbys at the same moment. So the WAL position that a
 * joining standby must reach is taken only this long after the database reported the list. The agent's report itself may be 100 ms old.
 */
const SETTLE_MS = 250;
/** Minimum free space on the data volume. PostgreSQL stops when the next WAL segment (16 MiB) doesn't fit. */
const FREE_BYTES_MIN = 48 * 1024 * 1024;

export function initialPrimaryMemory(sites: readonly SiteName[], now: Instant): PrimaryMemory {
  return { watch: observeStandbys({}, sites, [], now), joining: {}, inSyncSince: {} };
}

/** Updates the state from a new observation of the primary's database. `database` is undefined if the agent didn't respond. */
export function observePrimary(
  memory: PrimaryMemory,
  lease: Lease,
  database: DatabaseState | undefined,
  settings: FailoverSettings,
  now: Instant,
): PrimaryMemory {
  const { self, sites } = settings;
  const writes = database?.role === "primary";
  // Includes sites that were removed from the fleet file while commits still wait for them. Otherwise they would never be dropped.
  const others = [...new Set([...sites, ...awaitedStandbys(lease)])].filter((site) => site !== self);
  const replicas = writes ? database.replicas : [];
  const steppingDown = isSteppingDown(lease);
  // The soak time starts again after a canceled switchover. Otherwise failback would request the next one immediately.
  const inSyncEntries = lease.syncStandbys.map(
    (site) => [site, (steppingDown ? undefined : memory.inSyncSince[site]) ?? now] as const,
  );
  // A primary that steps down or restores a backup stops writes on purpose, so only a missing response counts.
  const fails = steppingDown || database?.restoring === true ? database === undefined : !writes || isFull(database);
  const notWritableSince = memory.notWritableSince ?? now;
  const { abdicateMs } = withCurrentTtl(settings, lease);
  return {
    // After a restart of the server, its standbys have the whole grace period. Skip the update if the agent or server didn't respond.
    watch:
      database === undefined || (writes && database.position === undefined)
        ? memory.watch
        : observeStandbys(writes ? memory.watch : {}, others, replicas, now),
    joining: writes ? observeJoining(memory, lease, database) : {},
    ...(fails && { notWritableSince }),
    ...(fails &&
      lease.syncStandbys.length > 0 && {
        // Never moves earlier, because the database may already have an expiry up to this time.
        abdicateAt: instant(Math.max(memory.abdicateAt ?? now + abdicateMs, notWritableSince + abdicateMs)),
      }),
    isLeaving: database === undefined ? memory.isLeaving === true : database.leaving === true,
    ...(steppingDown && { steppingDownSince: memory.steppingDownSince ?? now }),
    inSyncSince: Object.fromEntries(inSyncEntries),
    ttlExtension: memory.ttlExtension ?? initialExtension(lease, settings, now),
  };
}

function isFull(database: DatabaseState | undefined): boolean {
  return (database?.freeBytes ?? FREE_BYTES_MIN) < FREE_BYTES_MIN;
}

/** Returns until when the database may accept writes. `heldUntil`: when this site's lease expires. */
export function writableUntil(
  memory: PrimaryMemory | undefined,
  heldUntil: Instant,
  { ttlMs, holdMs }: FailoverSettings,
): Instant {
  return instant(Math.min(heldUntil, (memory?.abdicateAt ?? Infinity) - (ttlMs - holdMs)));
}

/** Records that the lease has expired. A server that is fenced for this reason hasn't failed, so it gets its full time to resume after the next renewal. */
export function recordExpiry(memory: PrimaryMemory, database: DatabaseState | undefined): PrimaryMemory {
  const { notWritableSince: _since, abdicateAt: _at, ...healthy } = memory;
  return database?.role === "fenced" && !isFull(database) ? healthy : memory;
}

/** Records that a renewal reached the database. `gapMs`: time since the previous renewal started. */
export function recordRenewal(
  memory: PrimaryMemory,
  gapMs: number,
  settings: FailoverSettings,
  now: Instant,
): PrimaryMemory {
  return { ...memory, ttlExtension: recordDelay(memory.ttlExtension ?? {}, gapMs, settings, now) };
}

function observeJoining(memory: PrimaryMemory, lease: Lease, database: DatabaseState): PrimaryMemory["joining"] {
  const { term, settledRevision, position, syncStandbys, clock } = database;
  return Object.fromEntries(
    Object.entries(lease.joining).flatMap(([site, joined]) => {
      // A report from before the database applied this revision doesn't show that commits wait.
      const waits = term === lease.term && settledRevision >= joined && syncStandbys.includes(site);
      if (!waits) return [];
      const known = memory.joining[site];
      // The clock ID changes when the agent restarts. The server may have restarted as well, so start again.
      const same = known?.revision === joined && known.since.id === clock.id;
      const before: Joining = same ? known : { revision: joined, since: clock };
      const settled = clock.nowMs - before.since.nowMs >= SETTLE_MS;
      const marks = before.position === undefined && position !== undefined && settled;
      return [[site, marks ? { ...before, position } : before] as const];
    }),
  );
}

/**
 * Returns the next change that the primary's site makes to the lease, at least a renewal. It returns undefined if the server has been down too long and
 * no standby is in sync. The lease then expires, so that an operator can force a failover.
 */
export function nextPrimaryTransition(
  memory: PrimaryMemory,
  lease: Lease,
  database: DatabaseState | undefined,
  settings: FailoverSettings,
  at: string,
  now: Instant,
): Transition | undefined {
  const { self } = settings;
  const by = { by: self, term: lease.term };
  const renew: Transition = { kind: "renew", ...by };
  // Check this before the switchover, which can't complete if the database is gone.
  const reason = lease.syncStandbys.length > 0 ? reasonToAbdicate(memory, database, self, now) : undefined;
  if (reason !== undefined) return { kind: "abdicate", ...by, reason };
  if (isSteppingDown(lease)) return stepDown(memory, lease, database, settings, now) ?? renew;
  if (isUnrecoverable(memory, lease, database, settings, now)) return undefined;
  const retime = nextTtlChange(memory, lease, database, settings, now);
  if (retime) return retime;
  if (database?.role !== "primary") return renew;
  if (!lease.established) return { kind: "establish", ...by };
  return (
    nextStandbyChange(memory, lease, database, withCurrentTtl(settings, lease), at, now) ??
    failBack(memory, lease, settings, now) ??
    renew
  );
}

function reasonToAbdicate(
  { isLeaving, abdicateAt }: PrimaryMemory,
  database: DatabaseState | undefined,
  self: SiteName,
  now: Instant,
): string | undefined {
  if (isLeaving === true) return `the database pod of ${self} is terminating`;
  if (abdicateAt === undefined || now < abdicateAt) return undefined;
  return `${self} gave up: ${isFull(database) ? "its disk is nearly full" : "its database cannot write"}`;
}

/** A longer TTL is written immediately, a shorter one only after the database uses it. */
function nextTtlChange(
  { ttlExtension = {} }: PrimaryMemory,
  lease: Lease,
  database: DatabaseState | undefined,
  settings: FailoverSettings,
  now: Instant,
): Transition | undefined {
  const { term, shortening } = lease;
  const ttlMs = targetTtlMs(ttlExtension, lease, settings, now);
  const agreedMs = lease.ttlMs ?? settings.ttlMs;
  const isInUse = shortening?.ttlMs === ttlMs && database?.term === term && database.revision >= shortening.since;
  const isUnderWay = shortening?.ttlMs === ttlMs && !isInUse;
  if (isUnderWay || (ttlMs === agreedMs && !shortening)) return undefined;
  return { kind: "retime", by: settings.self, term, ttlMs, isInUse };
}

function isUnrecoverable(
  { notWritableSince }: PrimaryMemory,
  lease: Lease,
  database: DatabaseState | undefined,
  { stopRenewingAfterMs }: FailoverSettings,
  now: Instant,
): boolean {
  const isLong = notWritableSince !== undefined && elapsedMs(notWritableSince, now) >= stopRenewingAfterMs;
  return isLong && isDownWithoutStandby(lease, database);
}

/** True if the primary's server isn't running, and no standby can take over automatically. */
export function isDownWithoutStandby(
  { established, syncStandbys }: Lease,
  database: DatabaseState | undefined,
): boolean {
  // A server that is running but fenced is just waiting for the lease.
  const runs = database?.role === "primary" || database?.role === "fenced" || database?.role === "standby";
  return established && syncStandbys.length === 0 && !runs;
}

function stepDown(
  { steppingDownSince }: PrimaryMemory,
  { term, switchover }: Lease,
  database: DatabaseState | undefined,
  { self, switchoverMs }: FailoverSettings,
  now: Instant,
): Transition | undefined {
  if (database?.role === "fenced" && database.term === term && database.position !== undefined) {
    return { kind: "step-down", by: self, term, position: database.position };
  }
  const late = steppingDownSince !== undefined && elapsedMs(steppingDownSince, now) >= switchoverMs;
  return late && switchover ? { kind: "cancel-switchover", request: switchover.request } : undefined;
}

/** Returns one change at a time, so that each is decided before the next observation. */
function nextStandbyChange(
  { watch, joining }: PrimaryMemory,
  lease: Lease,
  database: DatabaseState,
  { self, sites, replicated, requiresStandby, graceMs }: FailoverSettings,
  at: string,
  now: Instant,
): Transition | undefined {
  const by = { by: self, term: lease.term, at };
  const waitedFor = awaitedStandbys(lease);
  // The fleet file may have changed since this standby joined.
  const [unwanted] = replicated ? waitedFor.filter((site) => !sites.includes(site)) : waitedFor;
  if (unwanted !== undefined && !(requiresStandby && waitedFor.length === 1))
    return { kind: "drop", ...by, standby: unwanted };
  if (!replicated) return undefined;
  const replicaOf = (site: SiteName) => database.replicas.find((replica) => replica.name === site);
  for (const [site, { revision, position }] of Object.entries(joining)) {
    const standby = site as SiteName;
    const flushed = replicaOf(standby)?.flushPosition;
    if (position === undefined || flushed === undefined || comparePositions(flushed, position) < 0) continue;
    return { kind: "admit", ...by, standby, since: revision };
  }
  // If every commit needs a standby, commits wait for one even before any standby is connected.
  const [firstStandby] = sites.filter((site) => site !== self);
  if (requiresStandby && waitedFor.length === 0 && firstStandby !== undefined)
    return { kind: "join", ...by, standby: firstStandby };
  for (const standby of sites) {
    if (standby === self || waitedFor.includes(standby) || !isNearlyCaughtUp(replicaOf(standby))) continue;
    if (!isSilent(watch, standby, 1, now)) return { kind: "join", ...by, standby };
  }
  // The server didn't respond to its agent, so the standby status is stale.
  if (database.position === undefined) return undefined;
  for (const standby of waitedFor) {
    if (requiresStandby && waitedFor.length === 1) continue;
    if (isSilent(watch, standby, graceMs, now)) return { kind: "drop", ...by, standby };
  }
  return undefined;
}

/** Requests a switchover to a site that precedes this one in the fleet file, once it has been in sync for the soak time. */
function failBack(
  { inSyncSince }: PrimaryMemory,
  lease: Lease,
  { self, sites, failback, soakMs }: FailoverSettings,
  now: Instant,
): Transition | undefined {
  if (failback !== "automatic" || lease.switchover) return undefined;
  const to = sites.slice(0, sites.indexOf(self)).find((site) => {
    const since = inSyncSince[site];
    return since !== undefined && elapsedMs(since, now) >= soakMs && canSwitchOver(lease, site);
  });
  const reason = `automatic failback: preferred over ${self}, and in sync for the soak time`;
  return to && { kind: "request-switchover", request: { to, request: `failback-${lease.term}`, reason } };
}
