import { Composer, Lexer, LineCounter, Parser, isAlias, isMap, isScalar, isSeq } from "yaml";
import type { CST, Document, Node, ParsedNode, Tags } from "yaml";
import type { Problem, Result, SourcePosition } from "../../base/index.ts";
import { err, ok } from "../../base/index.ts";
import { YamlDocument, keyText } from "./document.ts";
import type { SourceDocument } from "./document.ts";
import type { Path } from "./path.ts";
import { formatPath } from "./path.ts";

export interface DocumentLimits {
  readonly characters: number;
  readonly depth: number;
  readonly nodes: number;
  readonly aliases: number;
  readonly lexemes: number;
  readonly problems: number;
}

/** These limits far exceed what a fleet of a thousand sites needs. A larger file is a mistake or an attack. */
export const documentLimits: DocumentLimits = {
  characters: 4_000_000,
  depth: 40,
  nodes: 1_000_000,
  aliases: 100,
  lexemes: 1_500_000,
  problems: 100,
};

/**
 * Parses YAML 1.2 (which includes JSON) into plain data. Never throws, and runs in bounded time: size, depth and
 * aliases are checked before building the data, because the YAML library does that recursively.
 */
export function readDocument(text: string, file: string): Result<SourceDocument, readonly Problem[]> {
  if (text.length > documentLimits.characters) {
    return err([
      tooComplex(
        `the file is longer than ${documentLimits.characters} characters`,
        { file, line: 1, column: 1 },
        "Even a fleet of a thousand sites is shorter. Remove what doesn't belong in the file.",
      ),
    ]);
  }
  const lines = new LineCounter();
  const at = (offset: number): SourcePosition => positionAt(lines, file, offset);
  const tokens = readTokens(text, file, { lines, limits: documentLimits, documents: 2 });
  if (!tokens.ok) return tokens;

  // Duplicate keys are checked below, because the library compares each key with all others of its map.
  const [document, second] = new Composer({ uniqueKeys: false, logLevel: "silent" }).compose(tokens.value);
  if (document === undefined || document.contents === null) {
    const hint = "To create a commented example, run: holdfast init";
    return err([{ code: "document-empty", message: "the file is empty", hint, at: at(0) }]);
  }
  if (document.errors.length > 0) {
    return err(
      document.errors.slice(0, documentLimits.problems).map((error) => syntaxProblem(error.message, at(error.pos[0]))),
    );
  }
  if (second !== undefined) {
    const offset = second.range[0];
    return err([
      syntaxProblem(
        "the file contains more than one YAML document",
        at(offset),
        "A fleet is a single document. Remove the line `---` and everything after it.",
      ),
    ]);
  }
  return build(document, text, file, lines, documentLimits);
}

/** These limits are high enough for the resource definitions of operators. */
const streamLimits: DocumentLimits = {
  characters: 64_000_000,
  depth: 200,
  nodes: 1_000_000,
  aliases: 1_000,
  lexemes: 20_000_000,
  problems: 10,
};

/**
 * Parses a stream of documents like Kubernetes' tools: YAML 1.1, where `0644` is octal, `yes` is true and `<<` merges maps, but without dates and
 * times (https://github.com/kubernetes-sigs/yaml). Skips empty documents. Like `readDocument`, it enforces size limits.
 */
export function readDocuments(text: string, file: string): Result<readonly SourceDocument[], readonly Problem[]> {
  if (text.length > streamLimits.characters)
    return err([tooComplex("the text is too long", { file, line: 1, column: 1 })]);
  const lines = new LineCounter();
  const tokens = readTokens(text, file, { lines, limits: streamLimits, documents: Infinity });
  if (!tokens.ok) return tokens;
  const read: SourceDocument[] = [];
  const options = {
    version: "1.1",
    merge: true,
    customTags: withoutTimes,
    uniqueKeys: false,
    logLevel: "silent",
  } as const;
  for (const document of new Composer(options).compose(tokens.value)) {
    const [error] = document.errors;
    if (error !== undefined) return err([syntaxProblem(error.message, positionAt(lines, file, error.pos[0]))]);
    if (document.contents === null) continue;
    const built = build(document, text, file, lines, streamLimits);
    if (!built.ok) return built;
    read.push(built.value);
  }
  return ok(read);
}

function withoutTimes(tags: Tags): Tags {
  return tags.filter(
    (tag) => typeof tag === "string" || !(("format" in tag && tag.format === "TIME") || tag.tag.endsWith(":timestamp")),
  );
}

interface TokenOptions {
  readonly lines: LineCounter;
  readonly limits: DocumentLimits;
  /** Maximum number of documents. */
  readonly documents: number;
}

function readTokens(
  text: string,
  file: string,
  { lines, limits, documents }: TokenOptions,
): Result<readonly CST.Token[], readonly Problem[]> {
  const tokens: CST.Token[] = [];
  let begun = 0;
  const lexemes = new BoundedLexemes(text, limits);
  for (const token of tokensOf(lexemes, lines)) {
    if (lexemes.excess !== undefined) break;
    const deep = findDepthExcess(token, limits);
    if (deep !== undefined) return err([tooComplex(deep.message, positionAt(lines, file, deep.offset))]);
    tokens.push(token);
    if (token.type === "document" && ++begun >= documents) break;
  }
  if (lexemes.excess === undefined) return ok(tokens);
  const { message, offset } = lexemes.excess;
  lines.lineStarts = lineStarts(text, offset);
  return err([tooComplex(message, positionAt(lines, file, offset))]);
}

function build(
  document: Document.Parsed,
  text: string,
  file: string,
  lines: LineCounter,
  limits: DocumentLimits,
): Result<SourceDocument, readonly Problem[]> {
  const reading = new Reading((offset) => positionAt(lines, file, offset), limits);
  const root: Node | null = document.contents;
  const data = reading.plain(root, []);
  if (reading.problems.length > 0) return err(reading.problems);
  return ok(new YamlDocument({ file, text, data, root, lines, aliasTargets: reading.aliasTargets }));
}

/** Converts all nodes to plain data in one pass, and collects problems. */
class Reading {
  readonly problems: Problem[] = [];
  readonly aliasTargets = new Map<Node, Node>();
  readonly #anchors = new Map<string, Node>();
  readonly #at: (offset: number) => SourcePosition;
  readonly #limits: DocumentLimits;
  #nodes = 0;

  constructor(at: (offset: number) => SourcePosition, limits: DocumentLimits) {
    this.#at = at;
    this.#limits = limits;
  }

  plain(node: unknown, path: Path): unknown {
    this.#nodes += 1;
    if (this.problems.length >= this.#limits.problems) return null;
    if (this.#nodes > this.#limits.nodes || path.length > this.#limits.depth) {
      if (!this.problems.some((problem) => problem.code === "document-too-complex")) {
        this.problems.push(
          tooComplex("the document is too large or too deep after its aliases are expanded", this.#positionOf(node)),
        );
      }
      return null;
    }
    if (isAlias(node)) {
      const target = this.#anchors.get(node.source);
      if (target === undefined) {
        this.problems.push(
          syntaxProblem(`there is no anchor "&${node.source}" before this alias`, this.#positionOf(node)),
        );
        return null;
      }
      this.aliasTargets.set(node, target);
      return this.plain(target, path);
    }
    if (isScalar(node)) {
      if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
      return this.#scalar(node.value, node, path);
    }
    if (isSeq(node)) {
      if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
      return node.items.map((item, index) => this.plain(item, [...path, index]));
    }
    if (isMap(node)) {
      if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
      return this.#map(node.items, path);
    }
    return null;
  }

  #map(items: readonly { key: unknown; value: unknown }[], path: Path): Record<string, unknown> {
    const map: Record<string, unknown> = {};
    const merged: Record<string, unknown> = {};
    const first = new Map<string, Node>();
    for (const { key, value } of items) {
      if (isScalar(key) && typeof key.value === "symbol") {
        for (const source of this.#mergeSources(value, path)) Object.assign(merged, { ...source, ...merged });
        continue;
      }
      const name = keyText(key);
      if (!isScalar(key) || name === undefined) {
        this.problems.push(syntaxProblem("a key must be a string", this.#positionOf(key)));
        continue;
      }
      const earlier = first.get(name);
      if (earlier !== undefined) {
        this.problems.push({
          code: "duplicate-key",
          message: `the key "${name}" is defined twice in the same map`,
          hint: "Remove one of them.",
          at: this.#positionOf(key),
          path: formatPath([...path, name]),
          related: [{ message: "the first one", at: this.#positionOf(earlier) }],
        });
        continue;
      }
      if (name === "__proto__") {
        this.problems.push(syntaxProblem(`"__proto__" cannot be a key`, this.#positionOf(key)));
        continue;
      }
      first.set(name, key);
      map[name] = this.plain(value, [...path, name]);
    }
    return { ...merged, ...map };
  }

  /** Returns the maps of the key `<<`; the first map with a key has priority. */
  #mergeSources(value: unknown, path: Path): readonly Record<string, unknown>[] {
    const source = this.plain(value, path);
    const maps = Array.isArray(source) ? source : [source];
    if (maps.every((map) => typeof map === "object" && map !== null && !Array.isArray(map)))
      return maps as readonly Record<string, unknown>[];
    this.problems.push(syntaxProblem("`<<` needs a map or a list of maps", this.#positionOf(value)));
    return [];
  }

  #scalar(value: unknown, node: Node, path: Path): unknown {
    if (value === null || typeof value === "string" || typeof value === "boolean") return value;
    if (typeof value === "number" && Number.isFinite(value)) return value;
    this.problems.push({
      code: "wrong-type",
      message: "expected a string, a finite number, true, false or null",
      at: this.#positionOf(node),
      path: formatPath(path),
    });
    return null;
  }

  #positionOf(node: unknown): SourcePosition {
    const [start, end] = (node as ParsedNode | null)?.range ?? [0, 1];
    const position = this.#at(start);
    return { ...position, length: Math.max(1, Math.min(end - start, 80)) };
  }
}

interface Excess {
  readonly message: string;
  readonly offset: number;
}

/** Same as the library's own `parse`, but with tokens from another source. */
function* tokensOf(lexemes: BoundedLexemes, lines: LineCounter): Generator<CST.Token, void> {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of lexemes) yield* parser.next(lexeme);
  yield* parser.end();
}

/**
 * Yields tokens up to a limit, because the library's parser takes superlinear time on nesting with one character per
 * level. Nesting by indentation is limited by the size of the file.
 */
class BoundedLexemes implements Iterable<string> {
  readonly #text: string;
  readonly #limits: DocumentLimits;
  /** Reason for stopping before the end of the text. */
  excess: Excess | undefined;

  constructor(text: string, limits: DocumentLimits) {
    this.#text = text;
    this.#limits = limits;
  }

  *[Symbol.iterator](): Generator<string, void> {
    const limits = this.#limits;
    let [offset, count, flow, indicators, aliases] = [0, 0, 0, 0, 0];
    for (const lexeme of new Lexer().lex(this.#text)) {
      // Byte order marks, and markers of the lexer for documents and scalars, which aren't part of the text.
      if (lexeme !== "\u0002" && lexeme !== "\u0018" && lexeme !== "\u001f") {
        if (++count > limits.lexemes) this.excess = { message: "the document has too many YAML tokens", offset };
        if (lexeme === "[" || lexeme === "{") flow += 1;
        else if (lexeme === "]" || lexeme === "}") flow -= 1;
        else if (lexeme === "-" || lexeme === "?") indicators += 1;
        else if (lexeme.endsWith("\n")) indicators = 0;
        else if (lexeme.startsWith("*")) aliases += 1;
        if (flow > limits.depth || indicators > limits.depth) this.excess = tooDeep(offset, limits);
        if (aliases > limits.aliases)
          this.excess = { message: `the document has more than ${limits.aliases} aliases`, offset };
        if (this.excess !== undefined) return;
        offset += lexeme.length;
      }
      yield lexeme;
    }
  }
}

/** Visits a token without recursion, because deep nesting would overflow the stack of the composer. */
function findDepthExcess(token: CST.Token, limits: DocumentLimits): Excess | undefined {
  const open: { token: CST.Token; depth: number }[] = [{ token, depth: 0 }];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { token: current, depth } = next;
    if (depth > limits.depth) return tooDeep(current.offset, limits);
    if (current.type === "document" && current.value) open.push({ token: current.value, depth });
    if ("items" in current) {
      for (const item of current.items) {
        if (item.key) open.push({ token: item.key, depth: depth + 1 });
        if (item.value) open.push({ token: item.value, depth: depth + 1 });
      }
    }
  }
  return undefined;
}

function tooDeep(offset: number, limits: DocumentLimits): Excess {
  return { message: `the document is nested more than ${limits.depth} levels deep`, offset };
}

function lineStarts(text: string, end: number): number[] {
  return [0, ...[...text.slice(0, end).matchAll(/\n/g)].map((match) => match.index + 1)];
}

function positionAt(lines: LineCounter, file: string, offset: number): SourcePosition {
  const { line, col } = lines.linePos(offset);
  return { file, line: Math.max(line, 1), column: Math.max(col, 1) };
}

function syntaxProblem(message: string, at: SourcePosition, hint?: string): Problem {
  return { code: "yaml-syntax", message, at, ...(hint === undefined ? {} : { hint }) };
}

function tooComplex(
  message: string,
  at: SourcePosition,
  hint = "Simplify the file: remove unrelated content, and replace aliases with their values.",
): Problem {
  return { code: "document-too-complex", message, hint, at };
}
