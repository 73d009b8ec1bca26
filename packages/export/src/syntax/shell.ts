/** Quotes any text as one POSIX shell word. Every value from the fleet file must pass through this function. */
export function shellQuote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
