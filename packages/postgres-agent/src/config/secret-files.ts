import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

type Environment = Readonly<Record<string, string | undefined>>;

/** Environment variables and the keys of the mounted Secrets that they stand for. Keys with `other-` exist only during a rotation. */
const VARIABLES = {
  APPLICATION_LOGIN_DIR: {
    username: "OWNER_LOGIN",
    password: "OWNER_PASSWORD",
    "other-username": "OTHER_OWNER_LOGIN",
    "other-password": "OTHER_OWNER_PASSWORD",
    rotation: "APPLICATION_ROTATION",
  },
  SYSTEM_LOGIN_DIR: {
    "superuser-password": "SUPERUSER_PASSWORD",
    "replication-password": "REPLICATION_PASSWORD",
    "agent-token": "AGENT_TOKEN",
    "ca.crt": "TLS_AUTHORITIES",
    "other-superuser-password": "OTHER_SUPERUSER_PASSWORD",
    "other-replication-password": "OTHER_REPLICATION_PASSWORD",
    "other-agent-token": "OTHER_AGENT_TOKEN",
    rotation: "SYSTEM_ROTATION",
  },
  TLS_DIR: { "tls.crt": "TLS_CERTIFICATE", "tls.key": "TLS_KEY" },
} as const;

/** Keys with the passwords of the roles in the fleet file. */
export const ROLE_PASSWORD = /^(other-)?role-\w+-password$/;

/** Maximum number of reads to get a consistent result. The kubelet replaces a mounted folder at most once a minute, so two are usually enough. */
const READS_MAX = 5;

/** Returns the environment with the current values of the mounted Secrets. Without mounts, returns the environment unchanged. */
export function withSecretFiles(environment: Environment): Environment {
  let found = readFiles(environment);
  for (let reads = 1; reads < READS_MAX; reads += 1) {
    const again = readFiles(environment);
    // If they differ, the folder was replaced during the read, and a password could be combined with the wrong user.
    if (JSON.stringify(again) === JSON.stringify(found)) break;
    found = again;
  }
  return { ...environment, ...found };
}

function readFiles(environment: Environment): Environment {
  const found: Record<string, string> = {};
  for (const [folderVariable, variables] of Object.entries(VARIABLES)) {
    const folder = environment[folderVariable];
    if (folder === undefined || folder === "") continue;
    for (const [key, variable] of Object.entries(variables)) {
      const file = join(folder, key);
      if (existsSync(file)) found[variable] = readFileSync(file, "utf8");
    }
    for (const key of existsSync(folder) ? readdirSync(folder) : [])
      if (ROLE_PASSWORD.test(key)) found[key] = readFileSync(join(folder, key), "utf8");
  }
  return found;
}
