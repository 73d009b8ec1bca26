/** Settings from the environment, validated at startup. */
export interface Configuration {
  readonly database: DatabaseConfiguration;
  readonly host: string;
  readonly port: number;
  /** The fleet's site where this instance runs; empty if unknown. */
  readonly site: string;
  readonly logLevel: string;
  readonly shutdownGraceMs: number;
}

export interface DatabaseConfiguration {
  readonly engine: "postgresql" | "mongodb";
  /** Contains the password, so it must not be logged. */
  readonly url: string;
  /** Database for reads; equal to `url` without a replica. */
  readonly readUrl: string;
  readonly writeDeadlineMs: number;
  readonly readDeadlineMs: number;
  /** Connections per pool, with separate pools for writes and reads. */
  readonly poolSize: number;
}

export type ConfigurationResult =
  | { readonly ok: true; readonly configuration: Configuration }
  | { readonly ok: false; readonly problems: readonly string[] };

/** Reads all variables, and reports all problems together. Problems never contain a URL, because it includes a password. */
export function parseConfiguration(env: Readonly<Record<string, string | undefined>>): ConfigurationResult {
  const problems: string[] = [];
  const value = (name: string): string | undefined => (env[name] === "" ? undefined : env[name]);
  const whole = (name: string, fallback: number, min: number, max: number): number => {
    const text = value(name);
    if (text === undefined) return fallback;
    const number = Number(text);
    if (Number.isInteger(number) && number >= min && number <= max) return number;
    problems.push(`${name} must be a whole number from ${min} to ${max}, not "${text}"`);
    return fallback;
  };

  const urlName = value("DATABASE_URL") === undefined ? "MONGODB_URI" : "DATABASE_URL";
  const verified = (text: string | undefined): string | undefined =>
    withAuthority(text, value("PGSSLMODE"), value("PGSSLROOTCERT"));
  const url = verified(value(urlName));
  const readUrl = verified(value("DATABASE_READ_URL")) ?? url;
  const engine = url === undefined ? undefined : engineOf(url);
  const schemes = "must start with postgresql://, postgres://, mongodb:// or mongodb+srv://";
  if (url === undefined)
    problems.push(
      "DATABASE_URL (or MONGODB_URI) is missing: set it to the URL of the database, with user and password",
    );
  else if (engine === undefined) problems.push(`${urlName} ${schemes}`);
  else if (readUrl !== undefined && engineOf(readUrl) !== engine) {
    problems.push(`DATABASE_READ_URL must refer to the same kind of database as ${urlName} (${engine})`);
  }
  if (url !== undefined && engine === "postgresql" && !URL.canParse(url)) problems.push(`${urlName} is not a URL`);

  const port = whole("PORT", 3000, 0, 65_535);
  const writeDeadlineMs = whole("WRITE_DEADLINE_MS", 1500, 50, 60_000);
  const readDeadlineMs = whole("READ_DEADLINE_MS", 1000, 50, 60_000);
  const poolSize = whole("DATABASE_POOL_SIZE", 5, 1, 100);
  const shutdownGraceMs = whole("SHUTDOWN_GRACE_MS", 5000, 0, 600_000);
  const logLevel = value("LOG_LEVEL") ?? "info";
  if (!["silent", "fatal", "error", "warn", "info", "debug", "trace"].includes(logLevel)) {
    problems.push(`LOG_LEVEL must be one of silent, fatal, error, warn, info, debug, trace, not "${logLevel}"`);
  }
  if (problems.length > 0 || url === undefined || readUrl === undefined || engine === undefined)
    return { ok: false, problems };
  return {
    ok: true,
    configuration: {
      database: { engine, url, readUrl, writeDeadlineMs, readDeadlineMs, poolSize },
      host: value("HOST") ?? value("POD_IP") ?? "0.0.0.0",
      port,
      site: value("SITE_NAME") ?? "",
      logLevel,
      shutdownGraceMs,
    },
  };
}

/**
 * node-postgres ignores PGSSLROOTCERT. In the URL, it refers to a file that the driver reads for each new connection, so a renewed certificate
 * authority needs no restart.
 */
function withAuthority(text: string | undefined, mode = "", authority = ""): string | undefined {
  if (text === undefined || authority === "" || engineOf(text) !== "postgresql" || !URL.canParse(text)) return text;
  const url = new URL(text);
  if (url.searchParams.has("sslmode")) return text;
  url.searchParams.set("sslmode", mode);
  url.searchParams.set("sslrootcert", authority);
  return url.href;
}

function engineOf(url: string): DatabaseConfiguration["engine"] | undefined {
  if (/^postgres(ql)?:\/\//.test(url)) return "postgresql";
  if (/^mongodb(\+srv)?:\/\//.test(url)) return "mongodb";
  return undefined;
}
