import { cronJobStores } from "@holdfast/fleet";
import {
  SYSTEM_NAMESPACE,
  CONTROLLER_CONFIG,
  CONTROLLER_NAME,
  DNS_SERVICE,
  controllerPorts,
  labelsOf,
  ownedLabels,
  selectorOf,
  workloadLabelsOf,
  secretNames,
  peerSecretName,
  primaryEndpoints,
} from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { grant } from "./access.ts";
import { identityOf } from "./context.ts";
import type { SiteContext } from "./context.ts";
import { disruptionBudget } from "./component.ts";
import { digest } from "./digest.ts";
import type { ControllersView } from "./controllers-view.ts";
import { controllerImage } from "./images.ts";
import { publicService } from "./load-balancer.ts";
import {
  criticalPriority,
  podIdentity,
  podSecurityContext,
  pullSecrets,
  sealedSecurityContext,
  spread,
  temporaryMount,
  temporaryVolume,
} from "./pods.ts";
import { isPostgresql, storesAt } from "./stores.ts";
import { peersToVote } from "./secrets.ts";

const CONFIG_MOUNT = "/etc/holdfast";
const CONTROLLER_REPLICAS = 2;

/**
 * holdfast's controller. It reads the agents' tokens from the stores' Secrets in the application's namespace, because a pod can't mount a Secret of
 * another namespace. Its role allows only these Secrets, by name.
 */
export function renderController(context: SiteContext, view: ControllersView): readonly Manifest[] {
  const identity = identityOf(context, {
    name: CONTROLLER_NAME,
    component: "controller",
    version: controllerImage(context.fleet.registry).version,
  });
  const selector = selectorOf(identity);
  const metadata = (name: string) => ({ name, namespace: SYSTEM_NAMESPACE, labels: labelsOf(identity) });
  const { role, name: site } = context;
  const config = `{"role": ${JSON.stringify(role)}, "site": ${JSON.stringify(site)}, "fleet": ${view.json}}\n`;
  return [
    {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: metadata(CONTROLLER_NAME),
      automountServiceAccountToken: false,
    },
    ...grant(metadata(CONTROLLER_NAME), [
      // ConfigMaps hold the status, which must survive restarts, and operators' requests.
      { apiGroups: [""], resources: ["configmaps"], verbs: [...READ, "create", "update", "patch"] },
      ...namedRule(
        "secrets",
        peersToVote(context).map(({ name }) => peerSecretName(name)),
        "get",
      ),
      // Lease of the active replica. RBAC can't check the name of a new object.
      { apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["create"] },
      {
        apiGroups: ["coordination.k8s.io"],
        resources: ["leases"],
        resourceNames: [CONTROLLER_NAME],
        verbs: [...READ, "update"],
      },
    ]),
    { apiVersion: "v1", kind: "ConfigMap", metadata: metadata(CONTROLLER_CONFIG), data: { "config.json": config } },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: metadata(CONTROLLER_NAME),
      spec: {
        type: "ClusterIP",
        selector,
        ports: [{ name: "http", port: controllerPorts.http, targetPort: "http", protocol: "TCP" }],
      },
    },
    ...(context.fleet.traffic.provider === "holdfast-dns"
      ? [renderDnsService(context, metadata(DNS_SERVICE), selector)]
      : []),
    renderDeployment(
      context,
      { name: CONTROLLER_NAME, namespace: SYSTEM_NAMESPACE, labels: workloadLabelsOf(identity) },
      selector,
      digest(`${role} ${site} ${view.digest}`),
    ),
    disruptionBudget(selector, metadata(CONTROLLER_NAME)),
  ];
}

function renderDnsService(
  context: SiteContext,
  metadata: Manifest["metadata"],
  selector: Readonly<Record<string, string>>,
): Manifest {
  const service = publicService(context, context.addresses.dns?.host);
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: { ...metadata, ...service.metadata },
    spec: {
      ...service.spec,
      selector,
      ports: [
        { name: "dns", port: 53, targetPort: "dns", protocol: "UDP" },
        { name: "dns-tcp", port: 53, targetPort: "dns-tcp", protocol: "TCP" },
      ],
    },
  };
}

const READ = ["get", "list", "watch"];

/** Permissions of the controller in the application's namespace. */
export function renderControllerAccess(context: SiteContext): readonly Manifest[] {
  const { application, name: fleet } = context.fleet;
  const stores = storesAt(context).filter(isPostgresql);
  const labels = ownedLabels({ fleet, site: context.name });
  return grant({ name: CONTROLLER_NAME, namespace: application.namespace, labels }, [
    { apiGroups: [""], resources: ["pods"], verbs: READ },
    ...(stores.length === 0 ? [] : endpointRules(stores.map((store) => primaryEndpoints(store.name)))),
    ...namedRule(
      "secrets",
      stores.map((store) => secretNames(store.name).system),
      "get",
    ),
    // The controller starts the Jobs of cron jobs that follow a primary. Their names contain a timestamp, so RBAC can't list them.
    ...(cronJobStores(context.fleet).some((store) => stores.some(({ name }) => name === store))
      ? [{ apiGroups: ["batch"], resources: ["jobs"], verbs: [...READ, "patch", "delete"] }]
      : []),
  ]);
}

/** Permissions for the `<store>-rw` endpoints, which point to the primary. */
function endpointRules(resourceNames: readonly string[]): readonly unknown[] {
  const slices = { apiGroups: ["discovery.k8s.io"], resources: ["endpointslices"] };
  return [
    { ...slices, verbs: ["create"] },
    { ...slices, resourceNames, verbs: [...READ, "patch"] },
  ];
}

/** Returns no rule if the list of names is empty, because the rule would match all objects. */
function namedRule(resource: string, resourceNames: readonly string[], verb: string): readonly unknown[] {
  return resourceNames.length === 0 ? [] : [{ apiGroups: [""], resources: [resource], resourceNames, verbs: [verb] }];
}

function renderDeployment(
  context: SiteContext,
  metadata: Manifest["metadata"],
  selector: Readonly<Record<string, string>>,
  configDigest: string,
): Manifest {
  const { fleet } = context;
  const dns = fleet.traffic.provider === "holdfast-dns";
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata,
    spec: {
      // One replica is active. The other takes over before the lease expires, so a restart, upgrade or drain doesn't move the primary.
      replicas: CONTROLLER_REPLICAS,
      strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
      revisionHistoryLimit: 3,
      selector: { matchLabels: selector },
      template: {
        metadata: { labels: metadata.labels, annotations: { "holdfast.dev/config-digest": configDigest } },
        spec: {
          serviceAccountName: CONTROLLER_NAME,
          automountServiceAccountToken: true,
          enableServiceLinks: false,
          ...pullSecrets(fleet.registry),
          ...criticalPriority,
          securityContext: podSecurityContext(context),
          topologySpreadConstraints: spread(selector),
          terminationGracePeriodSeconds: 10,
          // After the loss of a node, its controller moves within seconds instead of the default of five minutes.
          tolerations: ["not-ready", "unreachable"].map((state) => ({
            key: `node.kubernetes.io/${state}`,
            operator: "Exists",
            effect: "NoExecute",
            tolerationSeconds: 15,
          })),
          containers: [
            {
              name: "controller",
              image: controllerImage(fleet.registry).image,
              ports: [
                ...(dns
                  ? [
                      { name: "dns", containerPort: controllerPorts.dns, protocol: "UDP" },
                      { name: "dns-tcp", containerPort: controllerPorts.dns, protocol: "TCP" },
                    ]
                  : []),
                { name: "http", containerPort: controllerPorts.http, protocol: "TCP" },
                { name: "probes", containerPort: controllerPorts.probes, protocol: "TCP" },
              ],
              env: [
                ...podIdentity,
                { name: "CONFIG_FILE", value: `${CONFIG_MOUNT}/config.json` },
                ...(dns ? [{ name: "DNS_PORT", value: String(controllerPorts.dns) }] : []),
                { name: "HTTP_PORT", value: String(controllerPorts.http) },
                { name: "PROBES_PORT", value: String(controllerPorts.probes) },
              ],
              readinessProbe: {
                httpGet: { path: "/readyz", port: "probes" },
                periodSeconds: 2,
                timeoutSeconds: 2,
                failureThreshold: 3,
              },
              livenessProbe: {
                httpGet: { path: "/livez", port: "probes" },
                periodSeconds: 10,
                timeoutSeconds: 5,
                failureThreshold: 3,
              },
              // The request also reserves CPU on a busy node: a renewal takes a few milliseconds and must not be delayed.
              resources: { requests: { cpu: "200m", memory: "96Mi" }, limits: { memory: "256Mi" } },
              securityContext: sealedSecurityContext,
              volumeMounts: [{ name: "config", mountPath: CONFIG_MOUNT, readOnly: true }, temporaryMount],
            },
          ],
          volumes: [{ name: "config", configMap: { name: CONTROLLER_CONFIG } }, temporaryVolume],
        },
      },
    },
  };
}
