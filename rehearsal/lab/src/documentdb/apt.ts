import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);

/** Debian's stable release doesn't have DocumentDB yet. */
const SUITE = "testing";
const KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg";

/** Writes a configuration that limits apt-get to `folder`: it needs no root and no lock, and doesn't change the system. */
export async function aptConfiguration(folder: string): Promise<string> {
  for (const name of ["state/lists/partial", "cache/archives/partial"])
    await mkdir(join(folder, name), { recursive: true });
  // With an empty list of installed packages, apt downloads all libraries, even if this system has other versions.
  await writeFile(join(folder, "status"), "");
  const file = join(folder, "apt.conf");
  const settings = {
    "Dir::State": join(folder, "state"),
    "Dir::State::status": join(folder, "status"),
    "Dir::Cache": join(folder, "cache"),
    "Dir::Etc::SourceList": join(folder, "sources.list"),
    "Dir::Etc::SourceParts": "/dev/null",
    "Dir::Etc::Preferences": "/dev/null",
    "Dir::Etc::PreferencesParts": "/dev/null",
    "Debug::NoLocking": "true",
    "APT::Sandbox::User": "root",
    "APT::Install-Recommends": "false",
    "Acquire::Languages": "none",
    "Acquire::IndexTargets::deb::DEP-11::DefaultEnabled": "false",
  };
  const hooks = ["APT::Update::Pre-Invoke", "APT::Update::Post-Invoke", "APT::Update::Post-Invoke-Success"];
  const lines = [
    ...[...hooks, "DPkg::Pre-Invoke", "DPkg::Post-Invoke"].map((name) => `#clear ${name};`),
    ...Object.entries(settings).map(([name, value]) => `${name} "${value}";`),
  ];
  await writeFile(file, `${lines.join("\n")}\n`);
  return file;
}

/** Uses the given mirror, or the first in this machine's apt configuration that has the packages. Returns its URL. */
export async function findMirror(folder: string, wanted: string | undefined, env: NodeJS.ProcessEnv): Promise<string> {
  let failure: unknown = new Error("apt has no repository configured");
  for (const mirror of wanted === undefined ? await configuredMirrors() : [wanted]) {
    await writeFile(join(folder, "sources.list"), `deb [signed-by=${KEYS}] ${mirror} ${SUITE} main\n`);
    try {
      await run("apt-get", ["update", "--error-on=any"], { env });
      return mirror;
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

async function configuredMirrors(): Promise<readonly string[]> {
  const { stdout } = await run("apt-get", ["indextargets", "--format", "$(REPO_URI)", "Created-By: Packages"]);
  return [...new Set(stdout.split("\n").filter((line) => line !== ""))];
}
