import type { Problem } from "../base/index.ts";
import type { SourceDocument } from "./document/index.ts";

/**
 * Recognizes an unrelated file, such as a Kubernetes manifest, for which the schema would report every key. A fleet file with a wrong or missing header
 * isn't reported here, because the schema's errors are more useful for it.
 */
export function notAFleetFile(document: SourceDocument): Problem | undefined {
  const { data } = document;
  if (typeof data !== "object" || data === null || Array.isArray(data)) return undefined;
  const { apiVersion, kind, sites } = data as Readonly<Record<string, unknown>>;
  const hasOurVersion = typeof apiVersion === "string" && apiVersion.startsWith("holdfast");
  if (hasOurVersion || kind === "Fleet" || sites !== undefined) return undefined;
  const hasKind = typeof kind === "string" && /^[A-Za-z]{1,63}$/.test(kind);
  return {
    code: "not-a-fleet-file",
    message: `this isn't a fleet file: ${hasKind ? `its kind is ${kind}, not Fleet` : "it has no `kind: Fleet`"}`,
    hint: "Check the path, or create a fleet file with: holdfast init",
    at: document.positionOf(["kind"]),
  };
}
