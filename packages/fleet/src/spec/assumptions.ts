/** Kinds of components that may fail, used by `assumptions.figures` and the fault analysis. */
export const componentKinds = {
  "data-centre": "A data centre with its power and cooling.",
  "cloud-region": "A region of a public cloud.",
  hub: "An Azure Stack Hub as a whole.",
  site: "Hosts, storage and network of a cluster that isn't on a Hub.",
  witness: "Hosts, storage and network of the witness.",
  host: "A host of a Hub (a fault domain).",
  "control-plane-node": "A control-plane node.",
  "worker-node": "A worker node.",
  "control-plane": "Control plane of a cluster whose nodes aren't in the file.",
  workers: "All workers of a cluster whose nodes aren't in the file.",
  "vpn-gateway": "VPN gateway of a site.",
  link: "The connection between two sites.",
  database: "A database server with its volume, or an arbiter.",
  ingress: "Ingress controller of a site.",
  "dns-server": "DNS server of a site's controller.",
  "traffic-manager": "Azure Traffic Manager.",
  registry: "Container registry.",
  "identity-provider": "Identity provider for clusters and pipelines.",
  "certificate-issuer": "Certificate authority.",
  "secrets-store": "Vault that stores secrets.",
  "pipeline-service": "Service that runs the pipelines.",
  repository: "Git repository.",
  "agent-pool": "Pool of pipeline agents.",
  "backup-target": "Storage for backups.",
} as const;
export type ComponentKind = keyof typeof componentKinds;

/** User-supplied values that override the defaults in docs/reference/availability-figures.md. */
export interface Assumptions {
  readonly figures: Readonly<Partial<Record<ComponentKind, Figure>>>;
  /** Peak CPU of the whole application at one site while all sites are up; a CPU quantity. */
  readonly peakCpuPerSite?: string;
}

/** Either MTBF and MTTR, or an availability with an optional MTTR that overrides the default. */
export type Figure =
  | { readonly kind: "times"; readonly mtbfMs: number; readonly mttrMs: number }
  | { readonly kind: "availability"; readonly percent: number; readonly mttrMs?: number };
