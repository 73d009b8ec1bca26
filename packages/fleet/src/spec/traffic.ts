import type { HostPort } from "./infrastructure.ts";
import type { SiteName } from "./site-name.ts";

export interface Traffic {
  /** DNS provider: the controllers' own DNS servers, or Azure Traffic Manager. */
  readonly provider: "holdfast-dns" | "azure-traffic-manager";
  /** Name and resource group of the profile; set with that provider. */
  readonly azureTrafficManager?: AzureTrafficManager;
  /** Zone that is delegated to the sites, for example `ratings.example`. */
  readonly zone: string;
  /** Host name for users, in the zone. */
  readonly host: string;
  /** Other host names of components. Undefined if there are none. `hostsOf` returns all. */
  readonly otherHosts?: readonly string[];
  readonly policy: TrafficPolicy;
  readonly ttlSeconds: number;
  readonly probe: TrafficProbe;
  /** What DNS returns if all sites appear down. */
  readonly whenAllDown: "answer-all" | "answer-none";
  readonly ingressController: IngressController;
  /** Mail address in the SOA record (RNAME). */
  readonly hostmaster: string;
  /** TLS at the ingress; `none` must be set explicitly. */
  readonly tls:
    | { readonly kind: "none" }
    | { readonly kind: "secret"; readonly secret: string }
    | { readonly kind: "cert-manager"; readonly issuer: string; readonly solver?: CertificateSolver };
}

/**
 * `f5-nginx`: https://github.com/nginx/kubernetes-ingress . `ingress-nginx`: https://github.com/kubernetes/ingress-nginx , retired in March 2026
 * and only for existing installations.
 */
export type IngressController = "f5-nginx" | "traefik" | "ingress-nginx";

/** How cert-manager proves control of the host name. Undefined if the ClusterIssuer is created separately. */
export type CertificateSolver =
  | { readonly kind: "http-01"; readonly email: string; readonly server: string }
  | Dns01Solver
  /** The Secret contains the certificate and key of the authority: `tls.crt`, `tls.key`. */
  | { readonly kind: "private-ca"; readonly secret: string };

export interface Dns01Solver {
  readonly kind: "dns-01";
  readonly email: string;
  /** ACME directory. */
  readonly server: string;
  readonly provider: "azure-dns" | "rfc2136";
  /** Name of the Kubernetes Secret with credentials for changing the zone. */
  readonly secret: string;
  readonly zone: string;
  /** The server for DNS updates; set with rfc2136. */
  readonly nameserver?: HostPort;
}

/** How users are routed. `sites` defaults to all sites. */
export type TrafficPolicy =
  | SimpleTrafficPolicy
  | {
      readonly kind: "nested";
      /** How a child is chosen. Its own policy then chooses the site. */
      readonly by: "priority" | "weighted" | "performance" | "geographic";
      readonly children: readonly TrafficChild[];
    };

export type SimpleTrafficPolicy =
  | { readonly kind: "priority"; readonly order: readonly SiteName[] }
  | { readonly kind: "weighted"; readonly weights: Readonly<Record<string, number>> }
  | { readonly kind: "performance"; readonly sites: readonly SiteName[] }
  | {
      readonly kind: "geographic";
      readonly regions: Readonly<Record<string, readonly string[]>>;
      readonly world: SiteName;
    }
  | {
      readonly kind: "subnet";
      readonly subnets: Readonly<Record<string, readonly string[]>>;
      readonly fallback?: SiteName;
    }
  | { readonly kind: "multi-value"; readonly maxAnswers: number; readonly sites: readonly SiteName[] };

export interface TrafficChild {
  readonly name: string;
  /** Minimum number of healthy sites. Below it, the child profile counts as down. */
  readonly minHealthy: number;
  /** For `by: weighted`. */
  readonly weight: number;
  /** For `by: geographic`: country or region codes; one child has WORLD. */
  readonly regions: readonly string[];
  readonly policy: SimpleTrafficPolicy;
}

export interface AzureTrafficManager {
  /** The profile's name is `<relativeName>.trafficmanager.net`. */
  readonly relativeName: string;
  readonly resourceGroup: string;
}

export interface TrafficProbe {
  readonly path: string;
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** Consecutive failures before a site is considered down. */
  readonly fall: number;
  /** Consecutive successes before it is considered up again. */
  readonly rise: number;
}
