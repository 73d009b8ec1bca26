import { isInRanges, isIpv4, parseIpv4 } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import type { SiteContext } from "./context.ts";
import { isAks } from "./platforms.ts";

/**
 * Requests the load balancer address that the fleet file specifies. `loadBalancerIP` still works with every provider, unlike the provider-specific
 * annotations that replace it. `Local` preserves client addresses, which network policies and routing by subnet need.
 */
export function loadBalancer(host: string | undefined) {
  return {
    type: "LoadBalancer",
    externalTrafficPolicy: "Local",
    ...(host !== undefined && isIpv4(host) ? { loadBalancerIP: host } : {}),
  } as const;
}

/** Returns the settings for a Service that users or their resolvers connect to. Services that share an address must have matching settings. */
export function publicService(context: SiteContext, host: string | undefined) {
  const shared = sharedAddress(context, context.fleet, host);
  return {
    metadata: shared === undefined ? internalWhereOwn(context, host) : { annotations: shared.annotations },
    spec: {
      ...loadBalancer(host),
      ...(shared === undefined ? {} : { externalTrafficPolicy: shared.externalTrafficPolicy }),
    },
  };
}

/**
 * Users and resolvers may use the same address for the ingress, DNS and TCP components, which are separate Services with different ports. MetalLB
 * and Cilium allow this if all have the same key and none uses `Local`, which would require the same pods.
 * https://metallb.io/usage/#ip-address-sharing , https://docs.cilium.io/en/stable/network/lb-ipam/#sharing-keys
 */
export function sharedAddress(
  { platform, addresses }: Pick<SiteContext, "platform" | "addresses">,
  { application }: Pick<Fleet, "application">,
  host = addresses.ingress?.host,
) {
  const { ingress, dns } = addresses;
  const isShared =
    host === ingress?.host &&
    (dns?.host === host || application.components.some(({ exposure }) => exposure?.protocol === "tcp"));
  if (platform.kind !== "kubernetes" || isAks(platform) || !isIpv4(host ?? "") || !isShared) return undefined;
  const key = `holdfast-${host ?? ""}`;
  return {
    annotations: { "lbipam.cilium.io/sharing-key": key, "metallb.universe.tf/allow-shared-ip": key },
    externalTrafficPolicy: "Cluster",
  } as const;
}

/** An address in the site's own network needs an internal load balancer. A public load balancer would never assign it. */
function internalWhereOwn(context: SiteContext, host: string | undefined) {
  const { fleet, name } = context;
  const network = [...fleet.sites, ...(fleet.witness ? [fleet.witness] : [])].find(
    (each) => each.name === name,
  )?.network;
  return isInRanges(host ?? "", network?.addressSpaces ?? []) ? internalOnly(context, host) : {};
}

/**
 * On Azure, load balancers are public by default, but site-to-site addresses must stay private. AKS reads the address from an annotation
 * and may stop supporting `loadBalancerIP`, which is deprecated in Kubernetes. The Hub's older provider needs it.
 * https://cloud-provider-azure.sigs.k8s.io/topics/loadbalancer/#loadbalancer-annotations
 */
export function internalOnly(context: SiteContext, host = context.addresses.peering.dataHost) {
  const { platform } = context;
  if (platform.kind !== "azure-stack-hub" && !isAks(platform)) return {};
  return {
    annotations: {
      [`${AZURE}-internal`]: "true",
      ...(isAks(platform) && parseIpv4(host ?? "") !== undefined ? { [`${AZURE}-ipv4`]: host } : {}),
    },
  };
}

const AZURE = "service.beta.kubernetes.io/azure-load-balancer";
