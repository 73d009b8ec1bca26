/** Parses a range such as `1-10`. Any other text is one seed. */
export function parseSeeds(text: string): readonly string[] {
  const range = /^(\d+)-(\d+)$/.exec(text);
  if (range === null) return [text];
  const [first, last] = [Number(range[1]), Number(range[2])];
  if (last < first) throw new Error(`--seed ${text} is empty: put the lower number first`);
  return Array.from({ length: last - first + 1 }, (_, index) => String(first + index));
}
