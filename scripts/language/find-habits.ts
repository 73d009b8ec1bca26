import ts from "typescript";

/** A phrase that makes a text hard to read, and what to write instead. */
export interface Habit {
  readonly line: number;
  readonly found: string;
  readonly instead: string;
}

/** A part of a file that people read. */
interface Passage {
  readonly kind: "comment" | "string" | "prose";
  readonly text: string;
  readonly line: number;
}

const openings = /^(?:of|by(?! (?:default|convention)\b)|while|whoever|whatever|nobody|somebody|whose)\b/i;
const phrases: readonly (readonly [RegExp, string])[] = [
  [/\b(?:nobody|whoever|somebody)(?:'s)?\b/gi, "name the component, role or user"],
  [/\b(?:by himself|hearsay)\b/gi, "say what the program does: it returns, reports, retries"],
  [/\banew\b/gi, "again"],
  [/\bthereby\b/gi, "start a new sentence"],
  [/\bso long\b(?! as\b)/gi, "until, or while"],
  [/\b(?:is|are|was) no trouble\b/gi, "is not an error"],
  [/\ba mistake of\b/gi, "an error in, a bug in"],
  [/\bfor want of\b|\blest\b|\bthereof\b/gi, "because there is no, so that, of it"],
];

/** Finds habits in a file's comments, string literals and prose. Code in Markdown and single words in strings are names, not language. */
export function findHabits(path: string, text: string): Habit[] {
  return passagesOf(path, text).flatMap(({ kind, line, ...read }) => {
    const passage = { kind, line, text: kind === "comment" ? withoutCode(read.text) : read.text };
    const found = phrases.flatMap(([pattern, instead]) =>
      [...passage.text.matchAll(pattern)].map((match) => ({
        line: passage.line + linesBefore(passage.text, match.index),
        found: match[0],
        instead,
      })),
    );
    const opening = passage.kind === "comment" ? openings.exec(passage.text) : null;
    if (opening !== null && !found.some(({ found }) => passage.text.startsWith(found))) {
      found.unshift({ line: passage.line, found: opening[0], instead: "begin with what the thing is or does" });
    }
    return found;
  });
}

function passagesOf(path: string, text: string): Passage[] {
  if (path.endsWith(".md")) return [{ kind: "prose", text: withoutCode(text), line: 1 }];
  // Otherwise shell or YAML.
  return /\.(?:ts|mjs)$/.test(path) ? passagesOfTypeScript(text) : commentsOfLines(text, /^(\s*)#(?!!)(.*)$/);
}

/** Keeps the line breaks, so that findings have the right line. */
function withoutCode(markdown: string): string {
  return markdown.replace(/^```.*?^```|`[^`\n]*`/gms, (code) => code.replace(/[^\n]/g, " "));
}

function passagesOfTypeScript(text: string): Passage[] {
  const strings: Passage[] = [];
  let code = text;
  const visit = (node: ts.Node) => {
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node) || ts.isRegularExpressionLiteral(node)) {
      const start = node.getStart();
      const value = text.slice(start, node.end);
      if (value.trim().includes(" ")) strings.push({ kind: "string", text: value, line: 1 + linesBefore(text, start) });
      // A literal may contain what looks like a comment.
      code = code.slice(0, start) + value.replace(/[^\n]/g, "_") + code.slice(node.end);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("file.ts", text, ts.ScriptTarget.Latest, true));
  const blocks: Passage[] = [];
  code = code.replace(/\/\*\*?(.*?)\*\//gs, (block, comment: string, index: number) => {
    blocks.push(trimmed(comment.replace(/^[ \t]*\*/gm, ""), 1 + linesBefore(code, index)));
    return block.replace(/[^\n]/g, " ");
  });
  return [...blocks, ...commentsOfLines(code, /^(.*?)\/\/(.*)$/), ...strings];
}

/** Joins comments on consecutive lines, because later lines may start mid-sentence. */
function commentsOfLines(text: string, pattern: RegExp): Passage[] {
  const passages: { text: string; line: number }[] = [];
  let continues = false;
  for (const [index, line] of text.split("\n").entries()) {
    const [, before = "", comment] = pattern.exec(line) ?? [];
    const last = passages.at(-1);
    if (comment !== undefined) {
      if (continues && last !== undefined && before.trim() === "") last.text += `\n${comment}`;
      else passages.push({ text: comment, line: index + 1 });
    }
    continues = comment !== undefined && before.trim() === "";
  }
  return passages.map(({ text, line }) => trimmed(text, line));
}

function trimmed(text: string, line: number): Passage {
  const start = text.length - text.trimStart().length;
  return { kind: "comment", text: text.slice(start), line: line + linesBefore(text, start) };
}

function linesBefore(text: string, index: number): number {
  return text.slice(0, index).split("\n").length - 1;
}
