import { findLeaseProblem, withCurrentTtl } from "@holdfast/failover/lease";
import type { FailoverRules, FailoverSettings, Lease, Transition } from "@holdfast/failover/lease";
import { counterLimit } from "@holdfast/failover/quorum";
import type { SiteName } from "@holdfast/fleet";
import { elapsedMs, instant } from "@holdfast/fleet/base";
import type { Clock, Instant, Random } from "@holdfast/fleet/base";
import type { PeerClusters } from "@holdfast/kubernetes";
import type { Log } from "../../ports/index.ts";
import { StoreRegister } from "../register/store-register.ts";
import type { ChangeOutcome } from "../register/store-register.ts";
import { LeaseView } from "./lease-view.ts";

export interface LeaseClientPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly peers: PeerClusters;
  readonly log: Log;
}

interface Options {
  readonly store: string;
  readonly voters: readonly SiteName[];
  readonly settings: FailoverSettings;
  readonly rules: FailoverRules;
  /** The highest term that this site's database has seen. */
  readonly databaseTerm: () => number;
}

/** Reads and changes a store's lease in the register, and tracks until when this site holds it. */
export class LeaseClient {
  readonly view = new LeaseView();
  readonly #options: Options;
  readonly #ports: LeaseClientPorts;
  readonly #register: StoreRegister<Lease>;
  /** When the last successful renewal of this site's lease started. The lease is valid for `#holdMs` from then. */
  heldSince: Instant | undefined;
  /** How long this site may use its lease. */
  #holdMs = 0;
  /** Random ID of this controller process. */
  readonly #nonce: string;
  #proposals = 0;
  /** When this client, while changing the lease, last found a value written by another process. */
  #otherWriterAt = instant(-Infinity);
  readAt: Instant | undefined;
  /** When a majority of the voters was last known to be reachable, from this site or from the primary's. */
  #majoritySeenAt: Instant;
  /** Why the register couldn't be read or changed; empty if it could. */
  registerError = "the register has not been read yet";

  constructor(options: Options, ports: LeaseClientPorts) {
    const { store, voters, settings } = options;
    this.#options = options;
    this.#ports = ports;
    this.#nonce = Math.floor(ports.random.next() * 2 ** 40).toString(36);
    const proposer = `${settings.self}/${this.#nonce}`;
    const findProblem = (lease: Lease) => this.#findProblem(lease);
    const timeoutMs = settings.ttlMs / 4;
    // Extend the request timeout along with the lease, or a busy machine gains nothing. Each canceled request costs a new TLS handshake.
    const extendedTimeoutMs = () => (this.view.lease?.ttlMs ?? 0) / 4;
    this.#register = new StoreRegister({ proposer, voters, store, timeoutMs, extendedTimeoutMs, findProblem }, ports);
    this.#majoritySeenAt = ports.clock.now();
  }

  get heldUntil(): Instant | undefined {
    const { lease } = this.view;
    if (this.heldSince === undefined || lease === undefined) return undefined;
    // A change whose response was lost may have shortened the lease. The database must not get that revision with the old expiry.
    return instant(this.heldSince + Math.min(this.#holdMs, withCurrentTtl(this.#options.settings, lease).holdMs));
  }

  holds(now: Instant): boolean {
    return now < (this.heldUntil ?? -Infinity);
  }

  /**
   * True if no majority of the voters has been reachable for the duration of a lease. Other sites may have elected a new primary since, so users should
   * be sent there.
   */
  get isIsolated(): boolean {
    const { clock } = this.#ports;
    return (
      this.view.lease !== undefined &&
      this.registerError !== "" &&
      elapsedMs(this.#majoritySeenAt, clock.now()) >= this.#options.settings.ttlMs
    );
  }

  /** Records a lease that this site's own voter has accepted. Returns true if all voters must be read now. */
  observe(lease: Lease): boolean {
    if (this.#findProblem(lease) !== undefined) return false;
    const now = this.#ports.clock.now();
    const known = this.view.observed(lease, now);
    // If this site wrote the lease to its own voter, that doesn't show that other voters are reachable.
    if (lease.primary !== this.#options.settings.self) {
      this.#majoritySeenAt = now;
      // Another site renews its lease, so a majority is reachable. Clear the error of an earlier read here, because this site won't read again.
      if (this.view.unchangedForMs(now) === 0) this.registerError = "";
    } else if (this.heldSince === undefined && this.view.unchangedForMs(now) === 0) {
      // This site's other replica wrote a new value, so a majority has accepted the previous one.
      this.#majoritySeenAt = now;
    }
    if (known === "read") this.readAt = undefined;
    return known === "read";
  }

  async read(now: Instant, signal: AbortSignal) {
    this.readAt = now;
    const reading = await this.#register.read(signal);
    this.view.read(reading, this.#ports.clock.now());
    if (reading.kind !== "unknown") this.#recordMajority(now);
    if (reading.kind === "unknown") this.registerError = reading.reason;
    return reading;
  }

  /** Decides a pending value whose proposer has failed. Until a value is decided, nothing may be based on it. */
  async decidePending(signal: AbortSignal): Promise<void> {
    this.#applyOutcome(await this.#register.change(() => undefined, signal));
  }

  /** Writes the first lease, unless there is one. */
  async create(first: Lease, signal: AbortSignal): Promise<void> {
    this.#applyOutcome(await this.#register.change((current) => (current ? undefined : first), signal));
  }

  async change(transition: Transition, signal: AbortSignal): Promise<ChangeOutcome<Lease>> {
    // A successor doesn't wait for a lease that was given up. So stop using it now, because the response may be lost.
    if (transition.kind === "abdicate") this.#holdMs = 0;
    const outcome = await this.#register.change((current) => {
      const next =
        current &&
        this.#options.rules.applyTransition(
          current,
          this.#allowForOtherWriter(current, transition),
          this.#options.settings,
        );
      return next && { ...next, stamp: `${this.#nonce}.${(this.#proposals += 1)}` };
    }, signal);
    this.#applyOutcome(outcome);
    if (outcome.kind === "changed") this.#logTransition(transition, outcome.value);
    return outcome;
  }

  /** If the site's other controller renews the lease, too, it may give the database a later expiry than this one does. */
  #allowForOtherWriter(current: Lease, transition: Transition): Transition {
    const now = this.#ports.clock.now();
    if (!current.stamp?.startsWith(`${this.#nonce}.`)) this.#otherWriterAt = now;
    if (transition.kind !== "abdicate") return transition;
    const { ttlMs } = withCurrentTtl(this.#options.settings, current);
    return elapsedMs(this.#otherWriterAt, now) < ttlMs ? { ...transition, awaitsExpiry: true } : transition;
  }

  #applyOutcome(outcome: ChangeOutcome<Lease>): void {
    if (outcome.kind === "unknown") {
      this.registerError = outcome.reason;
      return;
    }
    const { kind, value, began } = outcome;
    this.#recordMajority(began);
    this.view.decided(value, this.#ports.clock.now());
    // Only a change renews the lease. If the change was declined, the lease looks unchanged to other sites, and they may take over.
    if (kind === "changed" && isServing(value, this.#options.settings.self)) {
      this.heldSince = began;
      this.#holdMs = withCurrentTtl(this.#options.settings, value).holdMs;
    }
  }

  #recordMajority(at: Instant): void {
    this.registerError = "";
    this.#majoritySeenAt = at;
  }

  #findProblem(lease: Lease): string | undefined {
    const knownTerm = Math.max(this.view.lease?.term ?? 0, this.#options.databaseTerm());
    return findLeaseProblem(lease, knownTerm, counterLimit(this.#ports.clock.wallTime()));
  }

  #logTransition(transition: Transition, { term, revision, phase, primary, syncStandbys }: Lease): void {
    if (transition.kind === "renew") return;
    const fields = { store: this.#options.store, term, revision, phase, primary, inSync: syncStandbys.join(" ") };
    const reason = "reason" in transition ? transition.reason : undefined;
    const isWarning = ["elect", "abdicate", "drop", "force"].includes(transition.kind);
    this.#ports.log[isWarning ? "warn" : "info"](`the lease changed: ${transition.kind}`, { ...fields, reason });
  }
}

export function isServing(lease: Lease, self: SiteName): boolean {
  return lease.phase === "serving" && lease.primary === self;
}
