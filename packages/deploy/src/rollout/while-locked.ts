import type { SiteName } from "@holdfast/fleet";
import type { Clock } from "@holdfast/fleet/base";
import { ClusterError } from "@holdfast/kubernetes";
import type { TargetSite } from "./observe-site.ts";
import { lockRollout } from "./rollout-lock.ts";
import type { RolloutLock } from "./rollout-lock.ts";

export interface LockOptions {
  /** User who changes the sites, for example `alice@laptop`. */
  readonly by: string;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

export interface SiteWork {
  readonly site: TargetSite;
}

/** Work to do at a site. Its signal aborts if that site's lock is lost. The other sites continue. */
export type Locked<Work> = Work & { readonly lost: AbortSignal };

/** A site that isn't changed, and why. `skipped`: it responds, but there is another reason. */
export interface SkippedSite {
  readonly kind: "unreachable" | "skipped";
  readonly reason: string;
}

interface LockSteps<Work> {
  /** Runs before a site is locked, to create what the lock needs. Returns a reason to skip the site. */
  readonly open: (each: Work) => Promise<string | undefined>;
  /** Runs after the site is locked. */
  readonly check?: (each: Work) => Promise<void>;
  readonly onSkipped: (site: SiteName, why: SkippedSite) => void;
}

/** Locks all sites before changing any, so that two commands can't each change half of the fleet. Then changes the sites that could be locked. */
export async function whileLocked<Work extends SiteWork>(
  work: readonly Work[],
  { by, clock, signal }: LockOptions,
  { open, check, onSkipped }: LockSteps<Work>,
  act: (locked: readonly Locked<Work>[]) => Promise<void>,
): Promise<void> {
  const locks: RolloutLock[] = [];
  const lock = async (each: Work): Promise<readonly Locked<Work>[]> => {
    const { name, cluster } = each.site;
    try {
      const reason = await open(each);
      if (reason !== undefined) {
        onSkipped(name, { kind: "skipped", reason });
        return [];
      }
      const held = await lockRollout(cluster, by, clock, signal);
      locks.push(held);
      await check?.(each);
      return [{ ...each, lost: held.lost }];
    } catch (error) {
      onSkipped(name, lossOf(name, error));
      return [];
    }
  };
  try {
    // Wait for all sites, even after an error, because the locks are released next.
    await act((await allOrFirstError(work.map(lock))).flat());
  } finally {
    await Promise.all(locks.map((each) => each.release()));
  }
}

/** Waits for all promises, even if one rejects. Then returns all results, or rejects with the first error. */
export async function allOrFirstError<T>(promises: readonly Promise<T>[]): Promise<readonly T[]> {
  await Promise.allSettled(promises);
  return await Promise.all(promises);
}

/**
 * Converts an error to the result of a site that stopped responding, so that other sites can continue. Rethrows other errors, with the site's name if a
 * cluster refused a request.
 */
export function lossOf(site: SiteName, error: unknown): SkippedSite {
  if (!(error instanceof ClusterError)) throw error;
  if (["unreachable", "timeout"].includes(error.code)) return { kind: "unreachable", reason: error.message };
  throw new ClusterError(error.code, `${site}: ${error.message}`, { cause: error });
}
