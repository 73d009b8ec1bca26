import pg, { type Client } from "pg";
import { REPLICATOR, SUPERUSER, type AgentConfig } from "../config/config.ts";
import { scramVerifier, verifies } from "./scram.ts";

const { escapeIdentifier, escapeLiteral } = pg;

interface ApplicationLogin {
  readonly user: string;
  readonly password: string;
}

/**
 * Returns the application's logins. A PostgreSQL role has only one password, so changing it would lock out pods that still use the old one. So the application
 * alternates between two roles: the owner, and a deputy that acts as the owner. Both are valid until every pod uses the new one.
 */
function applicationLogins({ owner, login = owner, passwords, others }: AgentConfig): readonly ApplicationLogin[] {
  const other =
    others?.login === undefined || others.owner === undefined ? [] : [{ user: others.login, password: others.owner }];
  return [{ user: login, password: passwords.owner }, ...other];
}

/** Sets the passwords of the application's logins, and removes the password of a login that is no longer used. */
export async function ensureLogins(client: Client, config: AgentConfig): Promise<void> {
  const { owner } = config;
  const logins = applicationLogins(config);
  if (!logins.some(({ user }) => user === owner)) await ensureRole(client, owner, "LOGIN", undefined);
  for (const { user, password } of logins) {
    await ensureRole(client, user, "LOGIN", password);
    if (user === owner) continue;
    await client.query(`grant ${escapeIdentifier(owner)} to ${escapeIdentifier(user)}`);
    await client.query(`alter role ${escapeIdentifier(user)} set role = ${escapeLiteral(owner)}`);
  }
  const ownerRoles = await client.query<{ name: string }>(
    "select rolname as name from pg_roles where rolconfig @> $1",
    [[`role=${owner}`]],
  );
  for (const { name } of ownerRoles.rows) {
    if (!logins.some(({ user }) => user === name)) await ensureRole(client, name, "LOGIN", undefined);
  }
  for (const [name, { replication }] of Object.entries(config.options.roles ?? {}))
    await ensureFurtherRole(client, `${owner}_${name}`, roleLogins(config, name), replication);
}

/** Returns the logins of a role from the fleet file. They rotate with the owner's logins, and use those names as a prefix. */
function roleLogins(
  { owner, login = owner, others, rolePasswords = {} }: AgentConfig,
  name: string,
): readonly ApplicationLogin[] {
  return [
    [login, rolePasswords[`role-${name}-password`]],
    [others?.login, rolePasswords[`other-role-${name}-password`]],
  ].flatMap(([prefix, password]) => (prefix && password ? [{ user: `${prefix}_${name}`, password }] : []));
}

/** The role has no privileges until the owner grants them. Its deputy inherits them. */
async function ensureFurtherRole(
  client: Client,
  role: string,
  logins: readonly ApplicationLogin[],
  replication: boolean,
): Promise<void> {
  const members = await client.query<{ user: string }>(
    'select pg_get_userbyid(member) as "user" from pg_auth_members where pg_get_userbyid(roleid) = $1',
    [role],
  );
  for (const name of new Set([role, ...[...logins, ...members.rows].map(({ user }) => user)])) {
    await ensureRole(client, name, "LOGIN", logins.find(({ user }) => user === name)?.password);
    await client.query(`alter role ${escapeIdentifier(name)} ${replication ? "replication" : "noreplication"}`);
    if (name !== role) await client.query(`grant ${escapeIdentifier(role)} to ${escapeIdentifier(name)}`);
  }
}

/** Creates a role, or updates its password if it differs. A role without a password can't log in. */
export async function ensureRole(
  client: Client,
  role: string,
  attributes: string,
  password: string | undefined,
): Promise<void> {
  const verifier = await verifierOf(client, role);
  if (
    verifier !== undefined &&
    (password === undefined ? verifier === null : verifies(verifier ?? undefined, password))
  )
    return;
  const verb = verifier === undefined ? "create" : "alter";
  const secret = password === undefined ? "null" : escapeLiteral(scramVerifier(password));
  await client.query(`${verb} role ${escapeIdentifier(role)} ${attributes} password ${secret}`);
}

/** True if the server accepts all passwords from the Secrets. A standby receives them with the primary's WAL. */
export async function acceptsLogins(client: Client, config: AgentConfig): Promise<boolean> {
  const expected = [
    ...applicationLogins(config),
    ...Object.keys(config.options.roles ?? {}).flatMap((name) => roleLogins(config, name)),
    { user: SUPERUSER, password: config.passwords.superuser },
    { user: REPLICATOR, password: config.passwords.replication },
  ];
  for (const { user, password } of expected) {
    if (!verifies((await verifierOf(client, user)) ?? undefined, password)) return false;
  }
  return true;
}

/** Returns undefined if the role doesn't exist, and null if it has no password. */
async function verifierOf(client: Client, role: string): Promise<string | null | undefined> {
  const { rows } = await client.query<{ verifier: string | null }>(
    "select rolpassword as verifier from pg_authid where rolname = $1",
    [role],
  );
  return rows[0]?.verifier;
}
