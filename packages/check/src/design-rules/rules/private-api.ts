import { mayBePublic, parseIpv4 } from "@holdfast/fleet";
import { hasPrivateApi, hubSitesOf, internalApiAddressOf, publicNameOf } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Path, Violation } from "../rule.ts";

/** Port of AKS Engine's API servers and their load balancers. */
const API_PORT = 443;

export const privateApi: DesignRule = {
  id: "private-api",
  severity: "error",
  requirements: ["R22", "R66", "R67", "R135"],
  asks: "The Kubernetes API address in the fleet file matches what AKS Engine creates: port 443 and, for a private API, the internal load balancer.",
  why: "A private cluster has no public address. Its API is only reachable at the internal load balancer, which uses the eleventh address of the control plane's range.",
  example: { broken: "kubernetesApi: 10.100.1.224:6443", fixed: "kubernetesApi: 10.100.1.239:443" },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      const api = site.addresses.peering.kubernetesApi;
      if (api === undefined) continue; // site-addresses reports this case.
      const path: Path = ["sites", index, "addresses", "peering", "kubernetesApi"];
      if (api.port !== API_PORT) {
        yield {
          path,
          message: `the port of ${site.name}'s Kubernetes API is wrong: AKS Engine uses ${API_PORT}, not ${api.port}`,
          hint: `Use kubernetesApi: ${expectedHost(site, api.host)}:${API_PORT}`,
        };
      }
      if (hasPrivateApi(site)) yield* checkHost(site, api.host, index, path);
    }
  },
};

function expectedHost(site: HubSite, host: string): string {
  const internal = internalApiAddressOf(site.network, site.cluster.controlPlane.count);
  return hasPrivateApi(site) && parseIpv4(host) !== undefined ? (internal ?? host) : host;
}

function* checkHost(site: HubSite, host: string, index: number, path: Path): Iterable<Violation> {
  const { network, cluster, platform } = site;
  const internal = internalApiAddressOf(network, cluster.controlPlane.count);
  const where = internal === undefined ? "the address of the internal load balancer" : `${internal}:${API_PORT}`;
  const isAddress = parseIpv4(host) !== undefined;
  const privately = [
    {
      path: ["sites", index, "network", "internet"],
      message: "the API is private because it isn't reachable from the Internet",
    },
  ];
  if (host === publicNameOf(platform, cluster.dnsPrefix).toLowerCase() || (isAddress && mayBePublic(host))) {
    yield {
      path,
      message: `${host} is a public address, but the Kubernetes API of ${site.name} is private`,
      hint: `Use kubernetesApi: ${where}, or set network.internet.kubernetesApi: true.`,
      related: privately,
    };
  } else if (isAddress && internal !== undefined && host !== internal) {
    yield {
      path,
      message: `the Kubernetes API of ${site.name} is at ${internal}, not at ${host}`,
      hint: `Use kubernetesApi: ${where}, or change firstControlPlaneAddress to match.`,
      related: [
        { path: ["sites", index, "network", "firstControlPlaneAddress"], message: "the address is derived from this" },
      ],
    };
  }
}
