import { progressAfterRemoval, evaluateRequest, failoverSettings, requestProgress } from "@holdfast/failover/lease";
import type { FailoverSettings, Lease, RequestResult, RequestContext, Transition } from "@holdfast/failover/lease";
import type { Objectives, PostgresqlStore, SiteName } from "@holdfast/fleet";
import { elapsedMs } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";
import { parseStoreRequest, REQUEST_LABEL, requestConfigMap, requestKeys } from "@holdfast/fleet/stored-formats";
import type { StoreAnswer, StoreRequest } from "@holdfast/fleet/stored-formats";
import { ClusterError } from "@holdfast/kubernetes";
import type { Cluster, KubernetesObject } from "@holdfast/kubernetes";
import type { Log } from "../../ports/index.ts";
import type { ErrorLog } from "../error-log.ts";

/** The store that operator requests apply to. */
export interface ChangeableStore {
  readonly requestContext: RequestContext;
  /** Returns the decided lease after the change, or undefined if it is unknown. */
  change(transition: Transition, signal: AbortSignal): Promise<Lease | undefined>;
}

interface OpenRequest {
  readonly object: KubernetesObject;
  readonly request: StoreRequest;
  readonly answer?: StoreAnswer;
}

interface Attempt {
  readonly id: string;
  readonly since: Instant;
  transition: Transition;
  /** True once the lease mentions the request. */
  isInLease: boolean;
}

/** Without a request there is nothing to do. A new one triggers the loop. */
const IDLE_MS = 60_000;
/** Poll interval while a request is in progress. */
const POLL_MS = 100;
/** If the register can't be changed for this long, the request fails. */
const GIVE_UP_MS = 10_000;

/**
 * Handles operator requests to this site, one at a time. It first marks the request as accepted, with the object's resource version as precondition, and then
 * changes the register. After a crash in between, the request is reported as failed. It is never carried out twice.
 */
export class RequestReconciler {
  readonly #store: PostgresqlStore;
  readonly #settings: FailoverSettings;
  readonly #objectives: Objectives;
  readonly #target: ChangeableStore;
  readonly #ports: { readonly clock: Clock; readonly cluster: Cluster; readonly log: Log };
  #objects: readonly KubernetesObject[] = [];
  /** The request that this controller process has accepted. */
  #attempt: Attempt | undefined;
  #waiting: { readonly id: string; readonly since: Instant } | undefined;

  constructor(
    objectives: Objectives,
    store: PostgresqlStore,
    self: SiteName,
    target: ChangeableStore,
    ports: { readonly clock: Clock; readonly cluster: Cluster; readonly log: Log },
  ) {
    this.#objectives = objectives;
    this.#store = store;
    this.#settings = failoverSettings(store, self);
    this.#target = target;
    this.#ports = ports;
  }

  /** Watches requests until the signal aborts. Calls `onChange` when they change. */
  follow(onChange: () => void, signal: AbortSignal, errors: ErrorLog): Promise<void> {
    const { namespace } = requestConfigMap(this.#store.name);
    const labelSelector = `${REQUEST_LABEL}=${this.#store.name}`;
    return this.#ports.cluster.follow(
      { apiVersion: "v1", kind: "ConfigMap", namespace, labelSelector },
      (objects) => {
        errors.resolve();
        this.#objects = objects;
        onChange();
      },
      signal,
      (error) => errors.report(error),
    );
  }

  async reconcile(signal: AbortSignal): Promise<number> {
    const open = this.#newest();
    if (!open) return IDLE_MS;
    return open.answer?.state === "accepted" ? this.#continue(open, signal) : this.#begin(open, signal);
  }

  async #begin(open: OpenRequest, signal: AbortSignal): Promise<number> {
    const { request } = open;
    const step = this.#evaluate(request);
    if (step.kind === "wait") {
      const { message } = step;
      if (message !== undefined && !open.answer) await this.#answer(open, { state: "waiting", message }, signal);
      return POLL_MS;
    }
    if (step.kind !== "try") return this.#end(open, step, signal);
    if (!(await this.#answer(open, { ...step, state: "accepted" }, signal))) return POLL_MS;
    const { id } = request;
    this.#attempt = { id, since: this.#ports.clock.now(), transition: step.transition, isInLease: false };
    return 0;
  }

  /** Continues a request that was accepted, by this controller process or an earlier one. */
  async #continue(open: OpenRequest, signal: AbortSignal): Promise<number> {
    const { request } = open;
    const attempt = this.#attempt?.id === request.id ? this.#attempt : undefined;
    const { lease } = this.#target.requestContext;
    const known = lease && requestProgress(request, lease);
    if (known) {
      if (attempt) attempt.isInLease = true;
      return known.kind === "wait" ? POLL_MS : this.#end(open, known, signal);
    }
    if (!lease) return POLL_MS;
    if (!attempt) {
      // The previous leader's change may not have reached this replica yet.
      if (this.#waitedMs(request) < 2 * this.#settings.ttlMs) return POLL_MS;
      const message =
        "the controller restarted before the result was known. Check `holdfast status`, and try again if needed";
      return this.#end(open, { kind: "failed", message }, signal);
    }
    if (!attempt.isInLease) return this.#try(open, attempt, signal);
    const after = progressAfterRemoval(request, lease);
    return after.kind === "failed" ? this.#end(open, after, signal) : POLL_MS;
  }

  async #try(open: OpenRequest, attempt: Attempt, signal: AbortSignal): Promise<number> {
    const { request } = open;
    const lease = await this.#target.change(attempt.transition, signal);
    if (lease) {
      attempt.isInLease = requestProgress(request, lease) !== undefined;
      if (attempt.isInLease) return 0;
      // The lease changed after the request was evaluated. Evaluate it again.
      const again = this.#evaluate(request);
      if (again.kind === "try") attempt.transition = again.transition;
      else if (again.kind !== "wait") return this.#end(open, again, signal);
    }
    if (elapsedMs(attempt.since, this.#ports.clock.now()) < GIVE_UP_MS) return POLL_MS;
    const reason = this.#target.requestContext.registerError || "too many concurrent changes";
    const message = `the register could not be changed (${reason}); check \`holdfast status\` before you retry`;
    return this.#end(open, { kind: "failed", message }, signal);
  }

  #evaluate(request: StoreRequest): ReturnType<typeof evaluateRequest> {
    const context = { ...this.#target.requestContext, waitedMs: this.#waitedMs(request) };
    return evaluateRequest(request, context, this.#settings, this.#objectives, this.#ports.clock.wallTime());
  }

  /** Returns the time since this process first handled the request. */
  #waitedMs({ id }: StoreRequest): number {
    const now = this.#ports.clock.now();
    if (this.#waiting?.id !== id) this.#waiting = { id, since: now };
    return elapsedMs(this.#waiting.since, now);
  }

  async #end(open: OpenRequest, { kind: state, message, loss }: RequestResult, signal: AbortSignal): Promise<number> {
    const written = await this.#answer(open, { state, message, ...(loss && { loss }) }, signal);
    return written ? 0 : POLL_MS;
  }

  /** Writes the answer. Returns false if the request object was changed or deleted in the meantime. */
  async #answer(
    { object, request, answer: before }: OpenRequest,
    { state, message, loss = before?.loss }: Pick<StoreAnswer, "state" | "message" | "loss">,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { clock, cluster, log } = this.#ports;
    const { id, kind, to, reason } = request;
    const at = clock.wallTime().toISOString();
    const answer: StoreAnswer = { id, state, message, at, ...(loss && { loss }) };
    const data = { ...(object["data"] as object), [requestKeys.answer]: JSON.stringify(answer) };
    try {
      const written = await cluster.replace({ ...object, data }, signal);
      const isThis = ({ metadata }: KubernetesObject) => metadata.name === written.metadata.name;
      this.#objects = this.#objects.map((each) => (isThis(each) ? written : each));
    } catch (error) {
      if (error instanceof ClusterError && (error.code === "conflict" || error.code === "not-found")) return false;
      throw error;
    }
    const isWarning = kind === "failover" || state === "failed";
    const fields = { store: this.#store.name, request: id, to, asked: reason };
    log[isWarning ? "warn" : "info"](`a request for a ${kind} is ${state}: ${message}`, fields);
    return true;
  }

  /** Returns the newest request without a final answer. Objects without a valid request are ignored. */
  #newest(): OpenRequest | undefined {
    const open = this.#objects.flatMap((object): readonly OpenRequest[] => {
      const parsed = parseStoreRequest(object["data"] as Readonly<Record<string, string>> | undefined);
      if (!parsed.ok) return [];
      const { answer } = parsed.value;
      const isOpen = answer === undefined || answer.state === "accepted" || answer.state === "waiting";
      return isOpen ? [{ object, ...parsed.value }] : [];
    });
    return open.reduce<OpenRequest | undefined>(
      (newest, each) => (newest && newest.request.at >= each.request.at ? newest : each),
      undefined,
    );
  }
}
