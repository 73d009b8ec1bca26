import { beforeEach, expect, it } from "vitest";
import { ROLLOUT_LEASE, SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import { SimulatedCluster, VirtualClock } from "@holdfast/simulator";
import { lockRollout } from "../../../packages/deploy/src/rollout/rollout-lock.ts";

let clock: VirtualClock;
let cluster: SimulatedCluster;
const { signal } = new AbortController();
const lease = { apiVersion: "coordination.k8s.io/v1", kind: "Lease", namespace: SYSTEM_NAMESPACE, name: ROLLOUT_LEASE };

beforeEach(async () => {
  clock = new VirtualClock();
  let seed = 1;
  const random = () => (seed = (seed * 16_807) % 2_147_483_647) / 2_147_483_647;
  cluster = new SimulatedCluster({ now: () => clock.wallTime().getTime(), random });
  await cluster.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: SYSTEM_NAMESPACE } });
});

/** Returns the state of an attempt after the given time. */
async function after<T>(ms: number, attempt: Promise<T>): Promise<T | string> {
  const outcome = attempt.catch((error: unknown) => (error as Error).message);
  await clock.advance(ms);
  return await Promise.race([outcome, Promise.resolve("waits")]);
}

it("refuses a second command as soon as the first one renews, and lets it in when the first has ended", async () => {
  const first = await lockRollout(cluster, "alice@laptop", clock, signal);
  expect(await after(3_000, lockRollout(cluster, "bob@ci", clock, signal))).toBe(
    "alice@laptop is changing the site now",
  );
  const released = first.release();
  await clock.advance(0);
  await released;
  const second = await lockRollout(cluster, "bob@ci", clock, signal);
  expect(first.lost.aborted).toBe(false);
  await Promise.all([second.release(), clock.advance(0)]);
});

it("takes over from a command that was killed, when it has been silent for the lease's duration", async () => {
  const spec = { holderIdentity: "alice@laptop", leaseDurationSeconds: 15, renewTime: "2030-01-01T00:00:00.000000Z" };
  const { name, namespace, ...type } = lease;
  await cluster.create({ ...type, metadata: { name, namespace }, spec });
  const attempt = lockRollout(cluster, "bob@ci", clock, signal);
  expect(await after(14_000, attempt)).toBe("waits");
  await clock.advance(2_000);
  const lock = await attempt;
  expect(await cluster.get(lease)).toMatchObject({ spec: { holderIdentity: "bob@ci" } });
  await Promise.all([lock.release(), clock.advance(0)]);
});

it("tells the holder when another command has taken its lock", async () => {
  const lock = await lockRollout(cluster, "alice@laptop", clock, signal);
  const live = await cluster.get(lease);
  await cluster.replace({ ...live!, spec: { holderIdentity: "bob@ci" } });
  await clock.advance(3_000);
  expect(lock.lost.aborted).toBe(true);
  await lock.release();
  expect(await cluster.get(lease)).toMatchObject({ spec: { holderIdentity: "bob@ci" } });
});
