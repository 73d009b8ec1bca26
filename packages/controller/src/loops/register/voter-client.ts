import { hasRolledBack, vote } from "@holdfast/failover/quorum";
import type { AcceptorState, VoteResponse, HighWaterMark, VoteRequest } from "@holdfast/failover/quorum";
import type { SiteName } from "@holdfast/fleet";
import { unlessAborted } from "@holdfast/fleet/base";
import { ClusterError } from "@holdfast/kubernetes";
import type { Cluster, KubernetesObject, PeerClusters } from "@holdfast/kubernetes";
import { idOf, newRegisterObject, registerReference, stateOf, withState } from "./register-object.ts";

/** Number of attempts if the object changes between our read and our write. */
const ATTEMPTS = 4;
const NO_MARK: HighWaterMark = { promised: 0, accepted: 0 };

/**
 * One voter of a store's register. The API server of the voter's cluster only stores the state; this client applies the requests to it. Each step is
 * atomic because of the resource version: a write based on an outdated read fails with a conflict.
 */
export class VoterClient<T> {
  readonly name: SiteName;
  readonly #store: string;
  readonly #peers: PeerClusters;
  /** The object after our last request. It is safe to reuse, because a write fails with a conflict if the object has changed. */
  #known: KubernetesObject | undefined;
  #highWaterMark: { readonly id: string; readonly floor: HighWaterMark } | undefined;
  readonly #findProblem: (state: AcceptorState<T>) => string | undefined;
  #last: Promise<unknown> = Promise.resolve();

  /** `findProblem` validates the voter's state. A voter with an invalid one doesn't vote until an operator deletes its object. */
  constructor(
    name: SiteName,
    store: string,
    peers: PeerClusters,
    findProblem: (state: AcceptorState<T>) => string | undefined = () => undefined,
  ) {
    this.#findProblem = findProblem;
    this.name = name;
    this.#store = store;
    this.#peers = peers;
  }

  /** Sends a request after the previous one has finished. If it rejects, the voter may still have applied the request. */
  ask(request: VoteRequest<T>, signal: AbortSignal): Promise<VoteResponse<T>> {
    const turn = this.#last.then(() => {
      signal.throwIfAborted();
      return this.#ask(request, signal);
    });
    this.#last = turn.catch(() => undefined);
    return turn;
  }

  /** Raises the ballot number that this voter is known to have accepted. If its state shows a lower one later, it was rolled back. */
  raiseMark(id: string, accepted: number): void {
    if (this.#highWaterMark?.id !== id) return;
    const { promised, accepted: before } = this.#highWaterMark.floor;
    this.#highWaterMark = { id, floor: { promised, accepted: Math.max(before, accepted) } };
  }

  async #ask(request: VoteRequest<T>, signal: AbortSignal): Promise<VoteResponse<T>> {
    const cluster = await this.#peers.connect(this.name, signal);
    // A read must return the current state.
    if (request.kind === "read") this.#known = undefined;
    for (let attempt = 1; ; attempt++) {
      const fresh = this.#known === undefined;
      const object = this.#known ?? (await this.#getOrCreate(cluster, signal));
      this.#known = undefined;
      const state = stateOf<T>(object);
      const problem = this.#findProblem(state);
      if (problem !== undefined)
        throw new Error(
          `the register at ${this.name} was tampered with: ${problem}. Delete it, and the other voters restore it`,
        );
      const id = idOf(object);
      const { granted, state: next } = vote(state, request);
      if (next !== state) {
        try {
          this.#known = await cluster.replace(withState(object, next), signal);
        } catch (error) {
          if (attempt < ATTEMPTS && isOutdated(error)) continue;
          throw error;
        }
        this.#remember(id, next);
        return { id, granted, state: next };
      }
      // The refusal was based on a cached object. Check the current one.
      if (!granted && !fresh) continue;
      this.#known = object;
      this.#remember(id, state);
      return { id, granted, state };
    }
  }

  /** Returns the current object. Creates a new one if there is none, or if its state was rolled back. */
  async #getOrCreate(cluster: Cluster, signal: AbortSignal): Promise<KubernetesObject> {
    const reference = registerReference(this.#store);
    const object = await cluster.get(reference, signal);
    if (object && !this.#hasRolledBack(object)) return object;
    // The voter was restored from a backup and has lost newer promises. Start with an empty object: its vote doesn't count until a majority of
    // the other voters readmits it.
    if (object) await cluster.delete(reference, signal);
    signal.throwIfAborted();
    try {
      // Don't cancel this request: Kubernetes counts a canceled creation against the namespace's quota for minutes, so retries would use it up.
      return await unlessAborted(cluster.create(newRegisterObject(this.#store)), signal);
    } catch (error) {
      const made = error instanceof ClusterError && error.code === "conflict" && (await cluster.get(reference, signal));
      if (made) return made;
      throw error;
    }
  }

  #hasRolledBack(object: KubernetesObject): boolean {
    return this.#highWaterMark?.id === idOf(object) && hasRolledBack(stateOf<T>(object), this.#highWaterMark.floor);
  }

  #remember(id: string, { promised, accepted }: AcceptorState<T>): void {
    const { floor } = this.#highWaterMark?.id === id ? this.#highWaterMark : { floor: NO_MARK };
    this.#highWaterMark = {
      id,
      floor: {
        promised: Math.max(floor.promised, promised.n),
        accepted: Math.max(floor.accepted, accepted?.ballot.n ?? 0),
      },
    };
  }
}

/** True if another writer has changed or deleted the voter's object. */
export function isOutdated(error: unknown): boolean {
  return error instanceof ClusterError && (error.code === "conflict" || error.code === "not-found");
}
