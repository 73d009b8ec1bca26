import { setTimeout as sleep } from "node:timers/promises";
import { addressesOf, balancerTrial } from "@holdfast/check/cluster-checks";
import type { ObservedCluster, Service } from "@holdfast/check/cluster-checks";
import { CONTACT_LABEL, CONTACT_POD, indexFleet, renderContactPod, siteContext } from "@holdfast/deploy/manifests";
import { referenceTo } from "@holdfast/fleet/cluster-objects";
import { contactTargets } from "@holdfast/fleet/contacts";
import type { Contact } from "@holdfast/fleet/contacts";
import type { AdministeredCluster, KubernetesObject, Manifest } from "@holdfast/kubernetes";
import type { Place } from "../../fleet/site-clusters.ts";

const LOOK_AGAIN_MS = 250;
const ADDRESS_MS = 10_000;
/** Age at which a namespace left by an interrupted run is deleted. */
const LEFT_OVER_MS = 600_000;

interface ContactPod extends KubernetesObject {
  readonly status?: {
    readonly phase?: string;
    readonly containerStatuses?: readonly {
      readonly state?: { readonly waiting?: { readonly reason?: string; readonly message?: string } };
    }[];
  };
}

type InsideView = Required<Pick<ObservedCluster, "contacts">> & Pick<ObservedCluster, "givesAddresses">;

/**
 * Runs a short-lived pod that tests each connection from this site to the others. If needed, also creates a Service to test address
 * allocation. Rejects if the pod can't run.
 */
export async function tryFromInside(
  { name, fleet }: Place,
  observed: ObservedCluster,
  cluster: AdministeredCluster,
  authorities: ReadonlyMap<string, string>,
  signal: AbortSignal,
): Promise<InsideView> {
  const targets = contactTargets(fleet, name, authorities);
  if (targets.length === 0) return { contacts: [] };
  const left = await cluster.list({ apiVersion: "v1", kind: "Namespace", labelSelector: CONTACT_LABEL }, signal);
  const isOld = ({ metadata }: KubernetesObject) =>
    Date.parse(String(metadata["creationTimestamp"])) < Date.now() - LEFT_OVER_MS;
  await Promise.all(
    left.filter(isOld).map((namespace) => cluster.delete(namespaceNamed(namespace.metadata.name), signal)),
  );

  const namespace = `holdfast-doctor-${Math.random().toString(36).slice(2, 8)}`;
  try {
    const context = siteContext(indexFleet(fleet), name);
    for (const manifest of renderContactPod(context, namespace, targets)) {
      // A new namespace gets its service account a moment later, and refuses pods until then.
      if (manifest.kind === "Pod") await untilAccount(cluster, namespace, signal);
      await cluster.apply(manifest, signal);
    }
    const service = balancerTrial(observed, namespace);
    if (service !== undefined) await cluster.apply(service, signal);
    const address =
      service && getsAddress(cluster, service, AbortSignal.any([signal, AbortSignal.timeout(ADDRESS_MS)]));
    await untilEnded(cluster, namespace, signal);
    const log = await cluster.podLog({ namespace, pod: CONTACT_POD, container: CONTACT_POD, tailLines: 1 }, signal);
    const contacts = JSON.parse(log) as readonly Contact[];
    return { contacts, ...(address && { givesAddresses: await address }) };
  } finally {
    // Clean up after an abort, too, so don't use the signal here.
    await cluster.delete(namespaceNamed(namespace), AbortSignal.timeout(5000)).catch(() => undefined);
  }
}

/** False if the Service has no address when the signal aborts. */
async function getsAddress(cluster: AdministeredCluster, service: Manifest, signal: AbortSignal): Promise<boolean> {
  while (!signal.aborted) {
    const found = await cluster.get(referenceTo(service)).catch(() => undefined);
    if (found !== undefined && addressesOf(found as Service).length > 0) return true;
    await sleep(LOOK_AGAIN_MS, undefined, { signal }).catch(() => undefined);
  }
  return false;
}

function namespaceNamed(name: string) {
  return { apiVersion: "v1", kind: "Namespace", name };
}

async function untilAccount(cluster: AdministeredCluster, namespace: string, signal: AbortSignal): Promise<void> {
  const account = { apiVersion: "v1", kind: "ServiceAccount", namespace, name: "default" };
  while ((await cluster.get(account, signal)) === undefined) await sleep(LOOK_AGAIN_MS, undefined, { signal });
}

async function untilEnded(cluster: AdministeredCluster, namespace: string, signal: AbortSignal): Promise<void> {
  for (;;) {
    const pod = await cluster.get({ apiVersion: "v1", kind: "Pod", namespace, name: CONTACT_POD }, signal);
    const { phase, containerStatuses = [] } = (pod as ContactPod | undefined)?.status ?? {};
    if (phase === "Succeeded") return;
    if (phase === "Failed") throw new Error("the pod that tests connections failed");
    const waiting = containerStatuses[0]?.state?.waiting;
    if (/^(?:ErrImage|ImagePull|InvalidImage|CreateContainer)/.test(waiting?.reason ?? ""))
      throw new Error(waiting?.message ?? waiting?.reason);
    await sleep(LOOK_AGAIN_MS, undefined, { signal });
  }
}
