import type { Clock } from "@holdfast/fleet/base";
import { SYSTEM_NAMESPACE, VOTER_NAME, VOTER_TOKEN } from "@holdfast/fleet/cluster-objects";
import { renderSite } from "../manifests/index.ts";
import { decode } from "./held-secret.ts";
import type { SecretData } from "./held-secret.ts";
import type { SiteSession } from "./site-session.ts";

/** Credentials that other sites use at a voter, in base64. */
export interface VoterLogin {
  readonly token: string;
  readonly certificateAuthority: string;
}

const LOOK_AGAIN_MS = 10;
const FILLED_WITHIN_MS = 10_000;

/** Creates only the site's namespaces and the service account that its peers use to vote. */
export async function openSite(session: SiteSession): Promise<void> {
  const { fleet, name } = session.site;
  const manifests = renderSite(fleet, name).filter(
    ({ kind, metadata }) => kind === "Namespace" || [VOTER_NAME, VOTER_TOKEN].includes(metadata.name),
  );
  for (const manifest of manifests) await session.ask((cluster, signal) => cluster.apply(manifest, signal));
}

/** Waits until Kubernetes has issued the token. Returns undefined if the site is unreachable or the fleet needs no voters. */
export async function loginAt(
  session: SiteSession,
  clock: Clock,
  name: string = VOTER_TOKEN,
): Promise<VoterLogin | undefined> {
  const reference = { apiVersion: "v1", kind: "Secret", namespace: SYSTEM_NAMESPACE, name };
  const began = clock.now();
  while (clock.now() - began < FILLED_WITHIN_MS) {
    const secret = await session.ask((cluster, signal) => cluster.get(reference, signal));
    if (secret === undefined) return undefined;
    const { token, "ca.crt": certificateAuthority } = (secret["data"] ?? {}) as SecretData;
    if (token !== undefined && certificateAuthority !== undefined) return { token, certificateAuthority };
    await clock.sleep(LOOK_AGAIN_MS);
  }
  return undefined;
}

/** Returns a kubeconfig as JSON, which is valid YAML. If `serverName` is set, the certificate is verified against it instead of the address. */
export function kubeconfigFor(server: string, login: VoterLogin, serverName: string | undefined): string {
  const cluster = {
    server,
    "certificate-authority-data": login.certificateAuthority,
    ...(serverName === undefined ? {} : { "tls-server-name": serverName }),
  };
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "voter", cluster }],
    users: [{ name: "voter", user: { token: decode(login.token) } }],
    contexts: [{ name: "voter", context: { cluster: "voter", user: "voter" } }],
    "current-context": "voter",
  });
}

/** Returns the server name from a kubeconfig created by `kubeconfigFor`. */
export function serverNameIn(login: string | undefined): string | undefined {
  if (login === undefined) return undefined;
  return /"tls-server-name":"([^"]+)"/.exec(decode(login))?.[1];
}
