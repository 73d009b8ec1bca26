/** A holdfast command line from the documentation, without the program's name. */
export interface CommandLine {
  readonly words: readonly string[];
  /** True if it appears in prose instead of a code block. */
  readonly isMention: boolean;
}

const CODE_BLOCK = /^([ \t]*)```(\w*)\n(.*?)^\1```/gms;

export function commandLines(markdown: string): readonly CommandLine[] {
  const blocks = [...markdown.matchAll(CODE_BLOCK)]
    .filter(([, , language]) => language === "sh" || language === "console")
    .flatMap(([, , language, text = ""]) => commandsOf(text.replaceAll("\\\n", " "), language === "console"));
  const mentions = [...markdown.replace(CODE_BLOCK, "").matchAll(/`(?:npx )?holdfast ([^`]+)`/g)].map(
    ([, line = ""]) => line,
  );
  return [
    ...blocks.map((line) => ({ words: wordsOf(line), isMention: false })),
    ...mentions.map((line) => ({ words: wordsOf(line), isMention: true })),
  ];
}

export function yamlBlocks(markdown: string): readonly string[] {
  return [...markdown.matchAll(CODE_BLOCK)]
    .filter(([, , language]) => language === "yaml")
    .flatMap(([, , , text = ""]) => text.split(/^---\n/m));
}

/** Extracts the commands of a code block. In a console transcript, only lines with a prompt count. */
function commandsOf(text: string, hasPrompts: boolean): readonly string[] {
  return text
    .split("\n")
    .filter((line) => (hasPrompts ? line.trim().startsWith("$ ") : !line.trim().startsWith("#")))
    .flatMap((line) =>
      [...line.matchAll(/(?:^\s*(?:\$ )?|&& |\$\(|\| )(?:npx )?holdfast ([^)]*)/g)].map(([, words = ""]) => words),
    );
}

/** Splits as a shell does, up to a comment, a pipe or the next command. */
function wordsOf(line: string): readonly string[] {
  const words = line.match(/"[^"]*"|'[^']*'|[^\s"']+/g) ?? [];
  const end = words.findIndex((word) => /^(?:#|\||&|;|>|<)/.test(word));
  return words.slice(0, end === -1 ? undefined : end).map((word) => word.replace(/^(["'])(.*)\1$/, "$2"));
}

/** Values in the examples. The program inserts them, so they aren't part of its texts. */
const VALUES = /\b(?:north|south|witness|seattle|portland|boise|data|shop|root|standard|tokens|new hardware)\b/g;

/** Returns every sequence of three words in the output that a page shows, without names, numbers and punctuation. */
export function outputPhrases(markdown: string): readonly string[] {
  return [...markdown.matchAll(CODE_BLOCK)]
    .filter(([, , language]) => language === "console")
    .flatMap(([, , , text = ""]) => [
      ...text
        .replace(/^\s*\$ .*/gm, "")
        .replace(VALUES, "_")
        .matchAll(/(?<=[\s(])(?=((?:[a-z']+ ){2}[a-z']+)[\s.,:;)])/g),
    ])
    .map(([, phrase = ""]) => phrase);
}
