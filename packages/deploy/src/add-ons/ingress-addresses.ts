import { isIpv4 } from "@holdfast/fleet";
import type { Fleet, Member } from "@holdfast/fleet";
import { isAks, sharedAddress } from "../manifests/index.ts";

/** Settings for the Service of any ingress controller. */
export interface IngressAddresses {
  readonly users: ServiceAddress;
  /** A second address for the probes of other sites, if it differs from the users' address. */
  readonly peers?: ServiceAddress;
}

export interface ServiceAddress {
  /** Undefined: the load balancer chooses an address. */
  readonly loadBalancerIP?: string;
  readonly annotations: Readonly<Record<string, string>>;
  /** `Local` preserves users' addresses for the access log. A shared address doesn't support it. */
  readonly externalTrafficPolicy: "Local" | "Cluster";
}

/** Includes the annotations that the platform's load balancers need. */
export function ingressAddresses({
  fleet,
  member,
}: {
  readonly fleet: Fleet;
  readonly member: Member;
}): IngressAddresses {
  const { platform, addresses } = member;
  const host = addresses.ingress?.host ?? "";
  const onHub = platform.kind === "azure-stack-hub";
  const label = onHub ? dnsLabel(host, platform) : undefined;
  const peers = addresses.peering.ingress?.host;
  const shared = sharedAddress(member, fleet);
  const isAzure = onHub || isAks(platform);
  return {
    users: {
      ...fixed(host),
      annotations: {
        ...(onHub && isPrivate(host) ? INTERNAL : {}),
        // The Hub creates the host name <label>.<region>.cloudapp.<suffix>.
        ...(label === undefined ? {} : { "service.beta.kubernetes.io/azure-dns-label-name": label }),
        ...shared?.annotations,
      },
      externalTrafficPolicy: shared?.externalTrafficPolicy ?? "Local",
    },
    ...(peers !== undefined && peers !== host
      ? { peers: { ...fixed(peers), annotations: isAzure ? INTERNAL : {}, externalTrafficPolicy: "Local" } }
      : {}),
  };
}

/** Returns values in the format of charts, without empty keys. */
export function annotationsOf({ annotations }: ServiceAddress): { annotations?: Readonly<Record<string, string>> } {
  return Object.keys(annotations).length === 0 ? {} : { annotations };
}

const INTERNAL = { "service.beta.kubernetes.io/azure-load-balancer-internal": "true" };

function fixed(host: string): { loadBalancerIP?: string } {
  return isIpv4(host) ? { loadBalancerIP: host } : {};
}

function dnsLabel(host: string, { region, suffix }: { readonly region: string; readonly suffix: string }) {
  const end = `.${region}.cloudapp.${suffix}`;
  return host.endsWith(end) ? host.slice(0, -end.length) : undefined;
}

/** RFC 1918. */
function isPrivate(host: string): boolean {
  return isIpv4(host) && /^(?:10\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.)/.test(host);
}
