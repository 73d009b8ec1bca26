import { closest, distance } from "fastest-levenshtein";

/** Returns `Did you mean "x"?` if a known word is similar. */
export function didYouMean(word: string, known: readonly string[]): string | undefined {
  if (known.length === 0) return undefined;
  const lower = word.toLowerCase();
  const match = known.find((name) => name.toLowerCase() === lower) ?? closest(lower, known);
  const near = distance(lower, match.toLowerCase()) <= Math.max(1, Math.floor(word.length / 3));
  return near ? `Did you mean "${match}"?` : undefined;
}

/** Like `didYouMean`, but lists the known words if none is similar: `Sites: seattle, portland.` */
export function suggest(word: string, known: readonly string[], what: string): string | undefined {
  if (known.length === 0) return undefined;
  const shown = known.slice(0, 12).join(", ");
  return didYouMean(word, known) ?? `${what}: ${shown}${known.length > 12 ? ", ..." : ""}.`;
}
