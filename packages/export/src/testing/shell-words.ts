/** Returns the script's lines where the text is subject to expansion: outside comments and single quotes. */
export function interpretedLines(script: string, text: string): readonly string[] {
  const found: string[] = [];
  /** Stack of quoting states, with one more entry per open command substitution. The last is the current one. */
  let quotes: string[] = [""];
  let document: string | undefined;
  const quote = () => quotes.at(-1) ?? "";
  const setQuote = (to: string) => (quotes = [...quotes.slice(0, -1), to]);
  for (const line of script.split("\n")) {
    if (document !== undefined) {
      if (line.trim() === document) document = undefined;
      continue;
    }
    for (let index = 0; index < line.length; index += 1) {
      const character = line.charAt(index);
      if (quote() === "'") {
        if (character === "'") setQuote("");
        continue;
      }
      if (line.startsWith(text, index)) found.push(line);
      if (character === "\\") index += 1;
      else if (line.startsWith("$(", index)) quotes = [...quotes, ""];
      else if (character === ")" && quote() === "" && quotes.length > 1) quotes = quotes.slice(0, -1);
      else if (character === '"') setQuote(quote() === '"' ? "" : '"');
      else if (character === "'" && quote() === "") setQuote("'");
      else if (character === "#" && quote() === "" && /^$|[\s;]/.test(line.charAt(index - 1))) break;
    }
    // A here-document is literal only if its delimiter is quoted.
    if (quote() === "") document = /<<-?\s*'(\w+)'/.exec(line)?.[1];
  }
  return found;
}
