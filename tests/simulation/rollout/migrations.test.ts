import { beforeEach, describe, expect, it } from "vitest";
import { findPendingMigrations, runMigrations } from "@holdfast/deploy/rollout";
import type { MigrationSite } from "@holdfast/deploy/rollout";
import type { SiteName } from "@holdfast/fleet";
import { SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/kubernetes";
import { SimulatedCluster, VirtualClock } from "@holdfast/simulator";

const { signal } = new AbortController();
const names = ["seattle", "portland"] as SiteName[];
let clock: VirtualClock;
let clusters: readonly SimulatedCluster[];
let told: string[];

const migrationOf = (release: string): Manifest => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: {
    name: `shop-migration-${release}`,
    namespace: "shop",
    labels: { "holdfast.dev/migration-of": "shop" },
    annotations: { "holdfast.dev/store": "orders" },
  },
  spec: {
    backoffLimit: 0,
    template: { spec: { restartPolicy: "Never", containers: [{ name: "shop", image: `shop:${release}` }] } },
  },
});

beforeEach(async () => {
  clock = new VirtualClock();
  told = [];
  let seed = 1;
  const random = () => (seed = (seed * 16_807) % 2_147_483_647) / 2_147_483_647;
  clusters = names.map(() => new SimulatedCluster({ now: () => clock.wallTime().getTime(), random }));
  for (const cluster of clusters)
    for (const name of [SYSTEM_NAMESPACE, "shop"])
      await cluster.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name } });
  await becomesPrimary("seattle");
});

async function becomesPrimary(site: string): Promise<void> {
  for (const [index, cluster] of clusters.entries()) {
    const role = names[index] === site ? "primary" : "standby";
    const status = { verdicts: {}, stores: [{ name: "orders", role, phase: "serving" }] };
    const metadata = { name: "holdfast-status", namespace: SYSTEM_NAMESPACE };
    await cluster.apply({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata,
      data: { "status.json": JSON.stringify(status) },
    });
  }
}

const sitesWith = (release: string): readonly MigrationSite[] =>
  names.map((name, index) => ({ name, cluster: clusters[index]!, rendered: [migrationOf(release)] }));

/** Runs `holdfast apply` up to its first change to a site. Returns undefined if no migration was needed. */
async function migrate(
  release: string,
  stop = signal,
): Promise<{ readonly ended: Promise<string | undefined> } | undefined> {
  const sites = sitesWith(release);
  const pending = await findPendingMigrations(sites, signal);
  if (pending.length === 0) return undefined;
  const logProgress = (site: string, text: string) => void told.push(`${site}: ${text}`);
  const ended = runMigrations(pending, sites, { clock, signal: stop, timeoutMs: 60_000, by: "alice", logProgress });
  ended.catch(() => undefined);
  await clock.advance(2_000);
  return { ended };
}

async function jobsAt(site: number): Promise<readonly string[]> {
  const jobs = await clusters[site]!.list({ apiVersion: "batch/v1", kind: "Job", namespace: "shop" });
  return jobs.map(({ metadata }) => metadata.name);
}

/** Finishes a Job, like the cluster's Job controller. */
function end(site: number, release: string, type: "Complete" | "Failed"): void {
  const { store } = clusters[site]!;
  const key = { type: store.findKind("batch/v1", "Job")!, namespace: "shop", name: `shop-migration-${release}` };
  const status = { conditions: [{ type, status: "True", reason: "BackoffLimitExceeded" }] };
  store.patch(key, "merge", { status }, { subresource: "status" });
}

describe("the migration of a release", () => {
  it("runs once, at the site of the primary, and never again for the same release", async () => {
    const first = await migrate("1");
    expect([await jobsAt(0), await jobsAt(1)]).toEqual([["shop-migration-1"], []]);
    end(0, "1", "Complete");
    await clock.advance(1_000);
    expect(await first?.ended).toBeUndefined();
    // The record at the other site must survive a new primary, another release and the deletion of the Job.
    await becomesPrimary("portland");
    const second = await migrate("2");
    expect(await jobsAt(1)).toEqual(["shop-migration-2"]);
    end(1, "2", "Complete");
    await clock.advance(1_000);
    await second?.ended;
    clusters[0]!.reachable = false;
    expect(await migrate("1")).toBeUndefined();
  });

  it("is found again after an interruption, wherever the primary is by then", async () => {
    const stop = new AbortController();
    const first = await migrate("1", stop.signal);
    stop.abort(new Error("interrupted"));
    await clock.advance(1_000);
    await expect(first?.ended).rejects.toThrow("interrupted");
    await becomesPrimary("portland");
    const second = await migrate("1");
    expect([await jobsAt(0), await jobsAt(1)]).toEqual([["shop-migration-1"], []]);
    end(0, "1", "Complete");
    await clock.advance(1_000);
    expect(await second?.ended).toBeUndefined();
    expect(told).toContain("seattle: waiting for the migration of shop");
  });

  it("counts as done when it completed after an interruption, also once its Job is gone", async () => {
    const stop = new AbortController();
    const first = await migrate("1", stop.signal);
    stop.abort(new Error("interrupted"));
    await clock.advance(1_000);
    await expect(first?.ended).rejects.toThrow("interrupted");
    end(0, "1", "Complete");
    const second = await migrate("2");
    expect(await jobsAt(0)).toEqual(["shop-migration-2"]);
    end(0, "2", "Complete");
    await clock.advance(1_000);
    await second?.ended;
    expect(await migrate("1")).toBeUndefined();
  });

  it("stops the release when it fails, and starts again with the next apply", async () => {
    const first = await migrate("1");
    end(0, "1", "Failed");
    await clock.advance(1_000);
    expect(await first?.ended).toBe("the migration of shop failed at seattle");
    const second = await migrate("1");
    expect(told.filter((text) => text === "seattle: running the migration of shop")).toHaveLength(2);
    end(0, "1", "Complete");
    await clock.advance(1_000);
    expect(await second?.ended).toBeUndefined();
  });

  it("replaces an earlier one whose image can't be pulled", async () => {
    const first = await migrate("typo");
    await clock.advance(60_000);
    expect(await first?.ended).toMatch(/isn't complete yet/);
    await migrate("1");
    expect(await jobsAt(0)).toEqual(["shop-migration-1"]);
  });
});
