import { isBehindIngress } from "@holdfast/fleet";
import type { Fleet, IngressController, Member } from "@holdfast/fleet";
import { annotationsOf, ingressAddresses } from "./ingress-addresses.ts";

/** Whether the member gets this controller: at sites with exposed components, if the fleet uses it. */
export function needsIngress(
  { application, traffic }: Fleet,
  { role }: Member,
  controller: IngressController,
): boolean {
  return role === "site" && traffic.ingressController === controller && application.components.some(isBehindIngress);
}

interface ControllerPods {
  readonly release: string;
  /** Labels that the chart sets on the pods. */
  readonly selector: Readonly<Record<string, string>>;
  readonly targetPorts: { readonly http: number | string; readonly https: number | string };
}

/** Address for the probes of other sites, if it differs from the users' address. Charts with a single Service need a second one. */
export function peerService(
  place: { readonly fleet: Fleet; readonly member: Member },
  { release, selector, targetPorts }: ControllerPods,
) {
  const { peers } = ingressAddresses(place);
  if (peers === undefined) return {};
  const { externalTrafficPolicy, loadBalancerIP } = peers;
  return {
    "service-peers.yaml": {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: `${release}-peers`, namespace: "ingress", ...annotationsOf(peers) },
      spec: {
        type: "LoadBalancer",
        externalTrafficPolicy,
        ...(loadBalancerIP === undefined ? {} : { loadBalancerIP }),
        selector,
        ports: [
          { name: "http", port: 80, targetPort: targetPorts.http, protocol: "TCP" },
          { name: "https", port: 443, targetPort: targetPorts.https, protocol: "TCP" },
        ],
      },
    },
  };
}

/** Name of the controller's Deployment, for the runbook. */
export function ingressDeployment({ traffic }: Fleet): string {
  switch (traffic.ingressController) {
    case "f5-nginx":
      return "nginx-ingress-controller";
    case "traefik":
      return "traefik";
    case "ingress-nginx":
      return "ingress-nginx-controller";
  }
}
