import { isAbsolute, resolve } from "node:path";
import { parseOptions, type DatabaseOptions } from "./options.ts";
import { ROLE_PASSWORD, withSecretFiles } from "./secret-files.ts";
import { problemOf, TLS_MODES, type TlsFiles, type TlsMode } from "./tls.ts";

/** Configuration of the agent, read from environment variables and mounted Secrets. */
export interface AgentConfig {
  /** Folder on the persistent volume. The server's data is in its subfolder `data`. */
  readonly dataFolder: string;
  /** Name of the site. A standby uses it as `application_name` when it connects to its upstream. */
  readonly nodeName: string;
  /** The only address on which the server and the agent listen. */
  readonly listenAddress: string;
  readonly postgresPort: number;
  readonly agentPort: number;
  readonly database: string;
  readonly owner: string;
  readonly passwords: Passwords;
  /** Passwords of `options.roles`, by their key in the Secret. */
  readonly rolePasswords?: Environment;
  readonly token: string;
  readonly tls: TlsFiles;
  readonly tlsMode: TlsMode;
  /** Role that new application pods log in as: the owner, or its deputy after a rotation. Default: the owner. */
  readonly login?: string;
  /** Additional credentials that are valid during a rotation. */
  readonly others?: Partial<Passwords & { readonly token: string; readonly login: string }>;
  /** Identifies the rotation that these values belong to. Not secret. */
  readonly rotation?: string;
  readonly options: DatabaseOptions;
  /** Requested size of the volume. A shared file system may be larger. */
  readonly volumeBytes?: number;
  /** Address of a server with restored data, while one runs (replacement.ts). */
  readonly restoredHost?: string;
  readonly binariesFolder?: string;
  readonly templateFolder?: string;
  readonly nativeFolder?: string;
}

export interface Passwords {
  readonly owner: string;
  readonly superuser: string;
  readonly replication: string;
}

export const SUPERUSER = "postgres";
export const REPLICATOR = "replicator";

type Environment = Readonly<Record<string, string | undefined>>;
export type ParsedConfig =
  { readonly ok: true; readonly config: AgentConfig } | { readonly ok: false; readonly problems: readonly string[] };

/** Parses the configuration. Returns all problems at once, with the names of the variables but never with values of secrets. */
export function parseConfig(environment: Environment): ParsedConfig {
  const problems: string[] = [];
  const required = (name: string): string => {
    const value = environment[name] ?? "";
    if (value === "") problems.push(`${name} is not set`);
    return value;
  };
  const port = (name: string, fallback: number): number => {
    const text = environment[name] ?? String(fallback);
    const value = Number(text);
    if (!/^\d{1,5}$/.test(text) || value < 1 || value > 65535) problems.push(`${name} is not a port: ${text}`);
    return value;
  };
  const matching = (name: string, value: string, pattern: RegExp, what: string): string => {
    if (value !== "" && !pattern.test(value)) problems.push(`${name} is not ${what}: ${value}`);
    return value;
  };
  const folder = (name: string): string | undefined => {
    const value = environment[name];
    if (value !== undefined && value !== "" && !isAbsolute(value))
      problems.push(`${name} is not an absolute path: ${value}`);
    return value === "" ? undefined : value;
  };

  const volumeText = environment["VOLUME_BYTES"] ?? "";
  if (!/^\d{0,18}$/.test(volumeText)) problems.push(`VOLUME_BYTES is not a whole number: ${volumeText}`);

  const tlsMode = TLS_MODES.find((mode) => mode === (environment["TLS_MODE"] ?? "require"));
  if (tlsMode === undefined) problems.push(`TLS_MODE is not ${TLS_MODES.join(", ")}: ${environment["TLS_MODE"]}`);
  const tls: TlsFiles = {
    certificate: required("TLS_CERTIFICATE"),
    key: required("TLS_KEY"),
    authorities: required("TLS_AUTHORITIES"),
  };
  const tlsProblem = Object.values(tls).includes("") ? undefined : problemOf(tls);
  if (tlsProblem !== undefined) problems.push(tlsProblem);

  const options = parseOptions(environment["DATABASE_OPTIONS"]);
  if (options === undefined) problems.push("DATABASE_OPTIONS has an invalid format");

  const identifier = /^[a-z_][a-z0-9_-]{0,62}$/;
  const owner = matching("OWNER", required("OWNER"), identifier, "a valid PostgreSQL identifier");
  if (owner === SUPERUSER || owner === REPLICATOR) problems.push(`OWNER is a reserved role: ${owner}`);
  const binariesFolder = folder("POSTGRES_BIN_DIR");
  const templateFolder = folder("TEMPLATE_CACHE_DIR");
  const nativeFolder = folder("NATIVE_CACHE_DIR");
  const config: AgentConfig = {
    dataFolder: resolve(required("DATA_DIR")),
    nodeName: matching("NODE_NAME", required("NODE_NAME"), /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/, "a DNS label"),
    listenAddress: matching("LISTEN_ADDRESS", required("LISTEN_ADDRESS"), /^[0-9a-fA-F.:]+$/, "an IP address"),
    postgresPort: port("PGPORT", 5432),
    agentPort: port("AGENT_PORT", 8432),
    database: matching("DATABASE", required("DATABASE"), identifier, "a valid PostgreSQL identifier"),
    owner,
    passwords: {
      owner: required("OWNER_PASSWORD"),
      superuser: required("SUPERUSER_PASSWORD"),
      replication: required("REPLICATION_PASSWORD"),
    },
    ...(options?.roles && {
      rolePasswords: Object.fromEntries(Object.entries(environment).filter(([key]) => ROLE_PASSWORD.test(key))),
    }),
    token: required("AGENT_TOKEN"),
    tls,
    tlsMode: tlsMode ?? "require",
    ...rotationOf(environment),
    options: options as DatabaseOptions,
    ...(volumeText === "" ? {} : { volumeBytes: Number(volumeText) }),
    ...(environment["RESTORED_HOST"] ? { restoredHost: environment["RESTORED_HOST"] } : {}),
    ...(binariesFolder === undefined ? {} : { binariesFolder }),
    ...(templateFolder === undefined ? {} : { templateFolder }),
    ...(nativeFolder === undefined ? {} : { nativeFolder }),
  };
  for (const [name, value] of Object.entries<string>({ ...config.passwords })) {
    // Other characters need normalization (SASLprep, RFC 4013), and every client would have to do it in exactly the same way.
    if (!/^[\x20-\x7e]*$/.test(value))
      problems.push(`the password of the ${name} must contain only printable ASCII characters`);
  }
  return problems.length === 0 ? { ok: true, config } : { ok: false, problems };
}

function rotationOf(environment: Environment): Pick<AgentConfig, "login" | "others" | "rotation"> {
  const { OWNER_LOGIN: login, APPLICATION_ROTATION: rotation, SYSTEM_ROTATION: systemRotation } = environment;
  const others = {
    login: environment["OTHER_OWNER_LOGIN"],
    owner: environment["OTHER_OWNER_PASSWORD"],
    superuser: environment["OTHER_SUPERUSER_PASSWORD"],
    replication: environment["OTHER_REPLICATION_PASSWORD"],
    token: environment["OTHER_AGENT_TOKEN"],
  };
  const present = Object.entries(others).filter(([, value]) => value !== undefined && value !== "");
  return {
    ...(login === undefined ? {} : { login }),
    ...(present.length === 0 ? {} : { others: Object.fromEntries(present) }),
    // The two Secrets are updated at different times. The rotation is complete only when both have the same value.
    ...(rotation === undefined || rotation !== systemRotation ? {} : { rotation }),
  };
}

/** Returns a configuration whose secrets can be updated from the mounted files. `refresh` reads them again and returns true if they changed. */
export function followSecrets(environment: Environment): ParsedConfig & { readonly refresh: () => boolean } {
  let seen = withSecretFiles(environment);
  const parsed = parseConfig(seen);
  if (!parsed.ok) return { ...parsed, refresh: () => false };
  const config: AgentConfig = { ...parsed.config };
  const refresh = (): boolean => {
    let found: Environment;
    try {
      found = withSecretFiles(environment);
    } catch {
      // The kubelet removed a file just before it was read. The next call reads the new one.
      return false;
    }
    if (JSON.stringify(found) === JSON.stringify(seen)) return false;
    const again = parseConfig(found);
    // The Secret is incomplete or invalid. Keep the last valid values.
    if (!again.ok) return false;
    seen = found;
    const { passwords, rolePasswords, token, tls, login, others, rotation } = again.config;
    Object.assign(config, { passwords, rolePasswords, token, tls, login, others, rotation });
    return true;
  };
  return { ok: true, config, refresh };
}
