import { mayBePublic } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

export const internetExposure: DesignRule = {
  id: "internet-exposure",
  severity: "warning",
  requirements: ["R37", "R53", "R55", "R59", "R66", "R67", "R73", "R119"],
  asks: "Each site declares what is reachable from the Internet, and exposes nothing but the application.",
  why: "The Kubernetes API and a Hub's management endpoints give full control, and don't need to be reachable from the Internet.",
  example: {
    broken: "internet: { application: true, kubernetesApi: true, management: false }",
    fixed: "internet: { application: true, kubernetesApi: false, management: false }",
  },
  *check({ sites, witness }) {
    for (const [index, { name, addresses, network, platform }] of sites.entries()) {
      const path = ["sites", index, "network", "internet"];
      const { ingress } = addresses;
      if (network.internet.application && ingress !== undefined && !mayBePublic(ingress.host)) {
        yield {
          path: [...path, "application"],
          severity: "error",
          message: `users on the Internet can't reach ${name}, because ${ingress.host} is a private address`,
          hint: "Set addresses.ingress to a public address, or application: false.",
          related: [{ path: ["sites", index, "addresses", "ingress"], message: "the address" }],
        };
      }
      if (network.internet.management && platform.kind === "azure-stack-hub") {
        yield {
          path: [...path, "management"],
          severity: "advice",
          message: `the portal and Resource Manager of ${name} are reachable from the Internet`,
          hint: "Set management: false, and deploy with an agent at the site, which needs only outgoing connections.",
        };
      }
    }
    const places = [
      ...sites.map((site, index) => ({ site, path: ["sites", index] })),
      ...(witness === undefined ? [] : [{ site: witness, path: ["witness"] }]),
    ];
    for (const { site, path } of places) {
      if (!site.network.internet.kubernetesApi) continue;
      yield {
        path: [...path, "network", "internet", "kubernetesApi"],
        message: `the Kubernetes API of ${site.name} is reachable from the Internet, so stolen credentials are enough to control the cluster`,
        hint: "Set kubernetesApi: false, and connect through a VPN or an agent at the site.",
      };
    }
    const open = sites.filter((site) => site.network.internet.application);
    const closed = sites.findIndex((site) => !site.network.internet.application);
    const first = open[0];
    if (first !== undefined && closed >= 0) {
      yield {
        path: ["sites", closed, "network", "internet", "application"],
        message: `users on the Internet can reach ${first.name} but not ${String(sites[closed]?.name)}, so they lose access after a failover to that site`,
        hint: "Use the same value for all sites that serve users.",
      };
    }
  },
};
