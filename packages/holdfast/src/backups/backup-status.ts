import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Fleet, PostgresqlStore } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { backupNames } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "@holdfast/kubernetes";
import type { KubernetesObject } from "@holdfast/kubernetes";
import type { BackupAnswer, BackupRequest, BackupStatus } from "@holdfast/postgres-agent/backup-contract";
import { lostSite, noSiteRespondsError, withCluster } from "../fleet/read-site-statuses.ts";
import type { LostSite } from "../fleet/read-site-statuses.ts";
import { interruptible } from "../terminal/interruptible.ts";
import type { FleetPlaces, Place } from "../fleet/site-clusters.ts";

/** A site's backup status, or the reason why it is unavailable. */
export interface SiteBackups {
  readonly place: Place;
  readonly status?: BackupStatus;
  readonly lost?: LostSite;
}

const POLL_MS = 250;
const TRIES = 10;
/** A request expires if the backup program hasn't started it in this time, in case this command can't withdraw it. */
const START_WITHIN_MS = 600_000;

/** Returns the PostgreSQL store of that name if it has backups configured; otherwise throws. */
export function backedUpStore({ stores, backups }: Fleet, name: string): PostgresqlStore {
  const store = stores.find((each) => each.name === name);
  const known = stores.filter(({ engine }) => engine === "postgresql").map((each) => each.name);
  if (store?.engine !== "postgresql") {
    const message = store
      ? `"${name}" is a MongoDB store: its operator takes and restores its backups`
      : `the fleet has no store "${name}"`;
    throw new HoldfastError([
      { code: "store-unknown", message, hint: `Its PostgreSQL stores: ${known.join(", ") || "none"}.` },
    ]);
  }
  if (backups.some((backup) => backup.store === name)) return store;
  const message = `the fleet file has no backups for ${name}`;
  const hint = `Add to backups: { store: ${name}, schedule: "0 2 * * *", targets: [...] }`;
  throw new HoldfastError([{ code: "backup-missing", message, hint }]);
}

/** Sites where a store's backups are taken or kept. */
export function placesWithBackups({ backups }: Fleet, { name, sites }: PostgresqlStore, places: readonly Place[]) {
  const targets = backups.flatMap((backup) => (backup.store === name ? backup.targets : []));
  return places.filter((place) => [...sites, ...targets].includes(place.name));
}

export interface StoreBackups {
  readonly store: string;
  readonly sites: readonly SiteBackups[];
}

/** Reads the reports for every PostgreSQL store that has backups. */
export function readFleetBackups({ fleet, places }: FleetPlaces): Promise<readonly StoreBackups[]> {
  const planned = fleet.stores
    .filter((store) => store.engine === "postgresql")
    .filter(({ name }) => fleet.backups.some(({ store }) => store === name));
  return Promise.all(
    planned.map(async (store) => ({
      store: store.name,
      sites: await readSiteBackups(store.name, placesWithBackups(fleet, store, places)),
    })),
  );
}

export function readSiteBackups(store: string, places: readonly Place[]): Promise<readonly SiteBackups[]> {
  return Promise.all(
    places.map(async (place): Promise<SiteBackups> => {
      try {
        const status = statusOf(await getConfigMap(place, store));
        return status === undefined
          ? { place, lost: silent(place, "its backup program hasn't reported yet") }
          : { place, status };
      } catch (error) {
        return { place, lost: lostSite(place.name, error) };
      }
    }),
  );
}

function silent({ name: site }: Place, reason: string): LostSite {
  return { site, state: "not-deployed", reason };
}

async function getConfigMap(place: Place, store: string): Promise<KubernetesObject> {
  const { namespace } = place.fleet.application;
  const reference = { apiVersion: "v1", kind: "ConfigMap", namespace, name: backupNames(store).configMap };
  const configMap = await withCluster(place, (cluster, signal) => cluster.get(reference, signal));
  if (configMap === undefined)
    throw new Error(`its cluster has no ConfigMap ${namespace}/${reference.name}: run \`holdfast apply\``);
  return configMap;
}

function statusOf(configMap: KubernetesObject): BackupStatus | undefined {
  const text = (configMap["data"] as Readonly<Record<string, string>> | undefined)?.["status.json"];
  return text === undefined ? undefined : (JSON.parse(text) as BackupStatus);
}

/** Sends a request to a site's backup program, and waits until it succeeds or fails. After a timeout or Ctrl-C, withdraws the request, so that it can't start later. */
export async function sendBackupRequest(
  place: Place,
  store: string,
  request: Omit<BackupRequest, "id" | "startBy">,
  timeoutMs: number,
): Promise<Answered> {
  const id = randomUUID();
  const message = `interrupted. If the backup program at ${place.name} has already started the request, it continues`;
  const ask = async (signal: AbortSignal): Promise<Answered> => {
    try {
      await put(place, store, (_, now) =>
        JSON.stringify({
          ...request,
          id,
          startBy: new Date(now + START_WITHIN_MS).toISOString(),
        } satisfies BackupRequest),
      );
      return await untilAnswered(place, store, id, timeoutMs, signal);
    } catch (error) {
      // Keep a later request from another command. If the cluster doesn't respond, the request expires.
      await put(place, store, (stored) => (stored.includes(id) ? "" : stored)).catch(() => undefined);
      throw error;
    }
  };
  return await interruptible(message, ask, "Check `holdfast backups` before you run the command again.");
}

interface Answered {
  readonly answer: BackupAnswer;
  readonly status: BackupStatus;
}

async function untilAnswered(
  place: Place,
  store: string,
  id: string,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Answered> {
  const began = performance.now();
  let waitMs = Math.min(timeoutMs, START_WITHIN_MS);
  let lost = silent(place, "its backup program doesn't respond");
  while (performance.now() - began < waitMs) {
    try {
      const status = statusOf(await getConfigMap(place, store));
      const answer = status?.answer;
      if (status && answer?.id === id) {
        if (answer.state !== "accepted") return { answer, status };
        waitMs = timeoutMs;
        lost = { site: place.name, state: "unreachable", reason: "its backup program is still working on the request" };
      }
    } catch (error) {
      lost = lostSite(place.name, error);
    }
    await sleep(POLL_MS, undefined, { signal });
  }
  throw noSiteRespondsError([lost]);
}

/** Changes the stored request. `now` is the time on the cluster's clock, because this machine's may differ. */
async function put(place: Place, store: string, change: (stored: string, now: number) => string): Promise<void> {
  for (let tries = 1; ; tries += 1) {
    try {
      const { clock } = await withCluster(place, (cluster, signal) => cluster.report(signal));
      const configMap = await getConfigMap(place, store);
      const stored = configMap["data"] as Readonly<Record<string, string>> | undefined;
      const data = { ...stored, "request.json": change(stored?.["request.json"] ?? "", Date.now() + clock.offsetMs) };
      await withCluster(place, (cluster, signal) => cluster.replace({ ...configMap, data }, signal));
      return;
    } catch (error) {
      // The write conflicted with a status update from the backup program.
      const isConflict = error instanceof ClusterError && error.code === "conflict";
      if (!isConflict || tries >= TRIES) throw noSiteRespondsError([lostSite(place.name, error)]);
    }
  }
}

export function noBackupStatus(reports: readonly SiteBackups[]): Error {
  return noSiteRespondsError(reports.flatMap(({ lost }) => lost ?? []));
}
