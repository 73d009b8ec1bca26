import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { RenderedFile } from "../rendered-file.ts";

/** The scripts for AKS Engine call jq and keep secrets in /dev/shm. In CI both must be there. */
export const skipsEngineScripts =
  process.env["HOLDFAST_CI"] === undefined && spawnSync("sh", ["-c", "jq --version && test -w /dev/shm"]).status !== 0;
if (skipsEngineScripts) console.warn("skipped: tests of the AKS Engine scripts, which need jq and a writable /dev/shm");

export const hasShellcheck = spawnSync("shellcheck", ["--version"]).status === 0;

/** Scripts that shellcheck has accepted. Most are the same for all sites and fleets, except for their values. */
const accepted = new Set<string>();

/** Replaces values at the top that consist only of plain words, which can't cause a finding. */
function shapeOf({ content }: RenderedFile): string {
  return content.replaceAll(/^([A-Z_]+=\(?)[a-z][\w./:-]*(\)?)$/gm, "$1x$2");
}

/** Runs shellcheck on all scripts among the files. Returns its output, which is empty without findings. */
export function shellcheck(files: readonly RenderedFile[]): string {
  const scripts = new Map(
    files.filter(({ content }) => content.startsWith("#!/")).map((file) => [shapeOf(file), file.path]),
  );
  for (const shape of accepted) scripts.delete(shape);
  if (scripts.size === 0) return "";
  return inFolder(files, (folder) => {
    const run = spawnSync("shellcheck", ["--external-sources", "--source-path=SCRIPTDIR", ...scripts.values()], {
      cwd: folder,
      encoding: "utf8",
    });
    if (run.status === 0) for (const shape of scripts.keys()) accepted.add(shape);
    return run.stdout + run.stderr;
  });
}

/** Writes the files to a temporary folder for the duration of the callback. */
export function inFolder<T>(files: readonly RenderedFile[], act: (folder: string) => T): T {
  const folder = mkdtempSync(join(tmpdir(), "holdfast-render-"));
  try {
    for (const { path, content, executable = false } of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), content);
      if (executable) chmodSync(join(folder, path), 0o755);
    }
    return act(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
