import { existsSync } from "node:fs";
import { Option } from "commander";
import { renderedSites } from "@holdfast/deploy/manifests";
import { isInScope, renderFamilies, renderFiles } from "@holdfast/export";
import type { RenderScope } from "@holdfast/export";
import { suggest } from "@holdfast/fleet";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Register } from "../command.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { loadFleetWithPackages } from "../../fleet/fleet-file.ts";
import { formatOption } from "../../options/format-option.ts";
import { reportDesignErrors } from "../../errors/report-design-errors.ts";
import { OutputFolder, isUpToDate } from "./output-folder.ts";
import type { Changes } from "./output-folder.ts";
import { refuseOverwriting } from "./refuse-overwriting.ts";
import { nextSteps, report, reportDiff } from "./report.ts";
import { unifiedDiff } from "./unified-diff.ts";
import { writable } from "./writable.ts";
import { DEFAULT_FILE } from "../../options/default-file.ts";

interface Options {
  readonly out?: string;
  readonly diff?: string;
  readonly site?: string;
  readonly only?: readonly string[];
  readonly check?: boolean;
  readonly allowFindings?: boolean;
  readonly force?: boolean;
  readonly format: "text" | "json";
}

export const register: Register = (command, terminal) => {
  command
    // Commander must not fill in the default, because the file may be among the families: see fileAndFamilies.
    .argument("[file]", `fleet file, YAML or JSON (default: "${DEFAULT_FILE}")`)
    .option("--out <dir>", "output folder; contains a folder per family of artifacts")
    .addOption(
      new Option("--diff <dir>", "show what would change in this folder, without writing").conflicts(["out", "check"]),
    )
    .option("--site <name>", "render only this site")
    .option("--only <families...>", `render only these families of artifacts: ${familyNames.join(", ")}`)
    .option("--check", "exit with code 1 if the folder isn't up to date, without writing")
    .option("--allow-findings", "render even if `holdfast check` finds errors in the design")
    .addOption(
      new Option("--force", "overwrite files that were edited by hand or not written by holdfast").conflicts([
        "check",
        "diff",
      ]),
    )
    .addOption(formatOption())
    .addHelpText(
      "after",
      "\nExit code: 0 rendered or up to date, 1 not up to date or unmanaged files found (--check, --diff), or refused because of errors in the\ndesign or manual edits, 2 error.",
    )
    .action(async (argument: string | undefined, options: Options) => {
      const { file, families } = fileAndFamilies(argument, options.only);
      const parsed = await loadFleetWithPackages(file);
      const { fleet } = parsed;
      const folder = chosenFolder(options);
      const sites = chosenSites(fleet, file, options.site);
      const scope: RenderScope = {
        families: renderFamilies.filter(({ id }) => families?.includes(id) ?? true),
        sites: new Set(sites),
        fleetFiles: options.site === undefined,
      };
      const consequence = "nothing was rendered. Fix the errors, or render anyway with --allow-findings";
      const { format } = options;
      if (options.allowFindings !== true && reportDesignErrors(parsed, { format, consequence }, terminal)) return;
      const shown = { ...options, out: folder };
      if (options.diff === undefined) {
        const { changes, refused } = writable(folder, () => render(fleet, scope, shown, terminal));
        if (refused) return;
        if (options.check === true && !isUpToDate(changes)) terminal.exitWith(1);
        report(changes, sites, shown, terminal);
        if (format === "text" && options.check !== true) terminal.out(nextSteps(changes, file, folder));
      } else {
        const { diff, changes } = writable(folder, () => compare(fleet, scope, folder));
        if (!isUpToDate(changes)) terminal.exitWith(1);
        reportDiff(diff, changes, shown, terminal);
      }
    });
};

const familyNames = renderFamilies.map(({ id }) => id);

/** Handles `--only kubernetes holdfast.yaml`: commander adds the file to the values of --only. */
function fileAndFamilies(argument: string | undefined, words: readonly string[] | undefined) {
  const odd = words?.filter((word) => !familyNames.includes(word)) ?? [];
  const file = argument ?? odd.find((word) => /[./]/.test(word) || existsSync(word));
  const family = odd.find((word) => word !== file);
  if (family === undefined)
    return { file: file ?? DEFAULT_FILE, families: words?.filter((word) => familyNames.includes(word)) };
  const hint = suggest(family, familyNames, "Families");
  const message = `there is no family "${family}" of artifacts`;
  throw new HoldfastError([{ code: "usage", message, ...(hint !== undefined && { hint }) }]);
}

function chosenFolder({ out, diff }: Options): string {
  const folder = out ?? diff;
  if (folder !== undefined) return folder;
  throw new HoldfastError([
    {
      code: "usage",
      message: "the output folder is missing: use --out <dir> to write, or --diff <dir> to show what would change",
      hint: "For example: holdfast render --out rendered",
    },
  ]);
}

interface Comparison {
  readonly changes: Changes;
  readonly diff: string;
}

/** Returns all changes to the folder as one diff, sorted by path. */
function compare(fleet: Fleet, scope: RenderScope, path: string): Comparison {
  const folder = new OutputFolder(path);
  const diffs = new Map<string, string>();
  for (const files of renderFiles(fleet, scope)) {
    folder.take(files, { stage: false });
    for (const { path, content, executable = false } of files) {
      const diff = unifiedDiff(path, folder.present(path), { content, executable });
      if (diff !== "") diffs.set(path, diff);
    }
  }
  const changes = folder.changes((path) => isInScope(path, scope));
  for (const path of changes.removed) diffs.set(path, unifiedDiff(path, folder.present(path), undefined));
  const sorted = [...diffs].sort(([a], [b]) => (a < b ? -1 : 1));
  return { changes, diff: sorted.map(([, diff]) => diff).join("") };
}

interface Rendered {
  readonly changes: Changes;
  /** Nothing was written; the reason has been printed. */
  readonly refused: boolean;
}

function render(
  fleet: Fleet,
  scope: RenderScope,
  options: Options & { readonly out: string },
  terminal: Terminal,
): Rendered {
  const { out, check = false, force = false } = options;
  const folder = new OutputFolder(out, { force });
  const inScope = (path: string): boolean => isInScope(path, scope);
  try {
    if (!check) folder.discard();
    for (const files of renderFiles(fleet, scope)) folder.take(files, { stage: !check });
    const changes = folder.changes(inScope);
    const refused = !check && !force && refuseOverwriting(out, changes, options, terminal);
    if (!check && !refused) folder.commit(changes, inScope);
    return { changes, refused };
  } finally {
    if (!check) folder.discard();
  }
}

function chosenSites(fleet: Fleet, file: string, site: string | undefined): readonly SiteName[] {
  const all = renderedSites(fleet);
  if (site === undefined) return all;
  const chosen = all.filter((name) => name === site);
  if (chosen.length > 0) return chosen;
  const known = all.length > 10 ? `${all.slice(0, 10).join(", ")}, ...` : all.join(", ");
  throw new HoldfastError([
    { code: "unknown-name", message: `${file} has no site "${site}"`, hint: `Its sites are ${known}.` },
  ]);
}
