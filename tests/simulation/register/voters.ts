import { emptyAcceptor } from "@holdfast/failover/quorum";
import type { AcceptorState } from "@holdfast/failover/quorum";
import type { SiteName } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";
import { ClusterError } from "@holdfast/kubernetes";
import type { Cluster, KubernetesObject, PeerClusters } from "@holdfast/kubernetes";
import { SimulatedCluster, VirtualClock } from "@holdfast/simulator";
import {
  registerReference,
  stateOf,
  withState,
} from "../../../packages/controller/src/loops/register/register-object.ts";
import { StoreRegister } from "../../../packages/controller/src/loops/register/store-register.ts";

/** Value of the register: the list of changes that led to it, so that lost changes can be detected. */
export interface Note {
  readonly text: string;
}

export const STORE = "ratings-db";
export const TIMEOUT_MS = 250;
const DURING_MS_MAX = 20_000;
export const SEATTLE = "seattle" as SiteName;
export const PORTLAND = "portland" as SiteName;
export const BOISE = "boise" as SiteName;
export const THREE = [SEATTLE, PORTLAND, BOISE];

/** `dead`: refuses connections. `hanging`: never responds. `mute`: executes requests, but the response is lost. */
export type Condition = "well" | "dead" | "hanging" | "mute";

type Request = "get" | "create" | "replace" | "delete";

/** API servers of the voters, with a network that can fail. Records all requests. */
export class Voters implements PeerClusters {
  readonly clock = new VirtualClock();
  /** All requests, oldest first, for example "seattle get". */
  readonly requests: string[] = [];
  readonly #clusters = new Map<string, SimulatedCluster>();
  readonly #conditions = new Map<string, Condition>();
  /** Called once before the next request of that kind reaches its voter. */
  readonly #before = new Map<string, () => unknown>();
  #seed = 1;

  connect(voter: SiteName): Promise<Cluster> {
    const at = this.#cluster(voter);
    const ask = <T>(kind: Request, signal: AbortSignal | undefined, act: () => Promise<T>) =>
      this.#ask(`${voter} ${kind}`, this.#conditions.get(voter) ?? "well", signal, act);
    return Promise.resolve({
      get: (reference, signal) => ask("get", signal, () => at.get(reference, signal)),
      create: (manifest, signal) => ask("create", signal, () => at.create(manifest, signal)),
      replace: (manifest, signal) => ask("replace", signal, () => at.replace(manifest, signal)),
      delete: (reference, signal) => ask("delete", signal, () => at.delete(reference, signal)),
      follow: (query, onChange, signal, onError) => at.follow(query, onChange, signal, onError),
      apply: (manifest, signal) => at.apply(manifest, signal),
      list: (query, signal) => at.list(query, signal),
    } satisfies Cluster);
  }

  set(voter: SiteName, condition: Condition): void {
    this.#conditions.set(voter, condition);
  }

  /** Simulates a concurrent change: `act` runs just before the request reaches the voter. */
  before(voter: SiteName, kind: Request, act: () => unknown): void {
    this.#before.set(`${voter} ${kind}`, act);
  }

  register(proposer: string, voters = THREE): StoreRegister<Note> {
    const random = { next: () => 0.5 };
    return new StoreRegister(
      { proposer, voters, store: STORE, timeoutMs: TIMEOUT_MS },
      { clock: this.clock, random, peers: this },
    );
  }

  object(voter: SiteName): Promise<KubernetesObject | undefined> {
    return this.#cluster(voter).get(registerReference(STORE));
  }

  async state(voter: SiteName): Promise<AcceptorState<Note>> {
    const object = await this.object(voter);
    return object ? stateOf(object) : emptyAcceptor;
  }

  /** Overwrites the state of an object, like an operator or a restored backup. The object keeps its UID. */
  async restore(voter: SiteName, state: AcceptorState<unknown> | string): Promise<void> {
    const object = await this.object(voter);
    assert(object !== undefined, `${voter} holds something`);
    const restored =
      typeof state === "string" ? { ...object, data: { "register.json": state } } : withState(object, state);
    await this.#cluster(voter).replace(restored);
  }

  async lose(voter: SiteName): Promise<void> {
    await this.#cluster(voter).delete(registerReference(STORE));
  }

  /** Advances the clock until the action has finished. Returns its result and duration. */
  async during<T>(act: Promise<T>): Promise<{ readonly outcome: T; readonly tookMs: number }> {
    const began = this.clock.now();
    const progress = { isOver: false };
    const done = act.finally(() => (progress.isOver = true));
    done.catch(() => undefined);
    await this.clock.advance(0);
    for (let ms = 0; ms < DURING_MS_MAX && !progress.isOver; ms += 5) await this.clock.advance(5);
    return { outcome: await done, tookMs: this.clock.now() - began };
  }

  #cluster(voter: SiteName): SimulatedCluster {
    const known = this.#clusters.get(voter);
    if (known) return known;
    const random = () => (this.#seed = (this.#seed * 16_807) % 2_147_483_647) / 2_147_483_647;
    const made = new SimulatedCluster({ now: () => this.clock.now(), random });
    const type = made.store.findKind("v1", "Namespace");
    assert(type !== undefined, "every server knows namespaces");
    made.store.create(type, undefined, {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: "holdfast-registers" },
    });
    this.#clusters.set(voter, made);
    return made;
  }

  async #ask<T>(
    name: string,
    condition: Condition,
    signal: AbortSignal | undefined,
    act: () => Promise<T>,
  ): Promise<T> {
    this.requests.push(name);
    if (condition === "dead") throw new ClusterError("unreachable", "connection refused");
    if (condition === "hanging")
      return new Promise((_, reject) => {
        signal?.addEventListener("abort", () => reject(signal.reason as Error), { once: true });
      });
    const before = this.#before.get(name);
    this.#before.delete(name);
    await before?.();
    signal?.throwIfAborted();
    const answer = await act();
    if (condition === "mute") throw new ClusterError("timeout", "no answer");
    return answer;
  }
}
