import { createHash } from "node:crypto";
import { REPLICATOR, SUPERUSER, type AgentConfig } from "../config/config.ts";
import { DOCUMENTDB_LIBRARIES, documentdbAccess, documentdbSettings } from "../provisioning/documentdb.ts";
import { memorySettings } from "../config/options.ts";
import { describeCertificate, tlsPaths } from "../config/tls.ts";
import { walLimits } from "../storage/volume.ts";

/** Files in the server's data folder that the agent writes completely, overwriting other changes. */
export const FILES = {
  settings: "postgresql.conf",
  access: "pg_hba.conf",
  names: "pg_ident.conf",
  replicationPassword: "holdfast.pgpass",
} as const;

/** The upstream of a standby. */
export type Following =
  | { readonly kind: "nobody" }
  | {
      readonly kind: "upstream";
      /** Name that the upstream's certificate must have. */
      readonly name: string;
      readonly address: string;
      readonly port: number;
      /** True if the upstream has no TLS yet. Only possible with the TLS mode `allow`. */
      readonly isPlain?: boolean;
    };

export interface ServerSettings {
  readonly following: Following;
  /** Standbys that commits wait for. */
  readonly syncStandbys: readonly string[];
  /** True if the application may log in. */
  readonly admitsApplication: boolean;
  /** True if PostgreSQL rejected the parameters from the fleet file. */
  readonly ignoresParameters?: boolean;
  /** The size of the data volume. */
  readonly volumeBytes: number;
}

/**
 * Renders postgresql.conf. `major` is the server's major version, `folder` its data folder. The last line sets `holdfast.revision` to a digest of the text.
 * A session can read it to find out which version of the file is in effect.
 */
export function renderSettings(config: AgentConfig, major: number, folder: string, wanted: ServerSettings): string {
  const { maxWalSizeMb, walKeepMb, slotKeepMb } = walLimits(wanted.volumeBytes);
  const { options } = config;
  const settings: Record<string, string | number> = {
    jit: "off",
    ...memorySettings(options),
    ...(wanted.ignoresParameters === true ? {} : options.parameters),

    // The fleet file can't change the settings from here on (see fleet/src/spec/postgresql-parameters.ts for the reasons).
    listen_addresses: config.listenAddress,
    port: config.postgresPort,
    unix_socket_directories: "",
    // Must be the same at every site: PostgreSQL doesn't run a standby with a lower value than its primary. The database has a separate limit.
    max_connections: 500,
    shared_preload_libraries: [
      ...options.extensions.filter((name) => name === "pg_stat_statements"),
      ...(options.documentdb === true ? DOCUMENTDB_LIBRARIES : []),
    ].join(", "),
    ...(options.documentdb === true
      ? documentdbSettings(config.database, config.postgresPort, wanted.volumeBytes)
      : {}),
    fsync: "on",
    full_page_writes: "on",
    password_encryption: "scram-sha-256",
    ssl: "on",
    ssl_cert_file: tlsPaths(config.dataFolder).certificate,
    ssl_key_file: tlsPaths(config.dataFolder).key,
    timezone: "UTC",
    lc_messages: "C",

    // Set even if no role uses logical replication. Otherwise a server with a leftover logical slot wouldn't start.
    wal_level: "logical",
    ...(major >= 17 &&
      Object.values(options.roles ?? {}).some(({ replication }) => replication) &&
      failoverSlotSettings(wanted)),
    max_wal_senders: 10,
    max_replication_slots: 10,
    min_wal_size: "32MB",
    max_wal_size: `${maxWalSizeMb}MB`,
    wal_keep_size: `${walKeepMb}MB`,
    // A standby that never returns must not fill the primary's disk. If it needs more WAL than this, it is cloned again.
    max_slot_wal_keep_size: `${slotKeepMb}MB`,
    // Without these timeouts, the server wouldn't detect an unreachable peer.
    wal_sender_timeout: "5s",
    wal_receiver_timeout: "5s",
    wal_receiver_status_interval: "1s",
    // The default of 5 s could delay a promotion by that long.
    wal_retrieve_retry_interval: "100ms",
    recovery_target_timeline: "latest",
    hot_standby: "on",
    // The first start of a clone flushes all its files. This uses one call per file system instead of one per file.
    ...(process.platform === "linux" ? { recovery_init_sync_method: "syncfs" } : {}),
    synchronous_commit: "on",
    synchronous_standby_names: renderSyncStandbys(wanted.syncStandbys),
    primary_conninfo: renderConnection(config, folder, wanted.following),
    primary_slot_name: wanted.following.kind === "upstream" ? slotName(config.nodeName) : "",

    tcp_keepalives_idle: 10,
    tcp_keepalives_interval: 2,
    tcp_keepalives_count: 3,

    log_destination: "stderr",
    logging_collector: "off",
    log_line_prefix: "",
    log_timezone: "UTC",
    log_checkpoints: "off",
    // Statements and error details may contain user data, so they must not be logged.
    log_min_error_statement: "panic",
    log_error_verbosity: "terse",
    // The agent manages the settings. Changes by ALTER SYSTEM would also be copied to clones.
    ...(major >= 17 ? { allow_alter_system: "off" } : {}),
  };
  const own = {
    "holdfast.site": config.nodeName,
    "holdfast.admits_application": wanted.admitsApplication ? "on" : "off",
    // A renewed certificate changes this value, so that the server reloads its files.
    "holdfast.certificate": Object.values(describeCertificate(config.tls)).join(" "),
  };
  const body = renderLines({ ...settings, ...own });
  return `# Written by holdfast's postgres-agent at every change: edits are lost.\n${body}holdfast.revision = '${revisionOf(body)}'\n`;
}

/** Returns lines of postgresql.conf. */
export function renderLines(settings: Readonly<Record<string, string | number>>): string {
  return Object.entries(settings)
    .map(([name, value]) => `${name} = ${typeof value === "number" ? value : quote(value)}\n`)
    .join("");
}

/** Makes logical replication slots survive a failover (documentation, "Replication Slot Synchronization"). */
function failoverSlotSettings({ following, syncStandbys }: ServerSettings): Record<string, string> {
  return {
    sync_replication_slots: following.kind === "upstream" ? "on" : "off",
    hot_standby_feedback: "on",
    // A consumer must not get a change that the next primary may lack.
    synchronized_standby_slots: syncStandbys.map(slotName).join(","),
  };
}

/** Returns the digest from the last line of a rendered postgresql.conf. */
export function settingsRevision(rendered: string): string {
  return /^holdfast\.revision = '([0-9a-f]+)'$/m.exec(rendered)?.[1] ?? "";
}

/**
 * Renders pg_hba.conf. The superuser can log in only from the same machine. The replicator and the application's owner must use TLS. A fenced server
 * rejects the owner, because its data may be stale and a service may still point to it.
 */
export function renderAccess(
  config: AgentConfig,
  { admitsApplication }: Pick<ServerSettings, "admitsApplication">,
): string {
  const method = admitsApplication ? "scram-sha-256" : "reject";
  const type = config.tlsMode === "require" ? "hostssl" : "host";
  return [
    `host  all  ${SUPERUSER}  samehost  scram-sha-256`,
    `${type}  replication  ${REPLICATOR}  all  scram-sha-256`,
    `${type}  ${SUPERUSER}  ${REPLICATOR}  all  scram-sha-256`,
    // The plus sign includes members of the role: the owner's deputy during a rotation (logins.ts).
    `${type}  "${config.database}"  +${config.owner}  all  ${method}`,
    ...Object.keys(config.options.roles ?? {}).map(
      (name) => `${type}  "${config.database}"  +${config.owner}_${name}  all  ${method}`,
    ),
    ...(config.options.documentdb === true ? [documentdbAccess(config, admitsApplication)] : []),
    "",
  ].join("\n");
}

/** Renders a password file for libpq (documentation, "The Password File"), so that the settings don't contain the password. */
export function renderPasswordFile(password: string): string {
  return `*:*:*:${REPLICATOR}:${password.replace(/[\\:]/g, "\\$&")}\n`;
}

/**
 * Returns the name of a standby's physical replication slot. Slot names may have only [a-z0-9_] and 63 bytes, while site names have [a-z0-9-]. A long name
 * is shortened and gets a digest, so that it stays unique.
 */
export function slotName(standby: string): string {
  const name = `holdfast_${standby.replaceAll("-", "_")}`;
  if (name.length <= 63) return name;
  return `${name.slice(0, 50)}_${createHash("sha256").update(standby).digest("hex").slice(0, 12)}`;
}

/**
 * Renders `synchronous_standby_names` as FIRST n of n: a commit waits until all listed standbys have it on disk, so that any of them can take over without
 * loss.
 */
export function renderSyncStandbys(names: readonly string[]): string {
  if (names.length === 0) return "";
  return `FIRST ${names.length} (${names.map((name) => `"${name.replaceAll('"', '""')}"`).join(", ")})`;
}

/** Returns the names from the output of `renderSyncStandbys`. */
export function parseSyncStandbys(text: string): readonly string[] {
  return [...text.matchAll(/"((?:[^"]|"")*)"/g)].map(([, name]) => (name ?? "").replaceAll('""', '"'));
}

/**
 * Renders `primary_conninfo`. libpq may not use the pod's DNS settings, so `hostaddr` has the resolved address. `host` is the name that the certificate
 * must have.
 */
export function renderConnection(config: AgentConfig, folder: string, following: Following): string {
  if (following.kind === "nobody") return "";
  return Object.entries({
    host: following.name,
    hostaddr: following.address,
    port: following.port,
    user: REPLICATOR,
    dbname: SUPERUSER,
    passfile: `${folder}/${FILES.replicationPassword}`,
    application_name: config.nodeName,
    connect_timeout: 5,
    keepalives_idle: 10,
    keepalives_interval: 2,
    keepalives_count: 3,
    tcp_user_timeout: 5000,
    require_auth: "scram-sha-256",
    gssencmode: "disable",
    ...(following.isPlain === true
      ? { sslmode: "disable" }
      : { sslmode: "verify-full", sslrootcert: tlsPaths(config.dataFolder).authorities }),
  })
    .map(([key, value]) => `${key}='${String(value).replace(/[\\']/g, "\\$&")}'`)
    .join(" ");
}

function quote(value: string): string {
  return `'${value.replaceAll("\\", "\\\\").replaceAll("'", "''")}'`;
}

function revisionOf(body: string): string {
  return createHash("sha256").update(body).digest("hex").slice(0, 16);
}
