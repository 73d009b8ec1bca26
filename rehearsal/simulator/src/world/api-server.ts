import { ClusterError, clusterErrorCode } from "@holdfast/kubernetes";
import type { Cluster, ClusterErrorCode, ListQuery, Manifest, ObjectReference } from "@holdfast/kubernetes";
import { ApiError } from "@holdfast/pocket-cluster/store";
import type { Scheduler } from "../time/scheduler.ts";
import type { SeededRandom } from "../time/seeded-random.ts";
import type { ConfigMaps, MakeConfigMaps } from "./config-maps.ts";
import type { Machine } from "./machine.ts";
import type { Network } from "./network.ts";
import type { Answer, Process } from "./process.ts";

/** Same timeout as in the production adapter (kubernetes/src/client). */
const ANSWER_TIMEOUT_MS = 15_000;
const SILENCE_MS = 90_000;
const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 5_000;
const TCP_AGAIN_MS = 200;
const WORK_MS = 0.8;

/** API server of one voter, with its objects. */
export class ApiServer {
  readonly machine: Machine;
  readonly #make: () => ConfigMaps;
  readonly #watches = new Set<Watch>();
  #maps: ConfigMaps;
  /** True: the machine runs, but the API server refuses connections. */
  isDown = false;
  injectedErrors: { readonly share: number; readonly code: ClusterErrorCode } | undefined;
  /** Share of responses that are lost although the request was executed. */
  lostReplies = 0;
  /** Until this time other sites have no credentials, because the cluster was rebuilt. */
  unauthorizedUntilMs = 0;

  constructor(machine: Machine, make: MakeConfigMaps, random: SeededRandom) {
    this.machine = machine;
    this.#make = () => make({ now: () => machine.clock.wallMs, random: () => random.next() });
    this.#maps = this.#open();
  }

  get maps(): ConfigMaps {
    return this.#maps;
  }

  follow(watch: Watch): void {
    this.#watches.add(watch);
  }

  unfollow(watch: Watch): void {
    this.#watches.delete(watch);
  }

  /** Deletes all objects, as if the cluster was created again. */
  rebuild(): void {
    this.#maps = this.#open();
    this.hangUp(true);
  }

  restore(backup: unknown): void {
    this.#maps.restore(backup);
    this.hangUp(true);
  }

  /** Ends all watches. `withReset`: clients receive a connection reset, if the network allows it. */
  hangUp(withReset: boolean): void {
    for (const watch of this.#watches) watch.end(withReset);
    this.#watches.clear();
  }

  #open(): ConfigMaps {
    const maps = this.#make();
    maps.onChange = () => {
      for (const watch of this.#watches) watch.changed();
    };
    return maps;
  }
}

/** Connection between a program and an API server. */
export interface AccessPorts {
  readonly scheduler: Scheduler;
  readonly network: Network;
  readonly random: SeededRandom;
}

/** A program's client for the API server of a voter. Requests and responses may be lost or delayed. */
export class ClusterAccess implements Cluster {
  readonly #from: string;
  readonly #process: Process;
  readonly #server: ApiServer;
  readonly #ports: AccessPorts;

  constructor(from: string, process: Process, server: ApiServer, ports: AccessPorts) {
    this.#from = from;
    this.#process = process;
    this.#server = server;
    this.#ports = ports;
  }

  get(reference: ObjectReference, signal?: AbortSignal): Promise<Manifest | undefined> {
    return this.#ask(signal, (maps) => maps.get(reference));
  }
  list(query: ListQuery, signal?: AbortSignal): Promise<readonly Manifest[]> {
    return this.#ask(signal, (maps) => maps.list(query));
  }
  create(manifest: Manifest, signal?: AbortSignal): Promise<Manifest> {
    return this.#ask(signal, (maps) => maps.create(manifest));
  }
  replace(manifest: Manifest, signal?: AbortSignal): Promise<Manifest> {
    return this.#ask(signal, (maps) => maps.replace(manifest));
  }
  delete(reference: ObjectReference, signal?: AbortSignal): Promise<void> {
    return this.#ask(signal, (maps) => maps.delete(reference));
  }
  apply(): Promise<Manifest> {
    throw new Error("not modelled: the register is created and replaced, never applied");
  }

  async follow(
    query: ListQuery,
    onChange: (objects: readonly Manifest[]) => void,
    signal: AbortSignal,
    onError: (error: ClusterError) => void = () => undefined,
  ): Promise<void> {
    let pauseMs = FIRST_PAUSE_MS;
    while (!signal.aborted) {
      try {
        const ended = await this.#watch(query, onChange, signal);
        pauseMs = FIRST_PAUSE_MS;
        if (!isAborted(signal)) onError(ended);
      } catch (error) {
        if (isAborted(signal)) return;
        if (!(error instanceof ClusterError)) throw error;
        onError(error);
      }
      await this.#pause(pauseMs, signal);
      pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
    }
  }

  /** Lists objects, then watches them. Returns why the watch ended. */
  async #watch(
    query: ListQuery,
    onChange: (objects: readonly Manifest[]) => void,
    signal: AbortSignal,
  ): Promise<ClusterError> {
    const server = this.#server;
    let ended: (error: ClusterError) => void = () => undefined;
    const end = new Promise<ClusterError>((resolve) => (ended = resolve));
    const deliver = (act: () => void): void => {
      this.#process.gate.pass(() => {
        if (signal.aborted) return;
        this.#ports.scheduler.requestDrain();
        act();
      });
    };
    const watch = new Watch(server.machine.name, this.#from, this.#ports, {
      read: () => server.maps.list(query),
      notify: (objects) => deliver(() => onChange(objects)),
      end: () => deliver(() => ended(unreachable(server.machine.name))),
    });
    // Register the watch together with the list, so that no change in between is missed.
    const first = await this.#ask(signal, (maps) => {
      server.follow(watch);
      return maps.list(query);
    });
    const stop = (): void => {
      server.unfollow(watch);
      ended(unreachable(server.machine.name));
    };
    signal.addEventListener("abort", stop, { once: true });
    onChange(first);
    const error = await end;
    signal.removeEventListener("abort", stop);
    server.unfollow(watch);
    return error;
  }

  #pause(ms: number, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        signal.removeEventListener("abort", end);
        this.#ports.scheduler.requestDrain();
        resolve();
      };
      signal.addEventListener("abort", end, { once: true });
      this.#ports.scheduler.after(ms, () => this.#process.gate.pass(end));
    });
  }

  #ask<T>(signal: AbortSignal | undefined, act: (maps: ConfigMaps) => T): Promise<T> {
    const { name } = this.#server.machine;
    const error = () => new ClusterError("timeout", `the API server of ${name} did not respond in time`);
    return this.#process.ask<T>(signal, { ms: ANSWER_TIMEOUT_MS, error }, (answer) => {
      if (!this.#ports.network.send(this.#from, name, () => this.#arrive(answer, act))) answer.silence();
    });
  }

  #arrive<T>(answer: Answer<T>, act: (maps: ConfigMaps) => T): void {
    const { machine, isDown } = this.#server;
    if (!machine.isAlive) answer.silence();
    else if (isDown) this.#reply(answer, () => answer.fail(unreachable(machine.name)));
    else {
      if (machine.isFrozen) answer.silence();
      machine.system.pass(() => this.#executeRequest(answer, act));
    }
  }

  #executeRequest<T>(answer: Answer<T>, act: (maps: ConfigMaps) => T): void {
    const { machine, injectedErrors, maps, lostReplies, unauthorizedUntilMs } = this.#server;
    const { random, scheduler } = this.#ports;
    if (this.#from !== machine.name && unauthorizedUntilMs > scheduler.nowMs) {
      this.#reply(answer, () => answer.fail(new ClusterError("refused", `no login for ${machine.name} yet`)));
      return;
    }
    if (injectedErrors && random.chance(injectedErrors.share)) {
      // In half of the errors the request is executed first, because a failing API server may have written already.
      if (random.chance(0.5)) attempt(() => act(maps));
      const message = `the API server of ${machine.name} returned an error`;
      this.#reply(answer, () => answer.fail(new ClusterError(injectedErrors.code, message)));
      return;
    }
    const outcome = attempt(() => act(maps));
    if (lostReplies > 0 && random.chance(lostReplies)) answer.silence();
    else if (outcome.ok) this.#reply(answer, () => answer.give(outcome.value));
    else this.#reply(answer, () => answer.fail(outcome.error));
  }

  #reply<T>(answer: Answer<T>, give: () => void): void {
    const { network, scheduler, random } = this.#ports;
    const delayMs = network.delayMs(this.#server.machine.name, this.#from);
    if (delayMs === undefined) answer.silence();
    else scheduler.after(delayMs + random.delay(WORK_MS), give);
  }
}

interface Follower {
  readonly read: () => readonly Manifest[];
  readonly notify: (objects: readonly Manifest[]) => void;
  readonly end: () => void;
}

/** A watch. It has at most one message in transit, which contains the state when it was sent. */
class Watch {
  readonly #server: string;
  readonly #follower: string;
  readonly #ports: AccessPorts;
  readonly #to: Follower;
  #sending = false;
  #changed = false;
  #ended = false;

  constructor(server: string, follower: string, ports: AccessPorts, to: Follower) {
    this.#server = server;
    this.#follower = follower;
    this.#ports = ports;
    this.#to = to;
  }

  changed(): void {
    this.#changed = true;
    if (!this.#sending) this.#send();
  }

  /** Ends the watch. Without a reset, the client notices only after a timeout. */
  end(withReset: boolean): void {
    this.#ended = true;
    const { network, scheduler } = this.#ports;
    if (!withReset || !network.send(this.#server, this.#follower, this.#to.end))
      scheduler.after(SILENCE_MS, this.#to.end);
  }

  #send(): void {
    if (this.#ended) return;
    this.#sending = true;
    const delayMs = this.#ports.network.delayMs(this.#server, this.#follower);
    if (delayMs === undefined) {
      this.#ports.scheduler.after(TCP_AGAIN_MS, () => this.#send());
      return;
    }
    this.#changed = false;
    const objects = this.#to.read();
    this.#ports.scheduler.after(delayMs, () => {
      this.#sending = false;
      this.#to.notify(objects);
      if (this.#changed) this.#send();
    });
  }
}

type Outcome<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: ClusterError };

function attempt<T>(act: () => T): Outcome<T> {
  try {
    return { ok: true, value: act() };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const code = clusterErrorCode(error.code, error.message);
    return { ok: false, error: new ClusterError(code, error.message, { cause: error }) };
  }
}

function unreachable(name: string): ClusterError {
  return new ClusterError("unreachable", `the API server of ${name} cannot be reached`);
}

function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
