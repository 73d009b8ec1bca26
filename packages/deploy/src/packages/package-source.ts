import { readFile, readdir, realpath, stat } from "node:fs/promises";
import { join, relative } from "node:path";
import type { Package, SiteName } from "@holdfast/fleet";
import type { SourcePosition } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { ManifestError, readManifests } from "./read-manifests.ts";
import { runProgram } from "./run-program.ts";
import type { ProgramResult } from "./run-program.ts";

interface Where {
  readonly hint?: string | undefined;
  readonly at?: SourcePosition | undefined;
}

/** A package couldn't be rendered. `key` locates the error in the fleet file if there is no package file to point to. */
export class PackageError extends Error {
  override readonly name = "PackageError";
  readonly key: string;
  readonly hint: string | undefined;
  readonly at: SourcePosition | undefined;
  constructor(key: string, message: string, { hint, at }: Where = {}) {
    super(message);
    this.key = key;
    this.hint = hint;
    this.at = at;
  }
}

export interface PackageScope {
  /** The folder of the fleet file. */
  readonly folder: string;
  readonly namespace: string;
  /** The site's Kubernetes version, if the fleet file sets it. Charts use it to choose API versions. */
  readonly kubernetesVersion: string | undefined;
}

/** Returns the package's objects for a site. An empty package throws a PackageError, because `apply` would prune all its objects. */
export async function packageObjects(
  source: Package,
  site: SiteName,
  scope: PackageScope,
): Promise<readonly Manifest[]> {
  const atSite = (path: string): string => path.replaceAll("${site}", () => site);
  const objects = await objectsOf(source, atSite, scope);
  if (objects.length > 0) return objects;
  throw new PackageError(
    source.kind === "helm" ? "chart" : "folder",
    `it has no objects at ${site}, so applying it would delete the existing ones`,
    {
      hint: "To skip this site, list the others under `sites`. To delete it everywhere, remove the package.",
    },
  );
}

async function objectsOf(
  source: Package,
  atSite: (path: string) => string,
  scope: PackageScope,
): Promise<readonly Manifest[]> {
  const { folder } = scope;
  switch (source.kind) {
    case "helm": {
      const { name, chart, repository, version, values } = source;
      return await chartObjects(
        {
          name,
          chart: [chart, ...(repository === undefined ? [] : ["--repo", repository])],
          version,
          valueFiles: values.map(atSite),
        },
        scope,
      );
    }
    case "kustomize": {
      const path = atSite(source.folder);
      const built = await runProgram({ program: "kustomize", args: ["build", path], folder });
      const result =
        built.kind === "missing" ? await runProgram({ program: "kubectl", args: ["kustomize", path], folder }) : built;
      return renderedObjects("folder", outputOf("kustomize", "folder", result));
    }
    case "manifests":
      return await folderObjects(join(folder, atSite(source.folder)), atSite(source.folder));
  }
}

export interface Chart {
  /** Name of the Helm release. */
  readonly name: string;
  /** Helm arguments that locate the chart: a reference, and optionally `--repo`. */
  readonly chart: readonly string[];
  readonly version?: string | undefined;
  readonly valueFiles?: readonly string[];
  /** Values that holdfast generates. They skip schema validation, because some schemas refer to URLs that are unreachable offline. */
  readonly values?: Readonly<Record<string, unknown>>;
}

/** Runs `helm template`, including CRDs. Throws a PackageError. */
export async function chartObjects(
  { name, chart, version, valueFiles = [], values }: Chart,
  { folder, namespace, kubernetesVersion }: PackageScope,
): Promise<readonly Manifest[]> {
  const args = [
    ...["template", name, ...chart, "--namespace", namespace, "--include-crds", "--skip-tests"],
    ...(version === undefined ? [] : ["--version", version]),
    ...(kubernetesVersion === undefined ? [] : ["--kube-version", kubernetesVersion]),
    ...valueFiles.flatMap((file) => ["--values", file]),
    ...(values === undefined ? [] : ["--values", "-", SKIP_SCHEMA]),
  ];
  const input = JSON.stringify(values ?? {});
  let result = await runProgram({ program: "helm", args, folder, input });
  if (result.kind === "failed" && UNREADABLE_SCHEMA.test(result.reason))
    result = await runProgram({ program: "helm", args: [...args, SKIP_SCHEMA], folder, input });
  return renderedObjects("chart", outputOf("helm", "chart", result));
}

const SKIP_SCHEMA = "--skip-schema-validation";

/** Helm's error if it can't read a URL that the schema refers to. Versions differ in the words before the URL. */
const UNREADABLE_SCHEMA = /schema[^]*(?:Get|loading) "https?:/;

function outputOf(program: "helm" | "kustomize", key: string, result: ProgramResult): string {
  switch (result.kind) {
    case "done":
      return result.output;
    case "missing": {
      const or = program === "kustomize" ? " or kubectl" : "";
      const message = `${program}${or} is required, but isn't on the PATH`;
      throw new PackageError("kind", message, { hint: `Install ${program}.` });
    }
    case "failed": {
      const hint = result.reason.includes(`unknown flag: ${SKIP_SCHEMA}`) ? "Install Helm 3.16 or newer." : undefined;
      throw new PackageError(key, `${program} failed: ${firstLines(result.reason)}`, { hint });
    }
  }
}

const LINES_MAX = 5;

function firstLines(text: string): string {
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  return lines.slice(0, LINES_MAX).join("; ");
}

/** Rendered output has no file name, but Helm marks each document with its template. */
function renderedObjects(key: string, text: string): readonly Manifest[] {
  try {
    return readManifests(text, "");
  } catch (error) {
    if (!(error instanceof ManifestError)) throw error;
    const line = error.at?.line ?? 1;
    const before = text.split("\n").slice(0, line);
    const template = before.findLast((each) => each.startsWith("# Source: "))?.slice("# Source: ".length);
    throw new PackageError(key, `${error.message} (${template ?? `line ${line} of its output`})`);
  }
}

/** Reads the manifests of a single file, or of a folder and its subfolders in path order. */
async function folderObjects(path: string, name: string): Promise<readonly Manifest[]> {
  const isFolder = (await orRefuse(name, () => stat(path))).isDirectory();
  const files = isFolder ? await manifestFiles(path, name, []) : [{ path, name }];
  if (files.length === 0) throw new PackageError("folder", `${name} contains no .yaml, .yml or .json file`);
  const objects: Manifest[] = [];
  for (const file of files) {
    const text = await orRefuse(file.name, () => readFile(file.path, "utf8"));
    try {
      objects.push(...readManifests(text, relative("", file.path)));
    } catch (error) {
      if (!(error instanceof ManifestError)) throw error;
      throw new PackageError("folder", error.message, error);
    }
  }
  return objects;
}

interface NamedFile {
  readonly path: string;
  /** Path to show in messages. */
  readonly name: string;
}

/** Follows symbolic links. Skips dotfiles, such as those of Git, editors and ConfigMap mounts. */
async function manifestFiles(folder: string, name: string, above: readonly string[]): Promise<readonly NamedFile[]> {
  const real = await orRefuse(name, () => realpath(folder));
  if (above.includes(real)) throw new PackageError("folder", `${name} is a link to one of its parent folders`);
  const files: NamedFile[] = [];
  for (const entry of (await orRefuse(name, () => readdir(folder))).sort()) {
    if (entry.startsWith(".")) continue;
    const inner = { path: join(folder, entry), name: `${name}/${entry}` };
    if ((await orRefuse(inner.name, () => stat(inner.path))).isDirectory())
      files.push(...(await manifestFiles(inner.path, inner.name, [...above, real])));
    else if (/\.(?:ya?ml|json)$/i.test(entry)) files.push(inner);
  }
  return files;
}

/** Fail instead of skipping the file, because its objects would be pruned. */
async function orRefuse<T>(name: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw new PackageError("folder", `cannot read ${name}: ${(error as NodeJS.ErrnoException).code ?? String(error)}`);
  }
}
