import type { Manifest } from "../cluster-objects/index.ts";
import type { Assumptions } from "./assumptions.ts";
import type { Cluster, Network, Platform, Quotas } from "./infrastructure.ts";
import type { Access, Backup, Delivery, Maintenance, Monitoring, Suppression } from "./operations.ts";
import type { SiteName } from "./site-name.ts";

/**
 * The parsed fleet, with all defaults and valid references. Only `parseFleet` creates it, so other code doesn't check it again.
 * docs/reference/fleet-file.md is generated from the schema in this folder.
 */
export interface Fleet {
  readonly name: string;
  /** Reasons for running on premises, documented for later decisions. */
  readonly drivers: readonly Driver[];
  readonly objectives: Objectives;
  /** At least one, in the order of the file. */
  readonly sites: readonly Site[];
  readonly witness?: Witness;
  readonly links: readonly Link[];
  readonly application: Application;
  readonly stores: readonly Store[];
  readonly traffic: Traffic;
  readonly backups: readonly Backup[];
  readonly registry: Registry;
  readonly addons: Addons;
  readonly monitoring: Monitoring;
  readonly delivery: Delivery;
  readonly access: Access;
  readonly maintenance: Maintenance;
  /** Assumptions for predictions. */
  readonly assumptions: Assumptions;
  /** Findings that `holdfast check` suppresses. */
  readonly checks: { readonly suppress: readonly Suppression[] };
  /** Used only by `holdfast lab`. */
  readonly lab: LabSettings;
}

/** Registry for images. holdfast's own are `<server>/holdfast-controller`, `<server>/holdfast-postgres` and so on. */
export interface Registry {
  readonly server: string;
  readonly pullSecret?: string;
  readonly kind: "azure-container-registry" | "other";
  /** Repository for Helm charts, for example `oci://contoso.azurecr.io/helm`. */
  readonly charts?: string;
  /** Digests of holdfast's own images, each as `VERSION@sha256:...`. */
  readonly images?: Readonly<Partial<Record<OwnImageName, string>>>;
}

export type OwnImageName =
  "holdfast-controller" | "holdfast-postgres" | "holdfast-documentdb" | "holdfast-mongodb-gateway";

export type Driver = "location" | "latency" | "bandwidth" | "connectivity" | "regulation";

export type { SiteName };

/** Service level objectives. The design is checked against them. */
export interface Objectives {
  /** Percentage of a year, for example 99.95. */
  readonly availabilityPercent?: number;
  readonly rtoMs?: number;
  readonly rpoMs?: number;
}

export interface Site {
  readonly name: SiteName;
  readonly location: Location;
  readonly platform: Platform;
  /** Undefined if the cluster is managed externally. */
  readonly cluster?: Cluster;
  readonly network: Network;
  readonly quotas: Quotas;
  readonly addresses: SiteAddresses;
}

/** Votes and monitors. Runs no application and stores no personal data. */
export interface Witness {
  readonly name: SiteName;
  readonly location: Location;
  readonly platform: Platform;
  readonly network: Network;
  readonly addresses: SiteAddresses;
}

export interface Location {
  readonly hosting: "on-premises" | "public-cloud";
  /** Sites in the same data centre fail together. */
  readonly dataCentre: string;
  readonly region?: string;
  /** ISO 3166-1 alpha-2. */
  readonly country?: string;
  /** The closest Azure region, for latency routing in Traffic Manager. */
  readonly azureRegion?: string;
}

export interface HostPort {
  /** An IPv4 address or a DNS name. */
  readonly host: string;
  readonly port: number;
}

/** Addresses of a site. All are optional, because a design can be checked before the network exists. */
export interface SiteAddresses {
  /** Address for users in DNS; default port 80 (443 with TLS). */
  readonly ingress?: HostPort;
  /** Address of this site's DNS server; default port 53. */
  readonly dns?: HostPort;
  /** Addresses for the other sites and the witness, usually through a VPN. */
  readonly peering: {
    readonly ingress?: HostPort;
    readonly kubernetesApi?: HostPort;
    /** Host of the stores for other sites. Each store has its own `peeringPort`. */
    readonly dataHost?: string;
  };
}

export interface Link {
  readonly between: readonly [SiteName, SiteName];
  readonly kind: "vpn" | "public" | "direct";
  readonly latencyMs?: number;
  readonly bandwidthMbps?: number;
}

/** Helm charts that `holdfast apply` installs as prerequisites of the application. */
export interface Addons {
  readonly install: readonly AddonName[];
  /** Folder with the chart archives, relative to the fleet file. */
  readonly charts?: string;
}

export type AddonName =
  | "ingress-controller"
  | "cert-manager"
  | "metrics-server"
  | "monitoring"
  | "kured"
  | "external-secrets"
  | "database-operators";

export interface Application {
  readonly name: string;
  readonly namespace: string;
  /** Version of the application's Helm chart; https://semver.org */
  readonly version: string;
  /** In the order of the file. */
  readonly components: readonly Component[];
  /** In the order of the file. */
  readonly packages: readonly Package[];
}

export interface Component {
  readonly name: string;
  /** Registry, repository and tag or digest. */
  readonly image: string;
  readonly args: readonly string[];
  readonly ports: readonly ComponentPort[];
  readonly replicas: Replicas;
  readonly resources: Resources;
  readonly probes: { readonly readiness?: Probe; readonly liveness?: Probe; readonly startup?: Probe };
  /** Environment variables in plain text, stored in a ConfigMap. `${site}` is replaced by the site's name. */
  readonly configuration: Readonly<Record<string, string>>;
  readonly secrets: readonly SecretReference[];
  readonly exposure?: Exposure;
  /** `load-balancer` uses one of a Hub's few public addresses: prefer `exposure`. */
  readonly service: "cluster" | "load-balancer";
  /** Components and stores that this one connects to. The network policy allows only these. */
  readonly connectsTo: readonly string[];
  readonly terminationGraceSeconds: number;
  /** Runs once per release at the site of the primary, before any site gets the new pods. */
  readonly migration?: JobCommand;
  readonly cronJobs: readonly CronJob[];
  readonly patch?: { readonly pod?: ObjectPatch; readonly ingress?: ObjectPatch };
}

/** Command for a container with the component's image. At least one of the two isn't empty. */
export interface JobCommand {
  /** Replaces the image's entry point. */
  readonly command: readonly string[];
  readonly args: readonly string[];
}

export interface CronJob extends JobCommand {
  readonly name: string;
  readonly schedule: string;
  /** IANA name, for example `Europe/Berlin`. */
  readonly timeZone: string;
  /** `primary`: at the site of the primary of the component's PostgreSQL store (`primaryStoreOf`). */
  readonly sites: "primary" | "all" | readonly SiteName[];
}

/** A strategic merge patch for a rendered object. */
export interface ObjectPatch {
  readonly metadata?: {
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly spec?: Readonly<Record<string, unknown>>;
}

/** A part of the application that is defined by Kubernetes objects. */
export type Package = (HelmPackage | FolderPackage) & {
  readonly name: string;
  /** Components, packages and stores that its pods connect to. */
  readonly connectsTo: readonly string[];
  /** Undefined for every site. */
  readonly sites?: readonly SiteName[];
  /** Its objects at each site. Undefined until they have been rendered, because `parseFleet` runs no programs. */
  readonly objects?: Readonly<Record<SiteName, readonly Manifest[]>>;
};

export interface HelmPackage {
  readonly kind: "helm";
  /** A path relative to the fleet file, `oci://...`, or a name in `repository`. */
  readonly chart: string;
  readonly repository?: string;
  readonly version?: string;
  /** Relative to the fleet file; `${site}` is replaced by the site's name. */
  readonly values: readonly string[];
}

export interface FolderPackage {
  readonly kind: "kustomize" | "manifests";
  /** Relative to the fleet file; `${site}` is replaced by the site's name. */
  readonly folder: string;
}

export interface ComponentPort {
  readonly name: string;
  readonly containerPort: number;
  /** Port of the Service; default: the container's port. */
  readonly servicePort: number;
}

export type Replicas =
  | { readonly kind: "fixed"; readonly count: number }
  | { readonly kind: "autoscaled"; readonly min: number; readonly max: number; readonly targetCpuPercent: number };

/** Kubernetes quantities, as in the file. */
export interface Resources {
  readonly requests: { readonly cpu: string; readonly memory: string };
  readonly limits: { readonly cpu?: string; readonly memory: string };
}

export interface Probe {
  /** `tcp`: the port accepts connections; `grpc`: the gRPC health service reports SERVING. */
  readonly protocol: "http" | "grpc" | "tcp";
  /** For `http`. */
  readonly path?: string;
  /** Name of a port of the component. */
  readonly port: string;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
  readonly initialDelaySeconds: number;
}

/** An environment variable from a Kubernetes Secret. The file never contains the value. */
export interface SecretReference {
  readonly env: string;
  readonly secret: string;
  readonly key: string;
}

export interface Exposure {
  /** Name of a port of the component. */
  readonly port: string;
  /** `tcp` bypasses the ingress controller: the service port is opened at the site's ingress address. */
  readonly protocol: "http" | "grpc" | "tcp";
  /** Default: the host of `traffic`. Empty with `tcp`. */
  readonly hosts: readonly string[];
  /** Empty with `tcp`. */
  readonly paths: readonly { readonly path: string; readonly match: "prefix" | "exact" }[];
}

export type Store = PostgresqlStore | MongodbStore;

/**
 * A database run by holdfast, with one server per site; in a new fleet, the first site has the primary. Names of Secrets: `<name>-app` (username,
 * password, uri, read-uri) and `<name>-system` (superuser-password, replication-password, agent-token). Names of Services: `<name>-rw`,
 * `<name>-ro`, `<name>-peering`.
 */
export interface PostgresqlStore {
  /** Also used for `engine: documentdb`, which is PostgreSQL with an extension and a gateway. */
  readonly engine: "postgresql";
  /** The component that provides the MongoDB protocol; undefined if the application uses SQL. */
  readonly mongodbGateway?: string;
  readonly name: string;
  /** Contains personal data, which must not leave the premises. */
  readonly personalData: boolean;
  readonly database: string;
  readonly owner: string;
  /** In order of preference. */
  readonly sites: readonly SiteName[];
  readonly storage: { readonly size: string; readonly className?: string };
  readonly resources: Resources;
  /** Major version of PostgreSQL. */
  readonly version: number;
  /** Maximum connections of the application at a site; undefined: derived from the memory limit. */
  readonly connections?: number;
  /** Excludes parameters that holdfast sets. */
  readonly parameters: Readonly<Record<string, string | number | boolean>>;
  readonly extensions: readonly string[];
  /** Logins besides the owner. */
  readonly roles?: Readonly<Record<string, { readonly replication: boolean }>>;
  /** An ICU locale; undefined: text is sorted by code point. */
  readonly locale?: string;
  /** Port of this store at `addresses.peering.dataHost`, for other sites. */
  readonly peeringPort: number;
  /** `require`: only TLS. `prefer`: servers accept both, clients use TLS. `allow`: servers accept both, clients don't use TLS yet. */
  readonly tls: "require" | "prefer" | "allow";
  /** When a commit is acknowledged. `replicated`: a standby has it; `local-only`: the primary's disk has it. */
  readonly durability: "replicated" | "local-only";
  /** Whether a primary without a standby accepts writes. */
  readonly whenAlone: "continue" | "block";
  readonly failback: "automatic" | "approved";
  /** How long a recovered site must have been in sync before automatic failback makes it primary again. */
  readonly soakMs: number;
  readonly lease: { readonly renewMs: number; readonly ttlMs: number; readonly fenceMarginMs: number };
}

/** MongoDB elects its own primary. holdfast checks its votes, monitors it, and sends users to the right site. */
export interface MongodbStore {
  readonly engine: "mongodb";
  readonly name: string;
  /** Contains personal data, which must not leave the premises. */
  readonly personalData: boolean;
  readonly database: string;
  readonly replicaSet: string;
  readonly members: readonly MongodbMember[];
  readonly storage: { readonly size: string; readonly className?: string };
  readonly resources: Resources;
  /** Port of this site's first member at `addresses.peering.dataHost`, for other sites. Other members use the next ports. */
  readonly peeringPort: number;
  readonly electionTimeoutMs: number;
}

export interface MongodbMember {
  /** A site; for an arbiter also the witness. */
  readonly site: SiteName;
  readonly role: "data" | "arbiter";
  readonly votes: 0 | 1;
  readonly priority: number;
}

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
  /** The answer if all sites appear down. */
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

/** `sites`: default all. */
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
  /** Consecutive failures until a site is considered down. */
  readonly fall: number;
  /** Consecutive successes until it is considered up again. */
  readonly rise: number;
}

export interface LabSettings {
  /** Maps image repositories (without tags) to local commands, for your own application. */
  readonly images: Readonly<Record<string, { readonly command: readonly string[] }>>;
  readonly user: LabUser;
}

/** Requests of the lab's simulated user. */
export interface LabUser {
  /** Paths to request in turn. Default: `/`, 4 per second. */
  readonly reads: readonly string[];
  readonly readsPerSecond: number;
  /** JSON bodies to send in turn; default none. */
  readonly writes: readonly { readonly path: string; readonly body: string }[];
  readonly writesPerSecond: number;
}
