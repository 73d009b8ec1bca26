import { clientsOf, peeringPorts, peersWith } from "@holdfast/deploy/manifests";
import type { SiteContext } from "@holdfast/deploy/manifests";
import type { Store } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/fleet/cluster-objects";

type Rule = Readonly<Record<string, unknown>>;

interface OperatedPods {
  /** Label with the name of the operator's cluster. */
  readonly label: string;
  readonly port: number;
  readonly operatorNamespace: string;
  /** Ports of object storage. */
  readonly backupPorts: readonly number[];
}

/** A test restore is a separate cluster next to the store. */
export function rehearsalName(store: Store): string {
  return `${store.name}-rehearsal`;
}

/**
 * The application's namespace blocks all connections by default. These policies allow traffic for an operator's servers, as the `kubernetes` family
 * does for holdfast's servers.
 */
export function operatedPolicies(context: SiteContext, store: Store, pods: OperatedPods): readonly Manifest[] {
  const { fleet } = context;
  const clients = clientsOf(fleet, store.name);
  const tcp = (port: number) => ({ port, protocol: "TCP" });
  const own = {
    podSelector: {
      matchExpressions: [{ key: pods.label, operator: "In", values: [store.name, rehearsalName(store)] }],
    },
  };
  const peers = peersWith(context, store);
  const ranges = peers.flatMap(({ network }) => network.addressSpaces);
  const known = peers.every(({ network }) => network.addressSpaces.length > 0);
  // Include this site's address, because its members use it to reach each other.
  const hosts =
    peers.length === 0 ? [] : [context, ...peers].flatMap(({ addresses }) => addresses.peering.dataHost ?? []);
  const ports = [...new Set([context, ...peers].flatMap(({ name }) => peeringPorts(store, name)))].map(tcp);
  const policy = (name: string, podSelector: Rule, rules: Rule): Manifest => ({
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name, namespace: fleet.application.namespace },
    spec: {
      podSelector,
      policyTypes: Object.keys(rules).map((key) => (key === "ingress" ? "Ingress" : "Egress")),
      ...rules,
    },
  });
  return [
    policy(`${store.name}-operated`, own.podSelector, {
      ingress: [
        {
          from: [
            own,
            { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": pods.operatorNamespace } } },
          ],
        },
        ...(clients.length === 0 ? [] : [{ from: clients.map((client) => client.pods), ports: [tcp(pods.port)] }]),
        ...(peers.length === 0
          ? []
          : [
              {
                ...(known ? { from: [...new Set(ranges)].map((cidr) => ({ ipBlock: { cidr } })) } : {}),
                ports: [tcp(pods.port)],
              },
            ]),
      ],
      egress: [
        { to: [own] },
        // The API server, to which the operator's pods report, and object storage. Neither can be selected as a pod.
        { ports: [...new Set([443, 6443, ...pods.backupPorts])].map(tcp) },
        ...(hosts.length === 0
          ? []
          : [
              {
                ...(hosts.every((host) => /^[\d.]+$/.test(host))
                  ? { to: [...new Set(hosts)].map((host) => ({ ipBlock: { cidr: `${host}/32` } })) }
                  : {}),
                ports,
              },
            ]),
      ],
    }),
    ...clients.map((client) =>
      policy(`${client.name}-to-${store.name}`, client.pods.podSelector, {
        egress: [{ to: [own], ports: [tcp(pods.port)] }],
      }),
    ),
  ];
}
