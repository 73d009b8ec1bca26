/** Settings from the environment, read at the start. */
export interface Configuration {
  readonly host: string;
  readonly port: number;
  /** Port for probes and metrics. */
  readonly httpPort: number;
  readonly site: string;
  /** PostgreSQL URL that always points to the primary. */
  readonly url: string;
  /** Maximum number of database connections. */
  readonly connectionsMax: number;
  readonly clientsMax: number;
  /** How long a command waits while there is no primary. */
  readonly waitMs: number;
  readonly logLevel: string;
  /** Mounted Secret with `tls.crt` and `tls.key`; undefined: connections aren't encrypted. */
  readonly tlsFolder?: string;
  /** Whether clients without TLS are rejected. */
  readonly requiresTls: boolean;
}

type ParsedConfiguration =
  | { readonly ok: true; readonly configuration: Configuration }
  | { readonly ok: false; readonly problems: readonly string[] };

/** Reports all problems together, with the variables' names but never their values. */
export function parseConfiguration(environment: Readonly<Record<string, string | undefined>>): ParsedConfiguration {
  const problems: string[] = [];
  const number = (name: string, fallback: number, max: number): number => {
    const value = Number(environment[name] ?? fallback);
    if (!Number.isInteger(value) || value < 1 || value > max)
      problems.push(`${name} must be a number from 1 to ${max}`);
    return value;
  };
  const { DATABASE_URL: url = "", POD_IP, SITE_NAME: site = "", LOG_LEVEL: logLevel = "info" } = environment;
  if (!/^postgres(ql)?:\/\//.test(url) || !URL.canParse(url)) problems.push("DATABASE_URL must be a PostgreSQL URL");
  const { TLS_DIR: tlsFolder = "", TLS_MODE: tlsMode = "require" } = environment;
  if (!["require", "prefer", "allow"].includes(tlsMode)) problems.push("TLS_MODE must be require, prefer or allow");
  const configuration = {
    host: POD_IP ?? "0.0.0.0",
    port: number("PORT", 27_017, 65_535),
    httpPort: number("HTTP_PORT", 8080, 65_535),
    site,
    url,
    connectionsMax: number("DATABASE_CONNECTIONS", 20, 480),
    clientsMax: number("CLIENTS_MAX", 5_000, 100_000),
    waitMs: number("WAIT_MS", 20_000, 600_000),
    logLevel,
    ...(tlsFolder === "" ? {} : { tlsFolder }),
    requiresTls: tlsFolder !== "" && tlsMode === "require",
  };
  return problems.length === 0 ? { ok: true, configuration } : { ok: false, problems };
}
