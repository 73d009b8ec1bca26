import type { PostgresqlStore } from "@holdfast/fleet";
import type { Clock } from "@holdfast/fleet/base";
import type { ChooseServerName } from "../exchange-logins.ts";
import { renewCertificates } from "../certificates/renew-certificates.ts";
import { replaceExpiredCertificates } from "../certificates/supply-certificates.ts";
import { SiteSession } from "../site-session.ts";
import type { SecretsSite } from "../site-session.ts";
import { refuseSuppliedLogins, refuseUnreachable, rotateLogin } from "./rotate-logins.ts";
import { triggerSecretRefresh, isInterrupted, rotateStore } from "./rotate-store.ts";
import type { Scope } from "./rotation-state.ts";

export interface RotateSecretsOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly chooseServerName: ChooseServerName;
  /** Returns a cryptographically random, URL-safe value. */
  readonly random: () => string;
  /** Stores whose passwords and tokens are renewed. */
  readonly stores: readonly PostgresqlStore[];
  readonly scope: Scope;
  /** True to also renew the logins between sites. */
  readonly logins: boolean;
  readonly stepTimeoutMs: number;
  /** Called for each step that takes a while. */
  readonly logProgress: (text: string) => void;
}

/**
 * Renews the Secrets from `supplySecrets` without downtime: servers always accept every value that a client may have. Throws a HoldfastError if it can't
 * proceed. The next call resumes an interrupted rotation.
 */
export async function rotateSecrets(sites: readonly SecretsSite[], options: RotateSecretsOptions): Promise<void> {
  const { stores, scope, logins, logProgress, clock, signal, chooseServerName } = options;
  const sessions = sites.map((site) => new SiteSession(site, signal));
  const renewStores = async (): Promise<void> => {
    for (const store of stores) {
      await rotateStore(sessions, store, options);
      logProgress(`${store.name}: ${scope === "all" ? "passwords and tokens" : scope} renewed`);
    }
  };
  if (scope === "tokens" || stores.length === 0) await renewStores();
  else {
    await replaceExpiredCertificates(sessions, clock);
    const interrupted: PostgresqlStore[] = [];
    for (const store of stores) if (await isInterrupted(sessions, store, scope)) interrupted.push(store);
    // The interrupted rotation may already have restarted the application, which must still load the new authority.
    for (const store of interrupted) await rotateStore(sessions, store, options);
    const names = stores.map(({ name }) => name);
    // The password rotation restarts the application, which also makes it load the new CA.
    await renewCertificates(sessions, names, { ...options, triggerSecretRefresh }, renewStores);
    logProgress(`${names.join(", ")}: certificates renewed`);
  }
  if (!logins) return;
  sessions.forEach(refuseUnreachable);
  for (const session of sessions) await refuseSuppliedLogins(session);
  for (const voter of sessions) {
    await rotateLogin(voter, sessions, { clock, signal, chooseServerName });
    logProgress(`${voter.site.name}: the other sites' login renewed`);
  }
}
