import type { Manifest } from "../cluster-objects/index.ts";
import type { SiteName } from "./site-name.ts";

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
  /** Sites where it is deployed; undefined means all sites. */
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
