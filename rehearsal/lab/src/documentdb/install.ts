import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { chmod, mkdir, readdir, rename, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { HoldfastError } from "@holdfast/fleet/base";
import { aptConfiguration, findMirror } from "./apt.ts";
import { BIN, PACKAGE_LIST, documentdbFolder, findDocumentdb } from "./installed.ts";

const run = promisify(execFile);
/** Maximum output of `dpkg-deb` and the loader, in bytes. */
const maxBuffer = 64 * 2 ** 20;

/** Files that the server loads. `pg_documentdb_distributed`, from the same package, isn't unpacked: it isn't needed, and its licence is AGPL. */
const PACKAGES = /^(postgresql-18(-documentdb|-cron|-pgvector|-postgis-3|-postgis-3-scripts)?|proj-data|libc6)_/;
const LIBRARIES =
  /^(pg_documentdb|pg_documentdb_core|pg_cron|vector|postgis-3|libpqwalreceiver|dict_snowball|plpgsql)\.so$/;
const PROGRAMS = ["initdb", "pg_rewind", "postgres"];
const EXTENSIONS = "usr/share/postgresql/18/extension";
const LEFT_OUT = ["*documentdb_distributed*", "./usr/share/man", "./usr/share/locale", "./usr/share/lintian"];

export interface Installation {
  /** Folder for POSTGRES_BIN_DIR. */
  readonly binaries: string;
  readonly isNew: boolean;
}

/**
 * Installs PostgreSQL with the DocumentDB extension in the lab's state folder, from Debian packages, without root. apt verifies the packages with
 * the digests that Debian signed. They include their own C library, so they run on older systems, too.
 */
export async function installDocumentdb(
  mirror: string | undefined,
  logProgress: (text: string) => void,
): Promise<Installation> {
  const found = findDocumentdb(process.env);
  const folder = documentdbFolder(process.env);
  const isOutdated = found === join(folder, BIN) && !existsSync(join(folder, PACKAGE_LIST));
  if (found !== undefined && !isOutdated) return { binaries: found, isNew: false };
  const staging = `${folder}.${process.pid}`;
  try {
    await mkdir(join(staging, "apt"), { recursive: true });
    const archives = await download(join(staging, "apt"), mirror, logProgress);
    logProgress("Unpacking PostgreSQL and its libraries");
    const root = join(staging, "root");
    await unpack(archives, root);
    await chmod(root, 0o755);
    await wrapPrograms(root);
    // Debian creates this link when it installs the package, to support several versions.
    await symlink("postgis-3.control", join(root, EXTENSIONS, "postgis.control"));
    await run(join(root, BIN, "postgres"), ["--version"]);
    await rm(folder, { recursive: true, force: true });
    await rename(root, folder);
  } catch (cause) {
    if (cause instanceof HoldfastError) throw cause;
    const { stderr = "", message } = cause as Error & { readonly stderr?: string };
    throw new HoldfastError(
      [
        {
          code: "lab-install-failed",
          message: `could not install PostgreSQL with DocumentDB: ${/^E: .*$/m.exec(stderr)?.[0].slice(3) ?? message}`,
          hint: "The command needs apt-get (Debian or Ubuntu) and a mirror of the Debian archive. To use another mirror, add --mirror URL.",
        },
      ],
      { cause },
    );
  } finally {
    await rm(staging, { recursive: true, force: true });
  }
  return { binaries: join(folder, BIN), isNew: true };
}

/** Returns the folder with the packages. */
async function download(
  folder: string,
  wanted: string | undefined,
  logProgress: (text: string) => void,
): Promise<string> {
  const env = { ...process.env, APT_CONFIG: await aptConfiguration(folder), LC_ALL: "C" };
  const mirror = await findMirror(folder, wanted, env);
  const install = ["install", "--yes", "postgresql-18-documentdb"];
  const { stdout } = await run("apt-get", [...install, "--print-uris"], { env, maxBuffer });
  const sizes = [...stdout.matchAll(/^'.*?' \S+ (\d+) /gm)].map(([, size]) => Number(size));
  const megabytes = Math.round(sizes.reduce((sum, size) => sum + size, 0) / 1e6);
  logProgress(`Downloading ${sizes.length} packages (${megabytes} MB) from ${mirror}`);
  await run("apt-get", [...install, "--download-only"], { env, maxBuffer });
  return join(folder, "cache/archives");
}

/** Unpacks the server, then each package with a library that is still missing: about a quarter of all dependencies. */
async function unpack(archives: string, root: string): Promise<void> {
  const packages = (await readdir(archives)).filter((name) => name.endsWith(".deb"));
  const providers = new Map<string, string>();
  for (const name of packages) {
    // Finds the package of a library: "libgeos_c 1 libgeos-c1t64 (>= 3.15.0)" stands for libgeos_c.so.1.
    const { stdout } = await run("dpkg-deb", ["--info", join(archives, name), "shlibs"]).catch(() => ({ stdout: "" }));
    for (const [, library, version] of stdout.matchAll(/^(?:\w+: )?(\S+) (\S+) /gm)) {
      providers.set(`${library}.so.${version}`, name).set(`${library}-${version}.so`, name);
    }
  }
  await mkdir(root, { recursive: true });
  const unpacked = new Set<string>();
  const unpackOne = async (name: string): Promise<void> => {
    if (unpacked.has(name)) return;
    unpacked.add(name);
    const leftOut = LEFT_OUT.map((pattern) => `--exclude=${pattern}`);
    await run("/bin/sh", ["-c", UNPACK, "unpack", join(archives, name), root, ...leftOut]);
  };
  for (const name of packages.filter((each) => PACKAGES.test(each))) await unpackOne(name);
  for (let missing = await missingLibraries(root); missing.length > 0; missing = await missingLibraries(root)) {
    const wanted = missing.map((library) => providers.get(library)).filter((name) => name !== undefined);
    if (wanted.every((name) => unpacked.has(name))) throw new Error(`no package contains ${missing.join(", ")}`);
    for (const name of wanted) await unpackOne(name);
  }
  await writeFile(join(root, PACKAGE_LIST), `${[...unpacked].sort().join("\n")}\n`);
}

const UNPACK =
  'archive="$1" root="$2"; shift 2; dpkg-deb --fsys-tarfile "$archive" | tar -x -C "$root" --no-same-owner "$@"';

async function missingLibraries(root: string): Promise<readonly string[]> {
  const { loader, libraries } = await findLoader(root);
  const extensions = join(root, BIN, "../lib");
  const files = [
    ...PROGRAMS.map((name) => join(root, BIN, name)),
    ...(await readdir(extensions)).filter((name) => LIBRARIES.test(name)).map((name) => join(extensions, name)),
  ];
  const missing = new Set<string>();
  for (const file of files) {
    // Works like ldd. With "--list", the loader would stop at the first missing library.
    const env = { LD_TRACE_LOADED_OBJECTS: "1" };
    const { stdout } = await run(loader, ["--library-path", `${libraries}:${extensions}`, file], { env, maxBuffer });
    // Libraries in the system's folders may be too old.
    for (const [, name = "", path = ""] of stdout.matchAll(/^\s*(\S+) => (.*)$/gm))
      if (!path.startsWith(root)) missing.add(name);
  }
  return [...missing];
}

/** Finds the dynamic loader and the library folder, whose names depend on the architecture. */
async function findLoader(root: string): Promise<{ readonly loader: string; readonly libraries: string }> {
  for (const folder of (await readdir(join(root, "usr/lib"))).filter((name) => name.endsWith("-linux-gnu"))) {
    const libraries = join(root, "usr/lib", folder);
    const loader = (await readdir(libraries)).find((name) => /^ld-linux.*\.so\.\d+$/.test(name));
    if (loader !== undefined) return { loader: join(libraries, loader), libraries };
  }
  throw new Error("the packages don't support this processor");
}

/** Replaces the programs that the agent needs with scripts that start them with the included loader and libraries. */
async function wrapPrograms(root: string): Promise<void> {
  const { loader, libraries } = await findLoader(root);
  const relative = (path: string): string => path.replace(root, "$root");
  await mkdir(join(root, "programs"));
  for (const name of await readdir(join(root, BIN))) {
    if (!PROGRAMS.includes(name)) {
      await rm(join(root, BIN, name));
      continue;
    }
    await rename(join(root, BIN, name), join(root, "programs", name));
    const script = [
      "#!/bin/sh",
      `root="\${0%/${BIN}/*}"`,
      'export PROJ_DATA="$root/usr/share/proj"',
      // Extensions load each other by name.
      `libraries="${relative(libraries)}:${relative(join(root, BIN, "../lib"))}"`,
      `exec "${relative(loader)}" --library-path "$libraries" --argv0 "$0" "$root/programs/${name}" "$@"`,
    ];
    await writeFile(join(root, BIN, name), `${script.join("\n")}\n`, { mode: 0o755 });
  }
}
