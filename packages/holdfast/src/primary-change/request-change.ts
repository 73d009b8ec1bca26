import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { PostgresqlStore } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import {
  newestReport,
  parseStoreRequest,
  REQUEST_LABEL,
  requestConfigMap,
  requestKeys,
} from "@holdfast/fleet/stored-formats";
import type { StoreAnswer, StoreReport, StoreRequest } from "@holdfast/fleet/stored-formats";
import { ClusterError } from "@holdfast/kubernetes";
import type { KubernetesObject } from "@holdfast/kubernetes";
import {
  readSiteStatus,
  readSiteStatuses,
  lostSite,
  noSiteRespondsError,
  withCluster,
} from "../fleet/read-site-statuses.ts";
import type { LostSite, SiteAnswer } from "../fleet/read-site-statuses.ts";
import type { FleetPlaces, Place } from "../fleet/site-clusters.ts";

export interface ChangeRequest extends Pick<
  StoreRequest,
  "kind" | "to" | "reason" | "acceptDataLoss" | "beyondRpo" | "force"
> {
  readonly store: string;
  readonly timeoutMs: number;
}

/** Output of `--format json`. */
export interface ChangeReport {
  readonly store: string;
  readonly kind: StoreRequest["kind"] | "rebuild-register";
  readonly to: string;
  readonly request: string;
  /** Site whose controller accepted the request. */
  readonly asked: string;
  readonly state: "done" | "refused" | "failed";
  readonly message: string;
  readonly loss?: StoreAnswer["loss"];
  /** Time from acceptance until the new primary accepted writes: an upper bound on the write outage. */
  readonly tookMs?: number;
}

const POLL_MS = 100;
/** Time to wait for the promotion, which starts after the change is recorded in the register. */
const PROMOTION_MS = 10_000;

/** Sends a request to a site that responds, and follows it until it ends. `logProgress` prints a progress line. */
export async function requestChange(
  { fleet, places }: FleetPlaces,
  requested: ChangeRequest,
  logProgress: (line: string) => void,
): Promise<ChangeReport> {
  const { kind, to, reason, acceptDataLoss, beyondRpo, force, timeoutMs } = requested;
  const store = storeAt(fleet.stores, requested.store, to);
  const request: StoreRequest = {
    id: randomUUID(),
    kind,
    to,
    reason,
    ...(acceptDataLoss && { acceptDataLoss }),
    ...(beyondRpo && { beyondRpo }),
    ...(force && { force }),
    at: new Date().toISOString(),
  };
  const deadline = performance.now() + timeoutMs;
  const members = places.filter(({ name }) => store.sites.includes(name));
  const asked = await put(request, store.name, members);
  logProgress(`sent to ${asked.name}: ${kind} of ${store.name} to ${to}`);
  const common = { store: store.name, kind, to, request: request.id, asked: asked.name };
  const run: Run = { request, store: store.name, asked, members, deadline, logProgress };
  const { acceptedAt, ...end } = await follow(run);
  if (end.state !== "done" || acceptedAt === undefined) return { ...common, ...end };
  const tookMs = await untilWritable({ to, store: store.name, members }, acceptedAt, PROMOTION_MS);
  return { ...common, ...end, ...(tookMs !== undefined && { tookMs }) };
}

/** Returns the PostgreSQL store of that name if it has a server at that site; otherwise throws. */
export function storeAt(stores: FleetPlaces["fleet"]["stores"], name: string, to: string): PostgresqlStore {
  const store = storeNamed(stores, name);
  if (!store.sites.some((site) => site === to)) throw siteUnknown(store, to);
  return store;
}

function storeNamed(stores: FleetPlaces["fleet"]["stores"], name: string): PostgresqlStore {
  const kept = stores.filter((store): store is PostgresqlStore => store.engine === "postgresql");
  const found = kept.find((store) => store.name === name);
  if (found) return found;
  const message = stores.some((store) => store.name === name)
    ? `"${name}" is a MongoDB store: MongoDB elects its own primary`
    : `the fleet has no store "${name}"`;
  const names = kept.map((store) => store.name).join(", ") || "none";
  throw new HoldfastError([{ code: "store-unknown", message, hint: `Its PostgreSQL stores: ${names}.` }]);
}

function siteUnknown({ name, sites }: PostgresqlStore, to: string): HoldfastError {
  const hint = `Its sites are ${sites.join(", ")}.`;
  return new HoldfastError([{ code: "site-unknown", message: `${name} has no server at site "${to}"`, hint }]);
}

/**
 * The target site decides a failover. Any site accepts a switchover, but the primary's site is fastest because it has to stop. Sending the same
 * request to the next site is safe: the register accepts each ID once.
 */
async function put(request: StoreRequest, store: string, members: readonly Place[]): Promise<Place> {
  const { kind, to } = request;
  const answers = await readSiteStatuses(kind === "failover" ? members.filter(({ name }) => name === to) : members);
  const primary = newestReport(reportsOf(store, answers))?.store.primary;
  const weight = ({ name }: Place) => (name === primary ? 0 : name === to ? 1 : 2);
  const responding = answers
    .flatMap(({ place, status }) => (status ? [place] : []))
    .sort((a, b) => weight(a) - weight(b));
  const failed: LostSite[] = answers.flatMap(({ lost }) => lost ?? []);
  const labels = { [REQUEST_LABEL]: store, "app.kubernetes.io/managed-by": "holdfast" };
  const data = { [requestKeys.request]: JSON.stringify(request) };
  const manifest = { apiVersion: "v1", kind: "ConfigMap", metadata: { ...requestConfigMap(store), labels }, data };
  for (const place of responding) {
    try {
      await withCluster(place, (cluster, signal) => cluster.apply(manifest, signal));
      return place;
    } catch (error) {
      failed.push(lostSite(place.name, error));
    }
  }
  throw noSiteRespondsError(failed);
}

interface Run {
  readonly request: StoreRequest;
  readonly store: string;
  readonly asked: Place;
  readonly members: readonly Place[];
  readonly deadline: number;
  readonly logProgress: (line: string) => void;
}

type End = Pick<ChangeReport, "state" | "message" | "loss"> & { readonly acceptedAt?: number };

async function follow(run: Run): Promise<End> {
  const { request, asked, deadline, logProgress } = run;
  let acceptedAt: number | undefined;
  let reportedState: StoreAnswer["state"] | undefined;
  const end = (state: End["state"], message: string): End => ({
    state,
    message,
    ...(acceptedAt !== undefined && { acceptedAt }),
  });
  for (;;) {
    const polled = await poll(run);
    if (polled.kind === "replaced") return end("failed", "another request replaced this one: check `holdfast status`");
    const answer = polled.kind === "read" ? polled.answer : undefined;
    if (answer && answer.state !== reportedState) {
      const { state, message, loss } = answer;
      if (state !== "waiting" && state !== "accepted") return { ...end(state, message), ...(loss && { loss }) };
      if (state === "accepted") acceptedAt = performance.now();
      reportedState = state;
      logProgress(message);
    }
    // The site that accepted the request may fail meanwhile, so poll the others, too. Each has a copy of the register.
    if (polled.kind === "silent" && (await isDoneAtOtherSite(run)))
      return end("done", `${request.to} is primary, but ${asked.name} no longer responds`);
    if (performance.now() >= deadline) return late(run, polled, end);
    await sleep(POLL_MS);
  }
}

type Poll =
  | { readonly kind: "read"; readonly object: KubernetesObject; readonly answer?: StoreAnswer }
  | { readonly kind: "replaced" | "silent" };

async function poll({ request, store, asked }: Run): Promise<Poll> {
  try {
    const reference = { apiVersion: "v1", kind: "ConfigMap", ...requestConfigMap(store) };
    const object = await withCluster(asked, (cluster, signal) => cluster.get(reference, signal));
    const parsed = parseStoreRequest(object?.["data"] as Readonly<Record<string, string>> | undefined);
    if (!object || !parsed.ok || parsed.value.request.id !== request.id) return { kind: "replaced" };
    const { answer } = parsed.value;
    return { kind: "read", object, ...(answer && { answer }) };
  } catch {
    return { kind: "silent" };
  }
}

async function isDoneAtOtherSite({ request, store, members }: Run): Promise<boolean> {
  const newest = newestReport(reportsOf(store, await readSiteStatuses(members)))?.store;
  return newest?.change?.request === request.id && newest.primary === request.to && newest.phase === "serving";
}

/** Withdraws a request that no controller accepted in time, so that it doesn't take effect later. */
async function late(run: Run, polled: Poll, end: (state: End["state"], message: string) => End): Promise<End> {
  const { request, asked } = run;
  const after = "check the result with `holdfast status`";
  if (polled.kind !== "read") return end("failed", `${asked.name} no longer responds: ${after}`);
  if (polled.answer?.state === "accepted")
    return end("failed", `accepted, but still running when the timeout expired: ${after}`);
  const message = "withdrawn: the controller did not accept it before the timeout";
  const answer: StoreAnswer = { id: request.id, state: "refused", message, at: new Date().toISOString() };
  const data = { ...(polled.object["data"] as object), [requestKeys.answer]: JSON.stringify(answer) };
  try {
    // Sends the object's version, so that a request that was just accepted isn't withdrawn.
    await withCluster(asked, (cluster, signal) => cluster.replace({ ...polled.object, data }, signal));
    return end(
      "failed",
      `the controller of ${asked.name} did not accept the request before the timeout, so it was withdrawn`,
    );
  } catch (error) {
    const why =
      error instanceof ClusterError && error.code === "conflict"
        ? "was accepted just before the timeout"
        : "may have been accepted";
    return end("failed", `it ${why}: ${after}`);
  }
}

/** A primary that is about to be promoted. */
interface Awaited {
  readonly to: string;
  readonly store: string;
  readonly members: readonly Place[];
  /** The new term, if the site may have been primary before. */
  readonly term?: number;
}

/** Returns the milliseconds from `since` until the target site reports its database as primary, or undefined after the timeout. */
export async function untilWritable(
  { to, store, members, term }: Awaited,
  since: number,
  timeoutMs: number,
): Promise<number | undefined> {
  const place = members.find(({ name }) => name === to);
  const deadline = performance.now() + timeoutMs;
  while (place && performance.now() < deadline) {
    const { status } = await readSiteStatus(place);
    const reported = status?.stores.find(({ name }) => name === store);
    if (reported?.role === "primary" && (term === undefined || reported.term === term))
      return Math.round(performance.now() - since);
    await sleep(POLL_MS);
  }
  return undefined;
}

export function reportsOf(name: string, answers: readonly SiteAnswer[]): readonly StoreReport[] {
  return answers.flatMap(({ place, status }) => {
    const store = status?.stores.find((each) => each.name === name);
    return store ? [{ site: place.name, store }] : [];
  });
}
