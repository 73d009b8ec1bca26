import {
  failoverRules,
  failoverSettings,
  firstLease,
  isSteppingDown,
  takeoverDelayMs,
  recordExpiry,
  recordRenewal,
  initialPrimaryMemory,
} from "@holdfast/failover/lease";
import type {
  FailoverRules,
  FailoverSettings,
  Lease,
  PrimaryMemory,
  RequestContext,
  Transition,
} from "@holdfast/failover/lease";
import { membersOf } from "@holdfast/fleet";
import type { ControlledFleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import { elapsedMs, instant } from "@holdfast/fleet/base";
import type { Instant } from "@holdfast/fleet/base";
import type { StoreStatus } from "@holdfast/fleet/stored-formats";
import type { DatabaseControl } from "../../ports/index.ts";
import { Notifier } from "../notifier.ts";
import { ALONE } from "../leadership.ts";
import type { Leading } from "../leadership.ts";
import { following, repeat } from "../repeat.ts";
import { followOwnVoter } from "../register/own-voter.ts";
import { DatabaseReconciler } from "./database-reconciler.ts";
import { LeaderWatch } from "./leader-watch.ts";
import { isServing, LeaseClient } from "./lease-client.ts";
import type { LeaseClientPorts } from "./lease-client.ts";
import { describeStatus } from "./store-status.ts";

export interface StoreReconcilerPorts extends LeaseClientPorts {
  /** The store's database at this site. */
  readonly database: DatabaseControl;
  /** Absent if the site has only one controller. */
  readonly leading?: Leading;
}

/** Interval while the database changes its role and an election or switchover waits for it. */
const FAST_POLL_MS = 20;
/** Interval at which a standby's database is observed. */
const STANDBY_POLL_MS = 1000;
/** Interval while a standby is joining, because the next transition waits for its progress. */
const JOINING_POLL_MS = 50;
const RETRY_MS = 200;

/**
 * Reconciles one store at one site: renews or watches its lease, takes part in elections, and sets the role of the database. Each call
 * observes the lease and the database, makes at most one change to the register, and applies the role that follows from the lease.
 */
export class StoreReconciler {
  readonly store: PostgresqlStore;
  readonly #ports: StoreReconcilerPorts;
  readonly #leading: Leading;
  readonly #settings: FailoverSettings;
  readonly #leases: LeaseClient;
  readonly #database: DatabaseReconciler;
  readonly #leader: LeaderWatch;
  readonly #notifier = new Notifier();
  readonly #onChange: () => void;
  readonly #rules: FailoverRules;
  #memory: PrimaryMemory | undefined;
  /** Start time of the last renewal that reached the database. */
  #inEffectSince: Instant | undefined;
  #place = "";
  #status: StoreStatus;

  /** `onChange` is called when the status changes. */
  constructor(
    fleet: Pick<ControlledFleet, "sites" | "witness">,
    store: PostgresqlStore,
    self: SiteName,
    ports: StoreReconcilerPorts,
    onChange: () => void = () => undefined,
    rules: FailoverRules = failoverRules,
  ) {
    this.store = store;
    this.#ports = ports;
    this.#leading = ports.leading ?? ALONE;
    this.#settings = failoverSettings(store, self);
    this.#onChange = onChange;
    this.#rules = rules;
    const voters = membersOf(fleet).map(({ name }) => name);
    const databaseTerm = (): number => this.#database.state?.term ?? 0;
    this.#leases = new LeaseClient({ store: store.name, voters, settings: this.#settings, rules, databaseTerm }, ports);
    this.#database = new DatabaseReconciler(fleet, store, self, ports);
    this.#leader = new LeaderWatch(this.#settings, this.#leases, this.#database, ports.clock);
    this.#status = this.#describe();
  }

  status(): StoreStatus {
    return this.#status;
  }

  /** The latest decided lease that this site knows. */
  get lease(): Lease | undefined {
    return this.#leases.view.lease;
  }

  /** State that operator requests are evaluated against. */
  get requestContext(): RequestContext {
    return {
      lease: this.#leases.view.lease,
      unchangedMs: this.#leases.view.unchangedForMs(this.#ports.clock.now()),
      database: this.#database.state,
      registerError: this.#leases.registerError,
    };
  }

  /** True if this site's database is primary and its lease is valid, so that clients may write to it. */
  get writable(): boolean {
    return this.#database.state?.role === "primary" && this.#leases.holds(this.#ports.clock.now());
  }

  /** True if this site holds the lease and its server is about to be promoted. It admits clients only when it has every confirmed write. */
  get isPromoting(): boolean {
    const { lease } = this;
    const { role, term } = this.#database.state ?? {};
    if (!lease || isSteppingDown(lease) || !this.#leases.holds(this.#ports.clock.now())) return false;
    return term === lease.term && (role === "fenced" || role === "starting");
  }

  /** True if this site's database may be writable under a lease that the site's other controller renewed. */
  get inheritsLease(): boolean {
    const { lease } = this;
    if (lease && !isServing(lease, this.#settings.self)) return false;
    const { state } = this.#database;
    return state === undefined ? this.#leases.heldSince === undefined : state.role === "primary";
  }

  get isIsolated(): boolean {
    return this.#leases.isIsolated;
  }

  /** The primary's site, if it is another one and renews its lease. It is alive, even if probes from here fail. */
  get remotePrimary(): SiteName | undefined {
    const { lease } = this.#leases.view;
    if (!lease || lease.phase !== "serving" || lease.primary === this.#settings.self) return undefined;
    // Ignore the extension for a primary without standbys, because users shouldn't wait that long.
    const ttlMs = lease.ttlMs ?? this.#settings.ttlMs;
    return this.#leases.view.unchangedForMs(this.#ports.clock.now()) < ttlMs ? lease.primary : undefined;
  }

  /** Runs the loop now, because something that it depends on has changed. */
  trigger(): void {
    this.#notifier.notify();
  }

  async run(signal: AbortSignal): Promise<void> {
    const { clock, log } = this.#ports;
    const { name } = this.store;
    const reconcileLoop = {
      name: `reconciling the store ${name}`,
      retryMs: RETRY_MS,
      notifier: this.#notifier,
      reconcile: (until: AbortSignal) => this.#reconcile(until),
    };
    const onLease = (lease: Lease) => {
      if (this.#leases.observe(lease)) this.#notifier.notify();
    };
    const voterWatch = following(
      `watching the register of ${name}`,
      (until, errors) => followOwnVoter(this.#ports.peers, this.#settings.self, name, onLease, until, errors),
      log,
    );
    await Promise.all([repeat(reconcileLoop, clock, log, signal), repeat(voterWatch, clock, log, signal)]);
  }

  /** Applies a transition that an operator requested. Returns the decided lease, or undefined if it is unknown whether the change was decided. */
  async change(transition: Transition, signal: AbortSignal): Promise<Lease | undefined> {
    const outcome = await this.#leases.change(transition, signal);
    this.#notifier.notify();
    return outcome.kind === "unknown" ? undefined : outcome.value;
  }

  async #reconcile(signal: AbortSignal): Promise<number> {
    const wasLeader = this.#leading.isLeader;
    try {
      if (this.#needsRead()) await this.#read(signal);
      const lease = this.#leases.view.lease;
      if (!this.#leading.isLeader) return await this.#reconcileAsFollower(lease, signal);
      if (!lease) {
        await this.#database.observe(signal);
        return this.#settings.renewMs;
      }
      return isServing(lease, this.#settings.self)
        ? await this.#reconcileAsPrimary(lease, signal)
        : await this.#reconcileAsStandby(lease, signal);
    } finally {
      if (wasLeader) this.#leader.recordOwnTurn();
      this.#updateStatus();
    }
  }

  /** False while this site renews its lease, or while its own voter shows that another site renews it. */
  #needsRead(): boolean {
    const { clock } = this.#ports;
    const { self, ttlMs, renewMs } = this.#settings;
    const { lease } = this.#leases.view;
    if (!lease || this.#leases.readAt === undefined) return true;
    if (isServing(lease, self) && this.#leading.isLeader) return false;
    const now = clock.now();
    const isStill =
      lease.phase === "electing" ||
      this.#leases.view.unchangedForMs(now) >= Math.min(ttlMs / 2, this.#leader.overdueMs(lease));
    // Renewals in this site's own voter don't show that the others are reachable again. Only a read clears the error.
    const hasError = isServing(lease, self) && this.#leases.registerError !== "";
    return (isStill || hasError) && elapsedMs(this.#leases.readAt, now) >= renewMs / 2;
  }

  async #read(signal: AbortSignal): Promise<void> {
    const now = this.#ports.clock.now();
    const reading = await this.#leases.read(now, signal);
    if (!this.#leading.isLeader) return;
    if (reading.kind === "undecided" && this.#leases.view.unchangedForMs(now) >= this.#settings.ttlMs)
      await this.#leases.decidePending(signal);
    if (reading.kind === "empty") await this.#initializeRegister(signal);
  }

  /**
   * Writes the first lease of a new store. Only the first site in the fleet file does this, only if all voters respond, and only if its database hasn't
   * been used before.
   */
  async #initializeRegister(signal: AbortSignal): Promise<void> {
    const { self, sites } = this.#settings;
    this.#leases.registerError = `${sites[0] ?? "no site"} hasn't initialized the store yet`;
    if (sites[0] !== self) return;
    const database = await this.#database.observe(signal);
    if (!database) return;
    if (database.term > 0) {
      this.#leases.registerError = `the register is empty, but the database of ${self} has been in term ${database.term}. See \`holdfast rebuild-register\``;
      return;
    }
    const { clock } = this.#ports;
    await this.#leases.create(firstLease(this.#settings, clock.wallTime().toISOString()), signal);
  }

  /** Runs while the site's other replica is the leader. Takes over if the leader fails. */
  async #reconcileAsFollower(lease: Lease | undefined, signal: AbortSignal): Promise<number> {
    const { clock } = this.#ports;
    this.#leases.heldSince = this.#inEffectSince = undefined;
    this.#memory = undefined;
    if (elapsedMs(this.#database.seenAt, clock.now()) >= STANDBY_POLL_MS) await this.#database.observe(signal);
    if (!lease) return this.#settings.renewMs;
    if (await this.#leader.hasMissedTerm(lease, signal))
      this.#leading.challenge(`the database of ${this.store.name} didn't get its role for term ${lease.term}`);
    const remainingMs = this.#leader.overdueMs(lease) - this.#leases.view.unchangedForMs(clock.now());
    if (remainingMs > 0) return Math.min(remainingMs, this.#settings.renewMs);
    // #needsRead has just caused a read of all voters, so the lease really wasn't renewed. It isn't just this site's own voter that is stale.
    if (this.#leader.couldTakeoverHelp(lease))
      this.#leading.challenge(`the lease of ${this.store.name} wasn't renewed in time`);
    return this.#settings.renewMs;
  }

  /** Runs while the register names this site as primary. */
  async #reconcileAsPrimary(lease: Lease, signal: AbortSignal): Promise<number> {
    const { clock } = this.#ports;
    const { renewMs, sites, self } = this.#settings;
    const now = clock.now();
    if (this.#leases.heldSince !== undefined && !this.#leases.holds(now)) {
      await this.#database.observe(signal);
      this.#memory &&= recordExpiry(this.#memory, this.#database.state);
    }
    const database = this.#database.state;
    const others = sites.filter((site) => site !== self);
    this.#memory = this.#rules.observePrimary(
      this.#memory ?? initialPrimaryMemory(others, now),
      lease,
      database,
      this.#settings,
      now,
    );
    const next = this.#rules.nextPrimaryTransition(
      this.#memory,
      lease,
      database,
      this.#settings,
      clock.wallTime().toISOString(),
      now,
    );
    const sinceMs = this.#leases.heldSince === undefined ? Infinity : elapsedMs(this.#leases.heldSince, now);
    const due = next !== undefined && (next.kind !== "renew" || sinceMs >= renewMs);
    const outcome = due ? await this.#leases.change(next, signal) : undefined;
    const current = outcome && outcome.kind !== "unknown" ? outcome.value : lease;
    await this.#applyRole(current, signal);
    if (!isServing(current, self)) return 0;
    if (outcome?.kind === "changed") this.#recordRenewal();
    // Avoid a tight loop if voters refuse immediately.
    if (outcome && outcome.kind !== "changed") return FAST_POLL_MS;
    // The lease is meant to expire, so no renewal is due.
    if (next === undefined) return renewMs;
    return outcome && next.kind !== "renew" ? 0 : this.#requeueAfterMs(current);
  }

  /** Measures how late renewals reach the database. The TTL of the lease adapts to it. */
  #recordRenewal(): void {
    const before = this.#inEffectSince;
    this.#inEffectSince = this.#leases.heldSince;
    if (before === undefined || this.#memory === undefined) return;
    const now = this.#ports.clock.now();
    this.#memory = recordRenewal(this.#memory, elapsedMs(before, now), this.#settings, now);
  }

  #requeueAfterMs(lease: Lease): number {
    const { clock } = this.#ports;
    const { renewMs } = this.#settings;
    const sinceMs = elapsedMs(this.#leases.heldSince ?? instant(-Infinity), clock.now());
    const untilRenewal = Math.max(0, Math.min(renewMs, renewMs - sinceMs));
    // During a switchover no site can write, so continue as soon as the database is fenced.
    const isUrgent = !this.#database.isAsDesired || lease.switchover !== undefined;
    const pace = isUrgent ? FAST_POLL_MS : hasJoining(lease) ? JOINING_POLL_MS : renewMs;
    return this.#leases.holds(clock.now()) ? Math.min(untilRenewal, pace) : Math.min(renewMs, pace);
  }

  /** Runs while another site is primary, or during an election. */
  async #reconcileAsStandby(lease: Lease, signal: AbortSignal): Promise<number> {
    const { clock } = this.#ports;
    const { renewMs } = this.#settings;
    this.#memory = this.#inEffectSince = undefined;
    await this.#applyRole(lease, signal);
    const now = clock.now();
    const watch = this.#leases.view.age;
    const at = clock.wallTime().toISOString();
    const next =
      watch && this.#rules.nextStandbyTransition(watch, lease, this.#database.state, this.#settings, at, now);
    if (next) {
      const { kind } = await this.#leases.change(next, signal);
      if (kind !== "unknown") return kind === "changed" ? 0 : FAST_POLL_MS;
    }
    if (lease.phase === "electing") return this.#database.isAsDesired ? renewMs / 2 : FAST_POLL_MS;
    const untilTakeoverMs = takeoverDelayMs(lease, this.#settings) - this.#leases.view.unchangedForMs(clock.now());
    return Math.max(1, Math.min(renewMs, untilTakeoverMs > 0 ? untilTakeoverMs : renewMs));
  }

  /** Sends the database the role that follows from the lease. */
  async #applyRole(lease: Lease, signal: AbortSignal): Promise<void> {
    const { clock } = this.#ports;
    const { self } = this.#settings;
    const serves = isServing(lease, self);
    const { heldUntil = instant(-Infinity) } = this.#leases;
    const until = this.#rules.writableUntil(this.#memory, heldUntil, this.#settings);
    const holds = serves && clock.now() < until;
    const role = this.#rules.desiredRole(lease, self);
    const paceMs = serves || lease.phase === "electing" ? 0 : STANDBY_POLL_MS;
    if (role.role !== "primary" || holds) {
      await this.#database.reconcile(role, holds ? until : undefined, paceMs, signal);
      return;
    }
    // The site's other controller may have renewed the lease, so don't fence. If it hasn't, the agent has fenced the server at the expiry.
    const state = await this.#database.observe(signal);
    // An agent that lost its volume has no role, and needs one before it looks for restored data.
    if (state !== undefined && state.term < lease.term)
      await this.#database.reconcile({ ...role, role: "fenced" }, undefined, paceMs, signal);
  }

  #updateStatus(): void {
    const before = this.#status;
    this.#status = this.#describe();
    const place = `${this.writable} ${this.isPromoting} ${this.isIsolated} ${this.remotePrimary}`;
    const moved = place !== this.#place;
    this.#place = place;
    const facts = ({ role, primary, term, durability, phase, syncStandbys }: StoreStatus) =>
      JSON.stringify([role, primary, term, durability, phase, syncStandbys]);
    if (moved || facts(before) !== facts(this.#status)) this.#onChange();
  }

  #describe(): StoreStatus {
    const { clock } = this.#ports;
    const { heldUntil } = this.#leases;
    const remainingMs = heldUntil === undefined ? undefined : Math.max(0, heldUntil - clock.now());
    return describeStatus({
      name: this.store.name,
      self: this.#settings.self,
      lease: this.#leases.view.lease,
      ttlMs: this.#settings.ttlMs,
      leaseMs: remainingMs && Math.round(remainingMs),
      registerError: this.#leases.registerError,
      database: this.#database,
    });
  }
}

function hasJoining({ joining }: Lease): boolean {
  return Object.keys(joining).length > 0;
}
