import { secretNames } from "@holdfast/fleet/cluster-objects";
import type { KubernetesObject } from "@holdfast/kubernetes";
import { requiredSecrets } from "../../manifests/index.ts";
import type { RequiredSecret } from "../../manifests/index.ts";
import { dataOf, decode, encode, isManagedSecret, isOwnedByOperator } from "../held-secret.ts";
import type { SiteSession } from "../site-session.ts";
import type { ServerIdentity } from "./issue-certificates.ts";

export const AUTHORITIES = "ca.crt";

/** The certificate of a store's server at one site, and the Secrets with the CAs that clients trust. */
export interface StoreCertificates {
  readonly session: SiteSession;
  readonly store: string;
  readonly secret: RequiredSecret;
  readonly server: ServerIdentity;
  /** False if the site only keeps backups. The certificate is then for a restored server. */
  readonly isInStore: boolean;
  /** The Secret with the certificate, key and CA, or undefined if it doesn't exist yet. */
  readonly held: KubernetesObject | undefined;
  readonly trusting: readonly KubernetesObject[];
}

/** Reads the certificates of all PostgreSQL stores at the sites that respond. */
export async function readCertificates(sessions: readonly SiteSession[]): Promise<readonly StoreCertificates[]> {
  const found = sessions.flatMap((session) => {
    const { fleet, name } = session.site;
    const secrets = requiredSecrets(fleet, name);
    return fleet.stores.flatMap((each) => {
      const store = each.name;
      const isInStore = each.engine === "postgresql" && each.sites.includes(name);
      const secret = secrets.find((found) => found.name === secretNames(store).tls);
      const source = secret?.keys.find(({ source }) => source.kind === "certificate")?.source;
      return secret === undefined || source?.kind !== "certificate"
        ? []
        : [{ session, store, secret, isInStore, server: { site: name, names: source.names } }];
    });
  });
  const read = await Promise.all(
    found.map(async (each): Promise<StoreCertificates> => {
      const { namespace } = each.secret;
      const names = secretNames(each.store);
      const [held, ...trusting] = await Promise.all(
        [names.tls, names.application, names.system].map((name) =>
          each.session.ask((cluster, signal) =>
            cluster.get({ apiVersion: "v1", kind: "Secret", namespace, name }, signal),
          ),
        ),
      );
      return { ...each, held, trusting: trusting.filter((object) => object !== undefined) };
    }),
  );
  return read.filter(({ session }) => session.problem() === undefined);
}

export function authoritiesOf({ held, trusting }: StoreCertificates): readonly string[] {
  return [held, ...trusting].map((object) => decode(dataOf(object)[AUTHORITIES] ?? ""));
}

/**
 * Updates the trusted authorities of all stores' clients. Returns the number of Secrets that were written, or undefined if another command changed one
 * meanwhile. Secrets that holdfast doesn't own aren't changed.
 */
export async function trust(
  certificates: readonly StoreCertificates[],
  authorities: string,
): Promise<number | undefined> {
  const value = encode(authorities);
  const writes = certificates.flatMap(({ session, trusting }) =>
    trusting.flatMap((object) => {
      const present = dataOf(object)[AUTHORITIES];
      const isOurs = isManagedSecret(object) || present === undefined;
      return present === value || !isOurs || isOwnedByOperator(object) ? [] : [{ session, object }];
    }),
  );
  const done = await Promise.all(
    writes.map(({ session, object }) => {
      const data = { ...dataOf(object), [AUTHORITIES]: value };
      return session.put("replace", { ...object, data });
    }),
  );
  return done.every(Boolean) ? done.length : undefined;
}
