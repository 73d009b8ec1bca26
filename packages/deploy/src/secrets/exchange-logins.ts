import type { Fleet, SiteName } from "@holdfast/fleet";
import type { Clock } from "@holdfast/fleet/base";
import type { KubernetesObject } from "@holdfast/kubernetes";
import { requiredSecrets } from "../manifests/index.ts";
import type { RequiredSecret } from "../manifests/index.ts";
import { dataOf, encode, isManagedSecret, newSecret } from "./held-secret.ts";
import type { SiteSession } from "./site-session.ts";
import { kubeconfigFor, loginAt, serverNameIn } from "./voter-login.ts";
import type { VoterLogin } from "./voter-login.ts";

/** Returns a name from the certificate at `server`, if the certificate doesn't cover the address. */
export type ChooseServerName = (
  server: string,
  certificateAuthority: string,
  signal: AbortSignal,
) => Promise<string | undefined>;

export interface LoginExchange {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Absent in a dry run, where each login keeps its current server name. */
  readonly chooseServerName?: ChooseServerName;
}

/** Concurrent commands write the same values, so a few retries are enough. */
const TRIES_MAX = 5;

interface PeerLogin {
  readonly secret: RequiredSecret;
  readonly key: string;
  readonly voter: SiteName;
  readonly server: string;
}

/** Returns the logins that a site's controller needs for the other voters. */
function peerLogins(fleet: Fleet, site: SiteName): readonly PeerLogin[] {
  return requiredSecrets(fleet, site).flatMap((secret) =>
    secret.keys.flatMap(({ key, source }) =>
      source.kind === "peer-kubeconfig" ? [{ secret, key, voter: source.voter, server: source.server }] : [],
    ),
  );
}

/** Gives each site's controller its logins for the other voters. Logins for unreachable voters stay unchanged. */
export async function exchangeLogins(sessions: readonly SiteSession[], exchange: LoginExchange): Promise<void> {
  const logins = new Map<SiteName, VoterLogin>();
  await Promise.all(
    sessions.map(async (session) => {
      const login = await loginAt(session, exchange.clock);
      if (login !== undefined) logins.set(session.site.name, login);
    }),
  );
  await Promise.all(sessions.map((session) => putLogins(session, logins, exchange)));
}

/** Writes the credentials for these voters to one site's cluster. */
export async function putLogins(
  session: SiteSession,
  logins: ReadonlyMap<SiteName, VoterLogin>,
  exchange: LoginExchange,
): Promise<void> {
  const put = async ({ secret, key, voter, server }: PeerLogin): Promise<void> => {
    const login = logins.get(voter);
    if (login === undefined || session.problem() !== undefined) return;
    const chosen = await exchange.chooseServerName?.(server, login.certificateAuthority, exchange.signal);
    await putOwn(session, secret, (held) => {
      const name = exchange.chooseServerName === undefined ? serverNameIn(dataOf(held)[key]) : chosen;
      return { [key]: encode(kubeconfigFor(server, login, name)) };
    });
  };
  await Promise.all(peerLogins(session.site.fleet, session.site.name).map(put));
}

/** Returns the names of a site's login Secrets that a user or an external store manages. `putLogins` skips them. */
export async function suppliedLogins(session: SiteSession): Promise<readonly string[]> {
  const names = peerLogins(session.site.fleet, session.site.name).map(async ({ secret: { namespace, name } }) => {
    const reference = { apiVersion: "v1", kind: "Secret", namespace, name };
    const held = await session.ask((cluster, signal) => cluster.get(reference, signal));
    return held === undefined || isManagedSecret(held) ? [] : [`${namespace}/${name}`];
  });
  return (await Promise.all(names)).flat();
}

/** Writes the data unless a user or a Kubernetes operator owns the Secret. */
async function putOwn(
  session: SiteSession,
  secret: RequiredSecret,
  dataFor: (held: KubernetesObject | undefined) => Readonly<Record<string, string>>,
): Promise<void> {
  const { namespace, name } = secret;
  const reference = { apiVersion: "v1", kind: "Secret", namespace, name };
  for (let tries = 0; tries < TRIES_MAX; tries += 1) {
    const held = await session.ask((cluster, signal) => cluster.get(reference, signal));
    if (session.problem() !== undefined) return;
    const data = dataFor(held);
    const isCurrent = Object.entries(data).every(([key, value]) => dataOf(held)[key] === value);
    if (held !== undefined && (isCurrent || !isManagedSecret(held))) return;
    const isWritten =
      held === undefined
        ? await session.put("create", newSecret(session.site.fleet.name, secret, data))
        : await session.put("replace", { ...held, data });
    // Retry if another command wrote it concurrently.
    if (isWritten) return;
  }
}
