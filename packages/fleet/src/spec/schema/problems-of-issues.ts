import type * as z from "zod";
import type { $ZodRawIssue } from "zod/v4/core";
import type { Problem, ProblemCode, SourcePosition } from "../../base/index.ts";
import type { SourceDocument } from "../document/index.ts";
import { formatPath, valueAt } from "../document/index.ts";
import { didYouMean, suggest } from "../suggest.ts";

type Issue = z.core.$ZodIssue;
type Path = readonly (string | number)[];

/**
 * Converts zod's issues to problems that users can fix. The issues don't contain the valid keys of a map, so `remember`, which is passed to zod as
 * its error map, stores them for each map with an unknown key.
 */
export class IssueTranslator {
  readonly #document: SourceDocument;
  readonly #knownKeys = new WeakMap<object, readonly string[]>();

  constructor(document: SourceDocument) {
    this.#document = document;
  }

  readonly remember = (issue: $ZodRawIssue): undefined => {
    if (issue.code !== "unrecognized_keys" || typeof issue.input !== "object") return;
    const definition = issue.inst?._zod.def as { shape?: object } | undefined;
    if (definition?.shape !== undefined) this.#knownKeys.set(issue.input, Object.keys(definition.shape));
  };

  problems(issues: readonly Issue[]): Problem[] {
    const problems = issues.flatMap((issue) => this.#translate(issue, []));
    const seen = new Set<string>();
    return problems.filter((problem) => {
      const keys = [`${problem.code} ${problem.path ?? ""}`, placeKey(problem)];
      const isNew = !keys.some((key) => seen.has(key));
      for (const key of keys) seen.add(key);
      return isNew;
    });
  }

  #translate(issue: Issue, above: Path): Problem[] {
    const path = [...above, ...(issue.path as Path)];
    const value = valueAt(this.#document.data, path);
    switch (issue.code) {
      case "unrecognized_keys":
        return issue.keys.map((key) => this.#unknownKey([...path, key], key, value));
      case "invalid_union":
        return this.#union(issue, path, value);
      case "invalid_key":
        return [
          this.#problem(
            "invalid-value",
            path,
            `${issue.issues[0]?.message ?? "expected another key"} as the key`,
            undefined,
            "key",
          ),
        ];
      case "invalid_value":
        if (value === undefined) return [this.#missing(path)];
        return [this.#wrongValue(issue.message, path, value, issue.values.map(String))];
      case "invalid_type":
        if (value === undefined) return [this.#missing(path)];
        return [
          this.#problem(
            "wrong-type",
            path,
            otherKind(issue.message, value),
            path.length === 0 ? ROOT_HINT : quotingHint(issue.message, value),
          ),
        ];
      case "too_small":
      case "too_big":
        return [
          this.#problem(
            "invalid-value",
            path,
            Array.isArray(value) ? issue.message : foundInstead(issue.message, value),
          ),
        ];
      default:
        return [this.#wrongValue(issue.message, path, value, [])];
    }
  }

  /** If a map doesn't match a union of scalars and a map, the problems inside the map are more helpful than "no match". */
  #union(issue: Extract<Issue, { code: "invalid_union" }>, path: Path, value: unknown): Problem[] {
    if ("discriminator" in issue && typeof issue.discriminator === "string") {
      if (value === undefined && valueAt(this.#document.data, path.slice(0, -1)) === undefined)
        return [this.#missing(path.slice(0, -1))];
      const options = "options" in issue && Array.isArray(issue.options) ? issue.options.map(String) : [];
      if (value === undefined) return [this.#missing(path, options)];
      return [this.#wrongValue(`expected ${options.join(", ")}`, path, value, options)];
    }
    if (value === undefined) return [this.#missing(path)];
    if (typeof value === "object") {
      const inner = issue.errors.find((issues) =>
        issues.every((one) => one.path.length > 0 || one.code === "unrecognized_keys"),
      );
      if (inner !== undefined) return inner.flatMap((one) => this.#translate(one, path));
    }
    return [this.#wrongValue(issue.message, path, value, [])];
  }

  #unknownKey(path: Path, key: string, map: unknown): Problem {
    const known = this.#knownKeys.get(map as object) ?? [];
    return this.#problem(
      "unknown-key",
      path,
      `unknown key "${shorten(key)}"`,
      suggest(key, known, "Valid keys"),
      "key",
    );
  }

  #missing(path: Path, options: readonly string[] = []): Problem {
    const parent = path.slice(0, -1);
    const hint = options.length > 0 ? `Use one of ${options.join(", ")}.` : MISSING_HINTS.get(path.at(-1));
    const where = parent.length === 0 ? "the file" : `"${formatPath(parent)}"`;
    return this.#problem("missing-key", path, `the key "${String(path.at(-1))}" is missing in ${where}`, hint);
  }

  #wrongValue(
    message: string,
    path: Path,
    value: unknown,
    options: readonly string[],
    code: ProblemCode = "invalid-value",
  ): Problem {
    const hint =
      typeof value === "string" && options.length > 0 ? didYouMean(value, options) : quotingHint(message, value);
    return this.#problem(code, path, foundInstead(message, value), hint);
  }

  #problem(code: ProblemCode, path: Path, message: string, hint?: string, part?: "key"): Problem {
    const at: SourcePosition = this.#document.positionOf(path, part);
    return { code, message, ...(hint === undefined ? {} : { hint }), at, path: formatPath(path) };
  }
}

const MISSING_HINTS = new Map<unknown, string>([
  [
    "members",
    "List the members of the replica set. For MongoDB's API with automatic failover between two sites, use engine: documentdb.",
  ],
]);

const ROOT_HINT = "A fleet file is a map with keys such as sites and stores. To create one, run: holdfast init";

/** An alias is the same text at two paths, so its problems are reported once. */
function placeKey({ code, at, path = "" }: Problem): string {
  const last = path.slice(Math.max(path.lastIndexOf("."), path.lastIndexOf("["), 0));
  return `${code} ${at?.line ?? 0}:${at?.column ?? 0} ${last}`;
}

/** Reports only the type of an unexpected string, not its value. */
function otherKind(message: string, value: unknown): string {
  const found = foundInstead(message, value);
  return typeof value === "string" && value !== "" ? `${found}, found a string` : found;
}

function foundInstead(message: string, value: unknown): string {
  const expected = message.startsWith("expected")
    ? message
    : message
        .replace(/^Invalid input: /, "")
        .replace(/, received .*$/, "")
        .replace(/\b(?:object|record|array|string|boolean)\b/, (word) => kindWords[word] ?? word);
  const found = describe(value);
  return found === undefined ? expected : `${expected}, found ${found}`;
}

/** Translates zod's names of types for messages. */
const kindWords: Readonly<Record<string, string>> = {
  object: "a map",
  record: "a map",
  array: "a list",
  string: "text",
  boolean: "true or false",
};

/** Doesn't repeat the text, which may be a secret. The message shows the source line anyway. */
function describe(value: unknown): string | undefined {
  if (value === null || value === undefined) return "nothing";
  if (Array.isArray(value)) return "a list";
  if (typeof value === "object") return "a map";
  if (typeof value === "string") return value === "" ? "an empty string" : undefined;
  if (typeof value === "number") return `the number ${value}`;
  return value === true ? "true" : "false";
}

/** YAML reads 1.34 as a number and true as a boolean, even where text is expected. Suggests quotes in that case. */
function quotingHint(message: string, value: unknown): string | undefined {
  const wantsText = !/number|true or false|list|map|record|array|object/.test(message);
  return wantsText && (typeof value === "number" || typeof value === "boolean")
    ? "Put the value in quotes."
    : undefined;
}

function shorten(text: string): string {
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}
