import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { renderSite } from "@holdfast/deploy/manifests";
import { applyManifests } from "@holdfast/deploy/rollout";
import { parseFleet } from "@holdfast/fleet";
import { realClock } from "@holdfast/fleet/system";
import { connectKubeconfig } from "@holdfast/kubernetes/client";
import { describeCluster } from "@holdfast/kubernetes/conformance";
import type { ClusterUnderTest } from "@holdfast/kubernetes/conformance";
import { openPki, renderKubeconfig, startApiServer } from "@holdfast/pocket-cluster/api";
import type { ApiServer } from "@holdfast/pocket-cluster/api";
import { createStore } from "@holdfast/pocket-cluster/store";
import { KubernetesApiServer, skipWithoutKubernetes } from "../harness/kubernetes-api-server.ts";

/** A pocket cluster's API server in this process, over TLS with a client certificate; without controllers or a node. */
class ApiUnderTest implements ClusterUnderTest {
  readonly cluster: Awaited<ReturnType<typeof connectKubeconfig>>;
  readonly stop: () => Promise<void>;
  readonly resume: () => Promise<void>;
  readonly close: () => Promise<void>;

  static async open(): Promise<ApiUnderTest> {
    const folder = mkdtempSync(join(tmpdir(), "holdfast-conformance-"));
    const address = "127.0.0.1";
    const pki = openPki({ directory: join(folder, "pki"), clusterName: "test", serverNames: [address], now: Date.now });
    const store = createStore({ now: Date.now, random: Math.random });
    const start = (port: number): Promise<ApiServer> => startApiServer({ store, pki, addresses: [address], port });
    let server = await start(0);
    const kubeconfig = renderKubeconfig({
      cluster: "test",
      user: "admin",
      server: server.url,
      authorityCertificate: pki.authorityCertificate,
      credential: { certificate: pki.issueClientCertificate({ user: "admin", groups: ["system:masters"] }) },
    });
    const cluster = await connectKubeconfig(kubeconfig);
    const { port } = server;
    const stop = (): Promise<void> => server.close();
    const resume = async (): Promise<void> => {
      server = await start(port);
    };
    const close = async (): Promise<void> => {
      cluster.close();
      await server.close();
      rmSync(folder, { recursive: true, force: true });
    };
    return new ApiUnderTest(cluster, stop, resume, close);
  }

  private constructor(
    cluster: ApiUnderTest["cluster"],
    stop: () => Promise<void>,
    resume: () => Promise<void>,
    close: () => Promise<void>,
  ) {
    this.cluster = cluster;
    this.stop = stop;
    this.resume = resume;
    this.close = close;
  }
}

const servers = [
  { name: "a pocket cluster", open: () => ApiUnderTest.open(), isSkipped: false },
  { name: "Kubernetes' own API server", open: () => KubernetesApiServer.open(), isSkipped: skipWithoutKubernetes },
];

describe.each(servers.filter(({ isSkipped }) => !isSkipped))("$name", ({ name, open }) => {
  describeCluster(`the official client on ${name}`, open);

  it("follower hears of the problem when the server goes away, and of every change after its return", async () => {
    const api = await open();
    const stop = new AbortController();
    const heard: string[] = [];
    const waiting: (() => void)[] = [];
    const hear = (text: string): void => {
      heard.push(text);
      for (const check of waiting.splice(0)) check();
    };
    const until = async (text: string): Promise<void> => {
      while (!heard.includes(text)) await new Promise<void>((resolve) => waiting.push(resolve));
    };
    const query = { apiVersion: "v1", kind: "ConfigMap", namespace: "default", labelSelector: "test=yes" };
    const map = (name: string) => ({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name, namespace: "default", labels: { test: "yes" } },
    });
    const following = api.cluster.follow(
      query,
      (objects) =>
        hear(
          objects
            .map(({ metadata }) => metadata.name)
            .sort()
            .join(" "),
        ),
      stop.signal,
      (error) => hear(error.code),
    );
    await until("");
    await api.cluster.apply(map("a"));
    await until("a");
    await api.stop();
    await until("unreachable");
    await api.resume();
    await api.cluster.apply(map("b"));
    await until("a b");
    stop.abort();
    await following;
    await api.close();
  });

  it("applies a whole site's manifests", async () => {
    const api = await open();
    const file = join(import.meta.dirname, "../../examples/ratings/holdfast.yaml");
    const fleet = parseFleet(readFileSync(file, "utf8"), file);
    if (!fleet.ok) throw new Error("the example does not parse");
    const site = fleet.value.sites[0]!.name;
    // No pods run here, so wait only for objects that are ready immediately.
    const manifests = renderSite(fleet.value, site);
    const still = manifests.filter(
      (each) => !["Deployment", "StatefulSet"].includes(each.kind) && each.kind !== "Service",
    );
    await applyManifests(api.cluster, still, { clock: realClock, timeoutMs: 60_000 });
    for (const manifest of manifests) await api.cluster.apply(manifest);
    // Applying the same manifests again must change nothing.
    for (const manifest of manifests) {
      const before = await api.cluster.get({
        apiVersion: manifest.apiVersion,
        kind: manifest.kind,
        ...manifest.metadata,
      });
      const after = await api.cluster.apply(manifest);
      expect(after.metadata.resourceVersion, `${manifest.kind} ${manifest.metadata.name}`).toBe(
        before?.metadata.resourceVersion,
      );
    }
    await api.close();
  });
});
