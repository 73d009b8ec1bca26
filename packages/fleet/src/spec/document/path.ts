/** A location in a document: map keys and list indexes, starting at the root. */
export type Path = readonly (string | number)[];

const PLAIN_KEY = /^[A-Za-z_][\w-]*$/;

/** Formats `["sites", 1, "name"]` as `sites[1].name`. */
export function formatPath(path: Path): string {
  let text = "";
  for (const step of path) {
    if (typeof step === "number") text += `[${step}]`;
    else if (PLAIN_KEY.test(step)) text += text === "" ? step : `.${step}`;
    else text += `[${JSON.stringify(step)}]`;
  }
  return text;
}

/** Returns the value at the path; undefined if there is none. */
export function valueAt(data: unknown, path: Path): unknown {
  let value = data;
  for (const step of path) {
    if (typeof value !== "object" || value === null || !Object.hasOwn(value, step)) return undefined;
    value = (value as Record<string | number, unknown>)[step];
  }
  return value;
}

/** Returns every path that matches a pattern such as `sites[*].quotas`, where `*` stands for any index or key. */
export function expandPattern(data: unknown, pattern: Path): readonly Path[] {
  let paths: Path[] = [[]];
  for (const step of pattern) {
    paths = paths.flatMap((path) => {
      const value = valueAt(data, path);
      if (step !== "*") return valueAt(value, [step]) === undefined ? [] : [[...path, step]];
      if (Array.isArray(value)) return value.map((_, index) => [...path, index]);
      if (typeof value === "object" && value !== null) return Object.keys(value).map((key) => [...path, key]);
      return [];
    });
  }
  return paths;
}
