import type { SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { reportedAt, SILENT_AFTER_MS, statusConfigMap, statusIn } from "@holdfast/fleet/stored-formats";
import type { SiteStatus } from "@holdfast/fleet/stored-formats";
import { ClusterError } from "@holdfast/kubernetes";
import type { AdministeredCluster } from "@holdfast/kubernetes";
import type { Place } from "./site-clusters.ts";

export interface Silence {
  /** ISO 8601, from the clock of the site's API server. */
  readonly since: string;
  readonly lastedMs: number;
}

/** A site that a command got no result from. */
export interface LostSite {
  readonly site: SiteName;
  /**
   * `refused`: the cluster responds, but doesn't accept the login, or lacks a permission for it. `not-deployed`: no controller has ever reported there.
   * `foreign`: the cluster runs another fleet or site.
   */
  readonly state: "unreachable" | "refused" | "not-deployed" | "foreign";
  readonly reason: string;
}

/** A site's status, or the reason why it is unavailable. */
export interface SiteAnswer {
  readonly place: Place;
  readonly status?: SiteStatus;
  /** Age of the status. */
  readonly ageMs?: number;
  /** No controller has updated the status since then, so it may be stale. */
  readonly silence?: Silence;
  /** Set if there is no status. */
  readonly lost?: LostSite;
}

/** Timeout, so that a slow site doesn't delay the others. */
export const ANSWER_MS = 2000;

/** Reads the status of all sites concurrently. */
export function readSiteStatuses(places: readonly Place[]): Promise<readonly SiteAnswer[]> {
  return Promise.all(places.map(readSiteStatus));
}

export async function readSiteStatus(place: Place): Promise<SiteAnswer> {
  try {
    return await withCluster(place, async (cluster, signal) => {
      const [object, { clock }] = await Promise.all([
        cluster.get({ apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap }, signal),
        cluster.report(signal),
      ]);
      const status = statusIn(object);
      if (object === undefined || status === undefined) {
        const reason = "no controller has written a status yet";
        return { place, lost: { site: place.name, state: "not-deployed", reason } };
      }
      const writtenAt = reportedAt(object);
      const lastedMs = Date.now() + clock.offsetMs - writtenAt;
      const isSilent = lastedMs - clock.errorMs > SILENT_AFTER_MS;
      return {
        place,
        status,
        ageMs: lastedMs,
        ...(isSilent && { silence: { since: new Date(writtenAt).toISOString(), lastedMs } }),
      };
    });
  } catch (error) {
    return { place, lost: lostSite(place.name, error) };
  }
}

/** Sends requests to one cluster; rejects after a timeout. */
export async function withCluster<T>(
  place: Place,
  ask: (cluster: AdministeredCluster, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  return ask(await place.connect(ANSWER_MS), AbortSignal.timeout(ANSWER_MS));
}

export function describeError(error: unknown, timeoutMs = ANSWER_MS): string {
  if (error instanceof Error && error.name === "TimeoutError") return `no response within ${timeoutMs / 1000} s`;
  if (error instanceof HoldfastError) return error.problems[0].message;
  return error instanceof Error ? error.message : String(error);
}

export function lostSite(site: SiteName, error: unknown, timeoutMs = ANSWER_MS): LostSite {
  const isRefused = error instanceof ClusterError && error.code === "refused";
  // HoldfastError is only thrown here when the cluster runs another fleet or site.
  const isForeign = error instanceof HoldfastError;
  const state = isForeign ? "foreign" : isRefused ? "refused" : "unreachable";
  return { site, state, reason: describeError(error, timeoutMs) };
}

/** Creates the error for a command that got no response from any site. */
export function noSiteRespondsError(lost: readonly LostSite[]): HoldfastError {
  const reasons = lost.map(({ site, reason }) => `${site}: ${reason}`).join("; ");
  const has = (state: LostSite["state"]) => lost.some((each) => each.state === state);
  if (has("not-deployed")) {
    const hint =
      "Deploy the fleet with `holdfast apply`. If it is deployed already, check the pods: kubectl get pods --namespace holdfast-system";
    return new HoldfastError([{ code: "fleet-not-deployed", message: `no site reports (${reasons})`, hint }]);
  }
  if (has("refused") && !has("unreachable")) {
    const hint = "Log in again. If a permission is missing, use the role that `holdfast render --only access` writes.";
    return new HoldfastError([
      { code: "cluster-refused", message: `every cluster refused your login (${reasons})`, hint },
    ]);
  }
  return new HoldfastError([{ code: "sites-unreachable", message: `no cluster responds (${reasons})` }]);
}
