import * as z from "zod";
import { applicationPackage } from "./packages.ts";
import * as s from "./scalars.ts";

const componentPort = z
  .strictObject({
    name: z
      .string({ error: "expected a port name of at most 15 lowercase letters, digits and hyphens" })
      .regex(/^(?=.{1,15}$)(?=.*[a-z])[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/, {
        error: "expected a port name of at most 15 lowercase letters, digits and hyphens",
      })
      .meta({ description: "Name of the port, for probes and exposure." }),
    port: s.tcpPort().meta({ description: "Port on which the container listens." }),
    servicePort: s
      .tcpPort()
      .exactOptional()
      .meta({ description: "Port of the service; default: the container's port." }),
  })
  .meta({ id: "ComponentPort" });

const replicas = z
  .union(
    [
      s.integer(0, 1_000).transform((count) => ({ kind: "fixed" as const, count })),
      z
        .strictObject({
          min: s.integer(1, 1_000).meta({ description: "Minimum number of replicas." }),
          max: s.integer(1, 1_000).meta({ description: "Maximum number of replicas." }),
          targetCpu: s
            .percent()
            .prefault("70%")
            .meta({ description: "Target for autoscaling: CPU in use as a percentage of the request." }),
        })
        .transform(({ min, max, targetCpu }) => ({
          kind: "autoscaled" as const,
          min,
          max,
          targetCpuPercent: targetCpu,
        })),
    ],
    { error: "expected a number of replicas, or { min, max, targetCpu }" },
  )
  .meta({ description: "Replicas at each site: a number, or { min, max, targetCpu } to scale by CPU." });

export const resources = z
  .strictObject({
    requests: z
      .strictObject({
        cpu: s.cpu().meta({ description: "CPU reserved for one replica, for example 250m." }),
        memory: s.bytes().meta({ description: "Memory reserved for one replica, for example 64Mi." }),
      })
      .meta({ description: "Reserved resources, used by the scheduler." }),
    limits: z
      .strictObject({
        cpu: s.cpu().exactOptional().meta({ description: "CPU limit for one replica." }),
        memory: s.bytes().meta({ description: "Memory limit for one replica; above it, the container is killed." }),
      })
      .meta({ description: "Maximum resources." }),
  })
  .meta({ id: "Resources", description: "Resources of one replica." });

const probe = z
  .strictObject({
    protocol: s.choice(["http", "grpc", "tcp"]).prefault("http").meta({
      description: "`http` sends a request, `grpc` uses the gRPC health service, and `tcp` opens a connection.",
    }),
    path: s
      .httpPath()
      .exactOptional()
      .meta({ description: "For `http`: path that returns a status from 200 to 399 if the container is healthy." }),
    port: z.string().meta({ description: "Name of a port of the component." }),
    period: s.wholeSeconds(1, 3_600).prefault("10s").meta({ description: "Time between probes." }),
    timeout: s.wholeSeconds(1, 300).prefault("1s").meta({ description: "Timeout for each probe." }),
    failureThreshold: s
      .integer(1, 100)
      .prefault(3)
      .meta({ description: "Number of consecutive failures after which the probe counts as failed." }),
    initialDelay: s.wholeSeconds(0, 3_600).prefault("0s").meta({ description: "Delay before the first probe." }),
  })
  .refine(({ protocol, path }) => (protocol === "http") === (path !== undefined), {
    error: "expected a `path` with protocol http, and none with grpc or tcp",
  })
  .meta({ id: "Probe", description: "A Kubernetes probe." });

const secretReference = z
  .strictObject({
    env: s
      .line()
      .regex(/^[A-Za-z_][A-Za-z0-9_]*$/, { error: "expected the name of an environment variable" })
      .meta({ description: "Name of the environment variable." }),
    secret: s.objectName().meta({ description: "Name of the Kubernetes Secret." }),
    key: s
      .line()
      .regex(/^[-._A-Za-z0-9]+$/, { error: "expected a key of a Kubernetes Secret" })
      .meta({ description: "Key in the Secret." }),
  })
  .meta({
    id: "SecretReference",
    description: "A value from a Kubernetes Secret. The file never contains the value itself.",
  });

const exposedPath = z
  .union(
    [
      s.httpPath().transform((path) => ({ path, match: "prefix" as const })),
      z.strictObject({
        path: s.httpPath().meta({ description: "URL path." }),
        match: s
          .choice(["prefix", "exact"])
          .prefault("prefix")
          .meta({ description: "`prefix` includes all paths below it, `exact` doesn't." }),
      }),
    ],
    { error: "expected a path, or { path, match }" },
  )
  .meta({ description: "A path, or { path, match }." });

const patchOf = (what: string, examples: string) =>
  z
    .strictObject({
      metadata: z
        .strictObject({ labels: texts("Labels to add."), annotations: texts("Annotations to add.") })
        .exactOptional()
        .meta({ description: "Labels and annotations." }),
      spec: z
        .record(z.string(), z.unknown())
        .exactOptional()
        .meta({ description: `Fields of the ${what}'s \`spec\`: ${examples}.` }),
    })
    .exactOptional();

const texts = (description: string) => z.record(z.string(), s.lines(100_000)).exactOptional().meta({ description });

const patch = z
  .strictObject({
    pod: patchOf("pod", "volumes, init containers, sidecars, a command").meta({
      description: "Patch for the component's pods.",
    }),
    ingress: patchOf("Ingress", "additional hosts, a default backend").meta({
      description: "Patch for the Ingress, for example annotations that set the maximum request size.",
    }),
  })
  .meta({
    id: "Patch",
    description:
      "Kubernetes fields that the fleet file doesn't cover, merged like `kubectl patch --type strategic`: list items are matched by name, and `null` removes a field.",
  });

const jobCommand = {
  command: z
    .array(s.lines(10_000))
    .prefault([])
    .meta({ description: "Program and arguments, instead of the image's entry point." }),
  args: z.array(s.lines(10_000)).prefault([]).meta({ description: "Arguments for the image's entry point." }),
};

const namesProgram = ({ command, args }: { readonly command: readonly string[]; readonly args: readonly string[] }) =>
  command.length + args.length > 0;
const NO_PROGRAM = { error: "expected `command` or `args`; otherwise it would run the component itself" };

const migration = z.strictObject(jobCommand).refine(namesProgram, NO_PROGRAM).meta({
  id: "Migration",
  description:
    "Runs once per release, before any site gets the new pods: at the site of the primary, with the component's image, configuration and secrets.",
});

const cronJob = z
  .strictObject({
    name: s
      .label()
      .max(52, {
        error: "expected a name of at most 52 characters, because Kubernetes appends a timestamp to each job's name",
      })
      .meta({ description: "Name of the Kubernetes CronJob." }),
    schedule: s.cron().meta({ description: 'Schedule, for example "0 6 * * 1-5".' }),
    timeZone: s.timeZone().prefault("Etc/UTC").meta({ description: "Time zone of the schedule." }),
    ...jobCommand,
    sites: z
      .union([s.choice(["primary", "all"]), z.array(s.siteName()).min(1)], {
        error: "expected primary, all, or a list of sites",
      })
      .prefault("primary")
      .meta({
        description:
          "Sites where the job runs. With `primary`, it runs only at the primary's site, and moves with the primary after a failover. The store is the first PostgreSQL store in `connectsTo`.",
      }),
  })
  .refine(namesProgram, NO_PROGRAM)
  .meta({
    id: "CronJob",
    description:
      "Runs on a schedule, with the component's image, configuration, secrets and resources. Runs never overlap.",
  });

const component = z
  .strictObject({
    name: s.label().meta({ description: "Name of the component and of its service." }),
    image: z
      .string({ error: "expected an image such as registry.example/ratings-web:1.0.0" })
      .max(500)
      .regex(/^[A-Za-z0-9][A-Za-z0-9._/:@-]*$/, {
        error: "expected an image such as registry.example/ratings-web:1.0.0",
      })
      .meta({
        description:
          "Registry, repository and tag or digest. Use tags that never change, so that all sites run the same version.",
      }),
    args: z.array(s.lines(10_000)).prefault([]).meta({ description: "Arguments of the container." }),
    ports: z.array(componentPort).prefault([]).meta({ description: "Ports on which the container listens." }),
    replicas: replicas.prefault(2),
    resources,
    probes: z
      .strictObject({
        readiness: probe
          .exactOptional()
          .meta({ description: "The container gets requests only while this probe succeeds." }),
        liveness: probe.exactOptional().meta({ description: "The container is restarted if this probe fails." }),
        startup: probe
          .exactOptional()
          .meta({ description: "The other probes start after this one has succeeded once." }),
      })
      .prefault({})
      .meta({ description: "Kubernetes health checks." }),
    configuration: z
      .record(
        z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, { error: "expected the name of an environment variable" }),
        z
          .union([s.lines(100_000), z.number(), z.boolean()], {
            error: "expected a string, a number, true or false",
          })
          .transform(String),
      )
      .prefault({})
      .meta({
        description:
          "Environment variables in plain text. `${site}` is replaced by the site's name. Use `secrets` for passwords and keys.",
      }),
    secrets: z
      .array(secretReference)
      .prefault([])
      .meta({ description: "Environment variables from Kubernetes Secrets." }),
    exposure: z
      .strictObject({
        port: z.string().meta({ description: "Name of a port of the component." }),
        protocol: s.choice(["http", "grpc", "tcp"]).prefault("http").meta({
          description:
            "`grpc` needs TLS with NGINX. `tcp` opens the port itself (its `servicePort`) at each site's ingress address, without the ingress controller.",
        }),
        hosts: z
          .array(s.dnsName())
          .min(1, { error: "expected at least one host" })
          .exactOptional()
          .meta({ description: "Host names of this component, in `traffic.zone`; default: `traffic.host`." }),
        paths: z
          .array(exposedPath)
          .min(1, { error: "expected at least one path" })
          .exactOptional()
          .meta({ description: "URL paths of this component; default: all." }),
      })
      .refine(({ protocol, hosts, paths }) => protocol !== "tcp" || (hosts === undefined && paths === undefined), {
        error: "expected neither `hosts` nor `paths` with protocol tcp, which doesn't support them",
      })
      .exactOptional()
      .meta({ id: "Exposure", description: "How users reach the component." }),
    service: s
      .choice(["cluster", "load-balancer"])
      .prefault("cluster")
      .meta({ description: "`load-balancer` uses one of a Hub's few public addresses: prefer `exposure`." }),
    connectsTo: z.array(z.string()).prefault([]).meta({
      description: "Components and stores that it connects to. The network policy allows no others.",
    }),
    terminationGrace: s
      .wholeSeconds(0, 3_600)
      .prefault("30s")
      .meta({ description: "Time allowed for shutdown after SIGTERM." }),
    migration: migration.exactOptional(),
    cronJobs: z.array(cronJob).prefault([]).meta({ description: "Scheduled jobs of the component." }),
    patch: patch.exactOptional(),
  })
  .meta({ id: "Component", description: "A part of the application, which runs at every site." });

/** Versions as in https://semver.org, but without build metadata, because tags in a registry can't contain `+`. */
const SEMANTIC_VERSION =
  /^(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)(?:-(?:0|[1-9]\d*|\d*[A-Za-z-][0-9A-Za-z-]*)(?:\.(?:0|[1-9]\d*|\d*[A-Za-z-][0-9A-Za-z-]*))*)?$/;

export const application = z
  .strictObject({
    name: s.label().meta({ description: "Name of the application." }),
    namespace: s.label().exactOptional().meta({ description: "Kubernetes namespace; default the application's name." }),
    version: z
      .string({ error: "expected a version such as 1.4.0" })
      .max(100, { error: "expected a version such as 1.4.0" })
      .regex(SEMANTIC_VERSION, { error: "expected a version such as 1.4.0" })
      .prefault("0.1.0")
      .meta({
        description: "Version of the application's Helm chart (https://semver.org). Increase it with every change.",
      }),
    components: z.array(component).prefault([]).meta({ description: "Containers of the application." }),
    packages: z.array(applicationPackage).prefault([]).meta({
      description: "Parts that are deployed with Helm, Kustomize or plain manifests.",
    }),
  })
  .meta({ id: "Application", description: "The application, which runs at every site." });
