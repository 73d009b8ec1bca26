import { basename, dirname } from "node:path/posix";
import { diffArrays } from "diff";
import { membersOf } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import type { RenderedFile } from "../rendered-file.ts";

interface RenderedFleet {
  readonly name: string;
  readonly fleet: Fleet;
  readonly files: readonly RenderedFile[];
}

interface GoldenFile {
  /** Has the form `<fleet>/<path>`. */
  readonly name: string;
  readonly fleet: Fleet;
  /** Empty for files of the whole fleet. */
  readonly site: string;
  /** The component or store that the file's folder is named after, or empty. */
  readonly owner: string;
  readonly content: string;
}

/** The other fleets are scenarios, stored as differences. */
const FULL_FLEETS = ["ratings", "ratings-azure-stack-hub"];

const HEADING =
  "# Each file equals the one listed next to it, except for the lines shown and the names of its fleet, application, namespace, site and component.\n";

/**
 * Returns the golden files by name. `<fleet>/<path>` holds a file in full only if no earlier one resembles it, and `<fleet>.diff` holds the differences
 * of the others. So every rendered line is compared, but a change of a common line changes few golden files.
 */
export function goldenTexts(fleets: readonly RenderedFleet[]): ReadonlyMap<string, string> {
  const golden = new Map<string, string>();
  const earlier = new Map<string, GoldenFile[]>();
  for (const { name, fleet, files } of fleets) {
    const owners = [...fleet.application.components, ...fleet.stores].map((each): string => each.name);
    for (const { path, content } of files) {
      const site = membersOf(fleet).find((member) => path.startsWith(`${member.name}/`))?.name ?? "";
      const owner = owners.find((each) => `${basename(dirname(path))}-`.startsWith(`${each}-`)) ?? "";
      const file = { name: `${name}/${path}`, fleet, site, owner, content };
      // The first word and the extension: `job-<name>.yaml` is compared with other jobs.
      const kind = basename(path).replace(/-.*\./, ".");
      const ofItsKind = earlier.get(kind) ?? [];
      const similar = mostSimilar(
        file,
        FULL_FLEETS.includes(name) ? ofItsKind.filter((other) => isCounterpart(file, other)) : ofItsKind,
      );
      const diff = similar === undefined ? [] : differences(linesFor(file, similar), content.split("\n"));
      if (similar === undefined || diff.length >= content.split("\n").length) golden.set(file.name, content);
      else
        golden.set(
          `${name}.diff`,
          `${golden.get(`${name}.diff`) ?? HEADING}${[`${path} = ${similar.name}`, ...diff].join("\n")}\n`,
        );
      if (similar === undefined || diff.length > 0) earlier.set(kind, [...ofItsKind, file]);
    }
  }
  return golden;
}

/** Whether two files are the same file in different sites or fleets. */
function isCounterpart(one: GoldenFile, other: GoldenFile): boolean {
  const pathOf = ({ name, fleet, site }: GoldenFile) =>
    name
      .split("/")
      .slice(1)
      .filter((part) => ![site, fleet.application.name, fleet.application.namespace].includes(part))
      .join("/");
  return pathOf(one) === pathOf(other);
}

function mostSimilar(file: GoldenFile, others: readonly GoldenFile[]): GoldenFile | undefined {
  const own = new Set(file.content.split("\n"));
  let [similar, fewest]: [GoldenFile | undefined, number] = [undefined, Infinity];
  for (const other of others) {
    const lines = new Set(linesFor(file, other));
    const common = [...lines].filter((line) => own.has(line)).length;
    const count = lines.size + own.size - 2 * common;
    if (count < fewest) [similar, fewest] = [other, count];
  }
  return similar;
}

/**
 * Returns the other file's lines with this file's names substituted. The names come from the fleet file, so a wrong name in the output shows up in
 * the diff.
 */
function linesFor(file: GoldenFile, other: GoldenFile): readonly string[] {
  const names = new Map(
    [
      // Two sites of one fleet refer to each other, so their names are swapped.
      ...(file.fleet === other.fleet ? [[file.site, other.site] as const] : []),
      [other.site, file.site] as const,
      [other.owner, file.owner] as const,
    ].filter(([from, to]) => from !== "" && to !== ""),
  );
  const renamed =
    names.size === 0
      ? other.content
      : other.content.replaceAll(new RegExp(`\\b(?:${[...names.keys()].join("|")})\\b`, "g"), (name) =>
          names.get(name)!,
        );
  const after = (keys: string, name: string) => new RegExp(`((?:${keys})"?[:=]? ?"?)${name}(?![\\w-])`, "gi");
  return renamed
    .replaceAll(after("fleet|instance", other.fleet.name), (_, key: string) => key + file.fleet.name)
    .replaceAll(after("part-of", other.fleet.application.name), (_, key: string) => key + file.fleet.application.name)
    .replaceAll(
      after("namespace|metadata\\.name", other.fleet.application.namespace),
      (_, key: string) => key + file.fleet.application.namespace,
    )
    .split("\n");
}

function differences(before: readonly string[], after: readonly string[]): readonly string[] {
  const lines: string[] = [];
  let [position, isOpen] = [0, false];
  for (const { added, removed, value } of diffArrays([...before], [...after])) {
    // A line that occurs only once needs no location.
    const isLocated = isOpen || (removed && before.indexOf(value[0]!) === before.lastIndexOf(value[0]!));
    if ((added || removed) && !isLocated) lines.push(`@@ ${placeOf(value[0]!, before.slice(0, position))}`);
    isOpen = added || removed;
    if (added) lines.push(...value.map((line) => `+${line}`));
    else position += value.length;
    // The removed lines are in the other file.
    if (removed)
      lines.push(
        ...(value.length > 2
          ? [`-${value[0]!} … ${value.at(-1)!.trim()} (${value.length} lines)`]
          : value.map((line) => `-${line}`)),
      );
  }
  return lines;
}

/** Locates a line by its enclosing lines, or by the line above. Line numbers would shift with every insertion. */
function placeOf(line: string, above: readonly string[]): string {
  const enclosing: string[] = [];
  let indent = indentOf(line);
  for (const each of above.filter((text) => text.trim() !== "").reverse()) {
    if (indent === 0) break;
    if (indentOf(each) >= indent) continue;
    enclosing.unshift(each.trim());
    indent = indentOf(each);
  }
  return enclosing.length > 0 ? enclosing.join(" ") : (above.findLast((text) => text.trim() !== "") ?? "");
}

function indentOf(line: string): number {
  return line.search(/\S|$/);
}
