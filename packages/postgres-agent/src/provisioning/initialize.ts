import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { SUPERUSER } from "../config/config.ts";
import { chownTree, copyTree, makeEmptyFolder, syncTree } from "../storage/files.ts";
import { runProgram, type RunAs } from "../server/run-as.ts";
import { scramVerifier } from "./scram.ts";

/** Options for a new database. */
export interface NewDatabase {
  /** Target folder. Existing content is deleted. */
  readonly folder: string;
  readonly superuserPassword: string;
  /** Cache of empty databases. Copying one takes 0.2 s instead of 0.55 s. */
  readonly templateFolder?: string;
}

/** Creates a new, empty database whose superuser has a password, and flushes it to disk. */
export async function initialize(runAs: RunAs, wanted: NewDatabase, signal: AbortSignal): Promise<void> {
  const template = wanted.templateFolder && join(wanted.templateFolder, `postgresql-${runAs.binaries.version}`);
  if (template !== undefined && existsSync(join(template, "PG_VERSION"))) {
    await rm(wanted.folder, { recursive: true, force: true });
    await copyTree(template, wanted.folder);
    if (runAs.owner !== undefined) await chownTree(wanted.folder, runAs.owner);
  } else {
    await makeEmptyFolder(wanted.folder, runAs.owner);
    await initdb(runAs, wanted.folder, signal);
    if (template !== undefined) await keepTemplate(wanted.folder, template);
  }
  // Run the server in single-user mode, without a network, so that no client can log in before the password is set.
  const statement = `ALTER ROLE ${SUPERUSER} PASSWORD '${scramVerifier(wanted.superuserPassword)}';\n`;
  const options = ["--single", "-D", wanted.folder, "-c", "log_min_messages=error", SUPERUSER];
  await runProgram(runAs, "postgres", options, { cwd: wanted.folder, signal, input: statement });
  await syncTree(wanted.folder);
}

/**
 * Stores a copy in the cache. It gets its final name only when it is complete. All databases from the same template share PostgreSQL's system identifier,
 * so lineage.ts identifies a database by its first promotion instead.
 */
async function keepTemplate(folder: string, template: string): Promise<void> {
  await mkdir(dirname(template), { recursive: true });
  const staging = await mkdtemp(join(dirname(template), "copy-"));
  await copyTree(folder, join(staging, "data"));
  // If another agent stored a copy first, use that one.
  await rename(join(staging, "data"), template).catch(() => undefined);
  await rm(staging, { recursive: true, force: true });
}

async function initdb(runAs: RunAs, folder: string, signal: AbortSignal): Promise<void> {
  // Sorting must not depend on the machine's C library, or an index could be invalid at another site.
  const locale = runAs.binaries.major >= 17 ? ["--locale-provider=builtin", "--builtin-locale=C.UTF-8"] : [];
  const how = ["--username", SUPERUSER, "--auth=trust", "--encoding=UTF8", "--locale=C", ...locale, "--data-checksums"];
  // Our own pg_hba.conf restricts access before the server first listens.
  await runProgram(runAs, "initdb", [...how, "--no-sync", "--no-instructions", "-D", folder], { cwd: folder, signal });
}
