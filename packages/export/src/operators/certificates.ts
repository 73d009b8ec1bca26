import type { SiteContext } from "@holdfast/deploy/manifests";
import { isIpv4 } from "@holdfast/fleet";
import type { Store } from "@holdfast/fleet";
import { secretNames } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";

/**
 * Servers of a store use their own certificate authority, whose key is the same at every site. Public authorities don't sign internal names, and
 * trusting one would mean trusting all its certificates.
 */
export function authorityName(store: Store): string {
  return `${store.name}-ca`;
}

export function issuerOf({ fleet }: SiteContext, store: Store): Manifest {
  return {
    apiVersion: "cert-manager.io/v1",
    kind: "Issuer",
    metadata: { name: authorityName(store), namespace: fleet.application.namespace },
    spec: { ca: { secretName: authorityName(store) } },
  };
}

/** Every server can read this certificate's key, so use it only between servers. */
interface ServerCertificate {
  readonly secret: string;
  readonly commonName: string;
  readonly hosts: readonly string[];
  readonly organization?: string;
  readonly usages: readonly ("server auth" | "client auth")[];
  /** The operator reloads a renewed certificate if the Secret has this label. */
  readonly secretLabels?: Readonly<Record<string, string>>;
}

export function certificate({ fleet }: SiteContext, store: Store, wanted: ServerCertificate): Manifest {
  const { secret, commonName, hosts, organization, usages, secretLabels } = wanted;
  const addresses = hosts.filter(isIpv4);
  const names = hosts.filter((host) => !isIpv4(host));
  return {
    apiVersion: "cert-manager.io/v1",
    kind: "Certificate",
    metadata: { name: secret, namespace: fleet.application.namespace },
    spec: {
      secretName: secret,
      ...(secretLabels === undefined ? {} : { secretTemplate: { labels: secretLabels } }),
      commonName,
      ...(organization === undefined ? {} : { subject: { organizations: [organization] } }),
      ...(names.length === 0 ? {} : { dnsNames: names }),
      ...(addresses.length === 0 ? {} : { ipAddresses: addresses }),
      usages: ["digital signature", "key encipherment", ...usages],
      privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
      issuerRef: { group: "cert-manager.io", kind: "Issuer", name: authorityName(store) },
    },
  };
}

/** The application's Secret has the same format as with holdfast's own servers, so that clients need no change when a store moves to an operator. */
export function applicationSecret(store: Store): string {
  return secretNames(store.name).application;
}
