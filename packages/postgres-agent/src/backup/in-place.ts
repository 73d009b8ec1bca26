import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "pg";
import type { AgentConfig } from "../config/config.ts";
import { idsIn, offerReplacement, promotionsOf, REPLACED } from "../provisioning/prepare.ts";
import { parseSyncStandbys } from "../server/settings.ts";
import { isInRecovery, resolveUpstream, withUpstream } from "../replication/upstream.ts";
import type { BackupPlan } from "./plan.ts";
import { valueOf } from "./row-counts.ts";
import type { Restored } from "./tool.ts";

const POLL_MS = 250;
/** The agent looks for an offer every two seconds. */
const STOP_WITHIN_MS = 30_000;
const FINAL_WITHIN_MS = 300_000;

/**
 * Offers restored data to this site's primary (../replacement.ts), and waits until the store uses it. Returns false if a failover could still undo the
 * restore after a long wait, which happens with `whenAlone: block` if the standby is down or still copying.
 */
export async function replaceInPlace(
  config: AgentConfig,
  server: NonNullable<BackupPlan["server"]>,
  restored: Restored,
  signal: AbortSignal,
): Promise<boolean> {
  const observe = async () =>
    await withUpstream(config, await resolveUpstream(server), AbortSignal.timeout(10_000), async (client) => {
      const isPrimary = !(await isInRecovery(client));
      return {
        database: (await promotionsOf(client))[0] ?? "",
        replaced: await idsIn(client, REPLACED),
        isFinal: await survivesFailover(client, isPrimary),
        isPrimary,
        startedAt: await valueOf(client, "select pg_postmaster_start_time()"),
      };
    });
  const before = await observe();
  if (!before.isPrimary)
    throw new Error(`${config.nodeName} is no longer primary. The store is unchanged. Run the command again`);
  const client = await restored.connect();
  const database = await offerReplacement(client, config.nodeName, [before.database, ...before.replaced]).finally(() =>
    client.end(),
  );
  const deadline = performance.now() + STOP_WITHIN_MS;
  let replacedAt: number | undefined;
  for (;;) {
    await sleep(POLL_MS, undefined, { signal });
    // The server is down during the copy.
    const seen = await observe().catch(() => undefined);
    if (seen === undefined) continue;
    if (seen.database === database) {
      replacedAt ??= performance.now();
      if (seen.isFinal || performance.now() - replacedAt > FINAL_WITHIN_MS) return seen.isFinal;
    } else if (seen.startedAt !== before.startedAt || performance.now() > deadline) {
      throw new Error(
        `the store still has its old data. The log of its pod at ${config.nodeName} has the reason, for example a volume without space for both copies`,
      );
    }
  }
}

/** Only a synchronous standby can take over. Until it streams from this server, it may still have the old data. */
async function survivesFailover(client: Client, isPrimary: boolean): Promise<boolean> {
  // If this server follows another primary by now, that one has the same data.
  if (!isPrimary) return (await valueOf(client, "select count(*) from pg_stat_wal_receiver")) !== "0";
  const awaited = parseSyncStandbys(await valueOf(client, "show synchronous_standby_names"));
  const { rows } = await client.query<{ name: string }>("select application_name as name from pg_stat_replication");
  return awaited.every((site) => rows.some(({ name }) => name === site));
}
