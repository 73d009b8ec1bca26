/**
 * PostgreSQL parameters that can't be set in a fleet file, with the reason. An underscore or dot at the end matches all parameters that start with
 * it.
 */
const OWNED: readonly (readonly [names: string, reason: string])[] = [
  ["synchronous_commit synchronous_standby_names", "acknowledged writes could be lost"],
  ["client_min_messages", "it can hide the warning that a commit exists at only one site"],
  [
    "fsync full_page_writes wal_sync_method data_sync_retry ignore_ zero_damaged_pages",
    "a crash could corrupt the data",
  ],
  [
    "primary_ recovery_ restore_ archive_cleanup_command promote_trigger_file hot_standby",
    "holdfast manages the primary",
  ],
  [
    "wal_level wal_keep_size max_wal_size min_wal_size max_slot_wal_keep_size idle_replication_slot_timeout",
    "holdfast derives it from the volume size, so that a standby can't fill the disk",
  ],
  [
    "sync_replication_slots synchronized_standby_slots max_wal_senders max_replication_slots wal_sender_timeout wal_receiver_ wal_retrieve_retry_interval",
    "replication between the sites depends on it",
  ],
  ["archive_", "backups depend on it"],
  [
    "max_connections superuser_reserved_connections reserved_connections",
    "it must be the same on the primary and all standbys; use `connections` instead",
  ],
  [
    "max_worker_processes max_prepared_transactions max_locks_per_transaction track_commit_timestamp",
    "it must be the same on the primary and all standbys",
  ],
  [
    "listen_addresses port unix_socket_ bonjour ssl tcp_ data_directory config_file hba_file ident_file external_pid_file",
    "holdfast manages connections to the server",
  ],
  [
    "password_encryption authentication_timeout krb_ gss_ db_user_namespace allow_alter_system allow_system_table_mods",
    "access to the server depends on it",
  ],
  [
    "logging_collector log_destination log_directory log_filename log_line_prefix log_timezone log_error_verbosity lc_messages syslog_ event_source",
    "the agent reads the server's log",
  ],
  ["log_statement log_min_error_statement log_parameter_ debug_", "logs would contain users' data"],
  [
    "shared_preload_libraries session_preload_libraries local_preload_libraries dynamic_library_path jit_provider",
    "use `extensions` instead; other code must be part of the image",
  ],
  ["holdfast.", "the agent uses it"],
  ["cron. documentdb.localhost_connection_string", "the DocumentDB extension depends on it"],
];

/** Returns why a parameter can't be set in a fleet file, or undefined if it can. */
export function ownedParameter(name: string): string | undefined {
  const covers = (owned: string): boolean =>
    owned === name || ((owned.endsWith("_") || owned.endsWith(".") || owned === "ssl") && name.startsWith(owned));
  return OWNED.find(([names]) => names.split(" ").some(covers))?.[1];
}

/** Extensions included in PostgreSQL that only need CREATE EXTENSION and are safe. */
export const EXTENSIONS = [
  "amcheck",
  "bloom",
  "btree_gin",
  "btree_gist",
  "citext",
  "cube",
  "earthdistance",
  "fuzzystrmatch",
  "hstore",
  "intarray",
  "isn",
  "ltree",
  "pg_stat_statements",
  "pg_trgm",
  "pgcrypto",
  "pgstattuple",
  "seg",
  "tablefunc",
  "unaccent",
  "uuid-ossp",
] as const;

/** Major version in holdfast's image and in the lab. */
export const POSTGRESQL_MAJOR = 18;
