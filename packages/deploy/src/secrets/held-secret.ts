import type { SiteName } from "@holdfast/fleet";
import type { KubernetesObject, Manifest } from "@holdfast/kubernetes";
import type { RequiredSecret, SecretKey } from "../manifests/index.ts";

/** Marks Secrets that holdfast generated or copied. Other Secrets belong to a user or an external store, and their values are never changed. */
export const MANAGED_SECRET_LABEL = "holdfast.dev/made-secret";

/** Base64-encoded values, as Kubernetes stores them. */
export type SecretData = Readonly<Record<string, string>>;

/** A required Secret, and its current state at a site. */
export interface SecretNeed {
  readonly site: SiteName;
  readonly secret: RequiredSecret;
  /** "unknown" if the cluster didn't respond. */
  readonly held: KubernetesObject | "unknown" | undefined;
  /** Why it is unknown. */
  readonly problem?: string;
}

/** A required Secret whose state could be read. */
export interface Known extends SecretNeed {
  readonly held: KubernetesObject | undefined;
}

export interface Holder extends Known {
  readonly held: KubernetesObject;
}

export function dataOf(held: SecretNeed["held"]): SecretData {
  return held === undefined || held === "unknown" ? {} : ((held["data"] ?? {}) as SecretData);
}

export function isManagedSecret({ metadata }: KubernetesObject): boolean {
  return metadata.labels?.[MANAGED_SECRET_LABEL] !== undefined;
}

/** True if an operator such as External Secrets manages this Secret and would revert changes. */
export function isOwnedByOperator({ metadata }: KubernetesObject): boolean {
  return ((metadata["ownerReferences"] ?? []) as readonly unknown[]).length > 0;
}

export function newSecret(
  fleet: string,
  { namespace, name, type }: Pick<RequiredSecret, "namespace" | "name" | "type">,
  data: SecretData,
): Manifest {
  const metadata = { name, namespace, labels: { [MANAGED_SECRET_LABEL]: fleet } };
  return { apiVersion: "v1", kind: "Secret", metadata, type, data };
}

/** Computes derived values, such as connection strings, with this site's addresses. */
export function compose(keys: readonly SecretKey[], data: SecretData): SecretData {
  return Object.fromEntries(
    keys.flatMap(({ key, source }) => (source.kind === "template" ? [[key, encode(fill(source.template, data))]] : [])),
  );
}

/** Replaces each `{key}` with its value. Substitution isn't recursive. */
function fill(template: string, data: SecretData): string {
  return template.replace(/\{([^}]+)\}/g, (whole, key: string) => {
    const value = data[key];
    return value === undefined ? whole : decode(value);
  });
}

export function encode(text: string): string {
  return Buffer.from(text, "utf8").toString("base64");
}

export function decode(value: string): string {
  return Buffer.from(value, "base64").toString("utf8");
}
