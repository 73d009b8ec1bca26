import { isIP } from "node:net";
import pg from "pg";

/** Address, user and password of a connection. */
export interface Login {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  /** Used if the first password is refused. During a rotation the server may accept either. */
  readonly otherPassword?: string | undefined;
  readonly database: string;
  /** `application_name` of the connection. It must never be the name of a standby, or commits could wait for this connection. */
  readonly name: string;
  readonly options?: string;
  /** Timeout of the login and of each query. Default: 2 s. */
  readonly timeoutMs?: number;
  /** Requires a server certificate for `name` from one of these authorities (PEM). If absent, the connection doesn't use TLS. */
  readonly verify?: { readonly name: string; readonly authorities: string };
}

/**
 * Options for holdfast's own sessions. The fleet file and the owner of a database can change the defaults, which must neither break these sessions
 * nor make a superuser call the owner's functions.
 */
export const OWN_OPTIONS = [
  "-c search_path=pg_catalog",
  "-c role=none",
  "-c statement_timeout=0",
  "-c lock_timeout=0",
  "-c default_transaction_read_only=off",
  "-c default_transaction_isolation=read\\ committed",
].join(" ");

/** https://www.postgresql.org/docs/current/errcodes-appendix.html */
const WRONG_PASSWORD = "28P01";

export async function connect(login: Login): Promise<pg.Client> {
  return await open(login, {});
}

/** Opens a connection for SQL and for commands of the replication protocol. */
export async function connectForReplication(login: Login): Promise<pg.Client> {
  // The types lack this option, but `pg` has supported it since version 8.
  return await open(login, { replication: "database", query_timeout: 0 } as pg.ClientConfig);
}

async function open({ otherPassword, ...login }: Login, more: pg.ClientConfig): Promise<pg.Client> {
  try {
    return await openOnce(login, more);
  } catch (error) {
    if (otherPassword === undefined || (error as { code?: string }).code !== WRONG_PASSWORD) throw error;
    return await openOnce({ ...login, password: otherPassword }, more);
  }
}

async function openOnce(login: Omit<Login, "otherPassword">, more: pg.ClientConfig): Promise<pg.Client> {
  if (isIP(login.host) === 0) throw new Error(`${login.host} is not an address`);
  const { name, verify, timeoutMs = 2_000, ...where } = login;
  const client = new pg.Client({
    ...where,
    application_name: name,
    ...(verify && { ssl: { ca: verify.authorities, servername: verify.name } }),
    connectionTimeoutMillis: timeoutMs,
    query_timeout: timeoutMs,
    keepAlive: true,
    keepAliveInitialDelayMillis: 5_000,
    ...more,
  });
  // If an idle connection breaks, the next query reports it.
  client.on("error", () => undefined);
  try {
    const connected = client.connect();
    requireScram(client);
    await connected;
    return client;
  } catch (error) {
    close(client);
    throw error;
  }
}

/** Removes the handlers with which `pg` would send the password, or its MD5 hash, to any server that asks for it. */
function requireScram({ connection }: pg.Client): void {
  const refuse = (): void => void connection.stream.destroy(new Error("the server asks for a password without SCRAM"));
  for (const request of ["authenticationCleartextPassword", "authenticationMD5Password"])
    connection.removeAllListeners(request).on(request, refuse);
}

export function isEncrypted(client: pg.Client): boolean {
  return "encrypted" in (client as unknown as { connection: { stream: object } }).connection.stream;
}

/** Closes a connection without waiting for the server, which may be unreachable. */
export function close(client: pg.Client): void {
  void client.end().catch(() => undefined);
  (client as unknown as { connection: { stream: { destroy(): void } } }).connection.stream.destroy();
}
