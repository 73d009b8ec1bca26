import { gatewayOf } from "@holdfast/fleet";
import type { Component, Probe, Store } from "@holdfast/fleet";
import { contentName, selectorOf, workloadLabelsOf, secretNames } from "@holdfast/fleet/cluster-objects";
import type { Identity } from "@holdfast/fleet/cluster-objects";
import type { SiteContext } from "./context.ts";
import { digest } from "./digest.ts";
import {
  containerSecurityContext,
  criticalPriority,
  fromSecret,
  podIdentity,
  podSecurityContext,
  pullSecrets,
  resourcesOf,
  spread,
} from "./pods.ts";
import { patchRendered } from "./strategic-merge.ts";
import { secretVolume, SECRET_MOUNTS } from "./postgresql.ts";
import { authorityFile, authorityFolder, isPostgresql, storesOf } from "./stores.ts";

/** Renders a component's pod template, with the fleet file's patches applied. */
export function podTemplate(
  context: SiteContext,
  component: Component,
  identity: Identity,
  configuration: Readonly<Record<string, string>> | undefined,
) {
  const selector = selectorOf(identity);
  const { probes } = component;
  // Without a server at this site, a PostgreSQL store has no Secret here.
  const stores = storesOf(context.fleet, component).filter(
    (store) => !isPostgresql(store) || store.sites.includes(context.name),
  );
  const direct = stores.filter(({ name }) => component.connectsTo.includes(name));
  const servedStore = stores.find((store) => gatewayOf(store) === component.name);
  const gateway = gatewayCertificate(servedStore);
  const volumes = [...stores.map(authorityVolume), ...gateway.volumes];
  const volumeMounts = [
    ...stores.map(({ name }) => ({ name: `${name}-ca`, mountPath: authorityFolder(name), readOnly: true })),
    ...gateway.volumeMounts,
  ];
  return patchRendered(
    {
      metadata: { labels: workloadLabelsOf(identity), ...databaseSites(stores) },
      spec: {
        serviceAccountName: component.name,
        automountServiceAccountToken: false,
        enableServiceLinks: false,
        ...(servedStore && criticalPriority),
        ...pullSecrets(context.fleet.registry),
        securityContext: podSecurityContext(context),
        terminationGracePeriodSeconds: component.terminationGraceSeconds,
        topologySpreadConstraints: spread(selector),
        containers: [
          {
            name: component.name,
            image: component.image,
            ...(component.args.length === 0 ? {} : { args: component.args }),
            ...(component.ports.length === 0
              ? {}
              : {
                  ports: component.ports.map(({ name, containerPort }) => ({
                    name,
                    containerPort,
                    protocol: "TCP",
                  })),
                }),
            ...(configuration === undefined
              ? {}
              : { envFrom: [{ configMapRef: { name: configurationName(component.name, configuration) } }] }),
            env: [
              ...podIdentity,
              ...postgresqlEnvironment(direct).filter(({ name }) => !(name in component.configuration)),
              ...component.secrets.map(({ env, secret, key }) => fromSecret(env, secret, key)),
              ...gateway.env,
            ],
            ...(probes.startup === undefined ? {} : { startupProbe: renderProbe(probes.startup, component.ports) }),
            ...(probes.readiness === undefined
              ? {}
              : { readinessProbe: renderProbe(probes.readiness, component.ports) }),
            ...(probes.liveness === undefined ? {} : { livenessProbe: renderProbe(probes.liveness, component.ports) }),
            ...preStopDelay(component),
            resources: resourcesOf(component.resources),
            securityContext: containerSecurityContext,
            ...(volumeMounts.length === 0 ? {} : { volumeMounts }),
          },
        ],
        ...(volumes.length === 0 ? {} : { volumes }),
      },
    },
    component.patch?.pod,
  );
}

/**
 * The name contains a digest of the content. Pods read their environment when they start: if the ConfigMap were changed in place, an old pod that
 * restarts during a failed rollout would get the new configuration. `apply` deletes the old ConfigMap when the new pods are ready.
 */
export function configurationName(component: string, configuration: Readonly<Record<string, string>>): string {
  return contentName(component, digest(JSON.stringify(configuration)));
}

/** The servers' certificates are signed by their own authority, which images don't trust by default. Only its certificate is mounted, not the servers' key. */
function authorityVolume(store: Store) {
  const { application, tls } = secretNames(store.name);
  return {
    name: `${store.name}-ca`,
    secret: { secretName: isPostgresql(store) ? application : tls, items: [{ key: "ca.crt", path: "ca.crt" }] },
  };
}

/** A MongoDB gateway has the certificate of its site's server. Mounted as files, so that a renewed certificate needs no restart. */
function gatewayCertificate(store: Store | undefined) {
  if (store === undefined || !isPostgresql(store)) return { env: [], volumeMounts: [], volumes: [] };
  return {
    env: [
      { name: "TLS_DIR", value: SECRET_MOUNTS.tls },
      ...(store.tls === "require" ? [] : [{ name: "TLS_MODE", value: store.tls }]),
    ],
    volumeMounts: [{ name: "tls-secret", mountPath: SECRET_MOUNTS.tls, readOnly: true }],
    volumes: [secretVolume("tls-secret", secretNames(store.name).tls)],
  };
}

/** Restarts pods when a site is added, because programs that read the CA file only at startup would miss its authority. */
function databaseSites(stores: readonly Store[]) {
  const sites = new Set(stores.filter(isPostgresql).flatMap((store) => store.sites));
  return sites.size === 0 ? {} : { annotations: { "holdfast.dev/database-sites": [...sites].join(" ") } };
}

/** TLS variables for clients: libpq reads the first two, node-postgres the first and the last. One file contains the CAs of all stores. */
function postgresqlEnvironment(stores: readonly Store[]) {
  const found = stores.filter(isPostgresql);
  const [store] = found;
  if (store === undefined || found.some(({ tls }) => tls === "allow")) return [];
  return [
    { name: "PGSSLMODE", value: "verify-full" },
    { name: "PGSSLROOTCERT", value: authorityFile(store.name) },
    { name: "NODE_EXTRA_CA_CERTS", value: authorityFile(store.name) },
  ];
}

/**
 * Keeps a terminating pod serving briefly, because endpoint changes take time to reach proxies. Otherwise users would see refused
 * connections during every rollout.
 */
function preStopDelay({ ports, terminationGraceSeconds }: Component) {
  const seconds = Math.min(5, Math.floor(terminationGraceSeconds / 3));
  return ports.length === 0 || seconds === 0 ? {} : { lifecycle: { preStop: { sleep: { seconds } } } };
}

function renderProbe({ protocol, path, port, ...probe }: Probe, ports: Component["ports"]) {
  const { initialDelaySeconds, periodSeconds, timeoutSeconds, failureThreshold } = probe;
  const times = { initialDelaySeconds, periodSeconds, timeoutSeconds, failureThreshold };
  switch (protocol) {
    case "http":
      return { httpGet: { path, port }, ...times };
    case "tcp":
      return { tcpSocket: { port }, ...times };
    case "grpc":
      // Kubernetes requires a number here.
      return { grpc: { port: ports.find(({ name }) => name === port)?.containerPort }, ...times };
  }
}
