import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { identityToRecipient } from "age-encryption";
import type { Keys } from "./sealing.ts";
import type { TargetLocation } from "./targets/open-target.ts";

/** Backup settings of a store from the fleet file, as JSON in the environment variable BACKUP_PLAN. */
export interface BackupPlan {
  readonly store: string;
  /** This site's own server. Absent if the site only stores the backups of others. */
  readonly server?: { readonly host: string; readonly port: number; readonly name?: string };
  /** Cron, five fields, UTC. */
  readonly schedule: string;
  readonly keep: number;
  /** Cron schedule of automatic test restores. Absent if there are none. */
  readonly rehearsal?: string;
  /** Queries that a test restore runs, with their expected answers. */
  readonly checks?: readonly { readonly query: string; readonly expect: string | number | boolean }[];
  readonly maxRateKb?: number;
  /** Additional public keys (age) that backups are encrypted for. */
  readonly recipients: readonly string[];
  /** `senders`: all sites that have this target in their plan. */
  readonly targets: readonly (PlannedTarget & { readonly senders: readonly string[] })[];
}

export type PlannedTarget =
  | {
      readonly name: string;
      readonly kind: "site";
      readonly host: string;
      readonly port: number;
      readonly serverName: string;
    }
  | {
      readonly name: string;
      readonly kind: "s3" | "azure-blob";
      readonly endpoint?: string;
      readonly container: string;
      readonly prefix?: string;
      readonly encrypted: boolean;
      readonly lockDays?: number;
      /** Folder with the mounted Secret. */
      readonly secret: string;
    };

/** Timeout for one object of up to 32 MiB over a slow link. */
const TIMEOUT_MS = 300_000;
const CREDENTIALS = {
  s3: ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"],
  "azure-blob": ["AZURE_STORAGE_ACCOUNT_NAME", "AZURE_STORAGE_ACCOUNT_KEY"],
} as const;

export function locate(target: PlannedTarget, volumeKey: string, authorities: () => string): TargetLocation {
  if (target.kind === "site") return { ...target, authorities, key: volumeKey, timeoutMs: TIMEOUT_MS };
  const { kind, endpoint, container, prefix, secret, lockDays } = target;
  const read = (key: string): string => {
    if (!existsSync(join(secret, key))) throw new Error(`the Secret of the backup target ${target.name} has no ${key}`);
    return readFileSync(join(secret, key), "utf8").trim();
  };
  const [account, key] = CREDENTIALS[kind];
  return {
    kind,
    ...(endpoint === undefined ? {} : { endpoint }),
    container,
    prefix: prefix === undefined ? "" : `${prefix}/`,
    ...(lockDays === undefined ? {} : { lockDays }),
    account: read(account),
    key: read(key),
    ...(existsSync(join(secret, "ca.crt")) ? { authority: read("ca.crt") } : {}),
    timeoutMs: TIMEOUT_MS,
  };
}

export interface BackupSecrets {
  readonly keys: Keys;
  readonly volumeKey: string;
}

/** Reads the secrets from the mounted Secret `<store>-backup`. */
export async function readSecrets(folder: string, { recipients }: BackupPlan): Promise<BackupSecrets> {
  const read = (key: string): string => readFileSync(join(folder, key), "utf8").trim();
  return { keys: await keysOf(read("age-identity"), recipients), volumeKey: read("volume-key") };
}

/** Derives the keys from an age key file and additional recipients. Backups are encrypted for the first key; the others decrypt older backups. */
export async function keysOf(file: string, others: readonly string[]): Promise<Keys> {
  const identities = file.match(/^AGE-SECRET-KEY-\S+/gm);
  if (identities === null) throw new Error("age-identity in the backup Secret has no age private key");
  return { identities, recipients: [await identityToRecipient(identities[0]), ...others] };
}
