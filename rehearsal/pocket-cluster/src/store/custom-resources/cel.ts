import { isObject } from "../json.ts";
import type { Json } from "../json.ts";
import {
  binaryProgram,
  call,
  CelError,
  element,
  field,
  has,
  keyText,
  macro,
  numeric,
  Optional,
  plain,
  truth,
  unescape,
} from "./cel-runtime.ts";
import type { Program } from "./cel-runtime.ts";

/** Maximum program length. Kubernetes also limits the cost of rules. */
const TOKENS_MAX = 2000;

const TOKEN =
  /\s*(?:(\d+\.\d+(?:[eE][+-]?\d+)?|0x[0-9a-fA-F]+|\d+)u?|(r?"(?:[^"\\]|\\.)*"|r?'(?:[^'\\]|\\.)*')|([A-Za-z_][A-Za-z0-9_]*)|(&&|\|\||==|!=|<=|>=|\.\?|[-+*/%!<>?:.,()[\]{}]))/y;

interface Token {
  readonly kind: "number" | "string" | "name" | "symbol";
  readonly text: string;
}

/**
 * The subset of the Common Expression Language that CustomResourceDefinition rules use: literals, operators,
 * field access, indexing, `has`, the comprehension macros, optional fields, and the functions in `functions`. Integers and
 * doubles are one type here. Rules that use other features don't compile, and aren't enforced.
 * https://github.com/google/cel-spec/blob/master/doc/langdef.md
 */
export function compileCel(source: string): Program {
  const parser = new Parser(tokenize(source));
  const program = parser.expression();
  parser.end();
  return program;
}

function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  const text = source.trim();
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < text.length) {
    const from = TOKEN.lastIndex;
    const match = TOKEN.exec(text);
    if (match === null) throw new CelError(`cannot read ${JSON.stringify(text.slice(from, from + 20))}`);
    const [, number, string, name, symbol] = match;
    if (number !== undefined) tokens.push({ kind: "number", text: number });
    else if (string !== undefined) tokens.push({ kind: "string", text: string });
    else if (name !== undefined) tokens.push({ kind: "name", text: name });
    else tokens.push({ kind: "symbol", text: symbol ?? "" });
    if (tokens.length > TOKENS_MAX) throw new CelError("the expression is too long");
  }
  return tokens;
}

const BINARY: readonly (readonly string[])[] = [
  ["||"],
  ["&&"],
  ["==", "!=", "<", "<=", ">", ">=", "in"],
  ["+", "-"],
  ["*", "/", "%"],
];
const MACROS = new Set(["all", "exists", "exists_one", "map", "filter"]);

class Parser {
  readonly #tokens: readonly Token[];
  #next = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  end(): void {
    if (this.#next < this.#tokens.length) throw new CelError(`unexpected ${this.#peek() ?? ""}`);
  }

  expression(): Program {
    const condition = this.#binary(0);
    if (!this.#take("?")) return condition;
    const yes = this.expression();
    this.#expect(":");
    const no = this.expression();
    return (scope) => (truth(condition(scope)) ? yes(scope) : no(scope));
  }

  #binary(level: number): Program {
    const operators = BINARY[level];
    if (operators === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    for (let operator = this.#peek(); operator !== undefined && operators.includes(operator); operator = this.#peek()) {
      this.#next++;
      left = binaryProgram(operator, left, this.#binary(level + 1));
    }
    return left;
  }

  #unary(): Program {
    if (this.#take("!")) {
      const operand = this.#unary();
      return (scope) => !truth(operand(scope));
    }
    if (this.#take("-")) {
      const operand = this.#unary();
      return (scope) => -numeric(operand(scope));
    }
    return this.#member();
  }

  #member(): Program {
    let target = this.#primary();
    for (;;) {
      if (this.#take(".?")) {
        const name = this.#name();
        const of = target;
        target = (scope) => {
          const value = plain(of(scope));
          return new Optional(isObject(value) ? value[name] : undefined);
        };
      } else if (this.#take(".")) target = this.#selected(target);
      else if (this.#take("[")) {
        const index = this.expression();
        this.#expect("]");
        const of = target;
        target = (scope) => element(of(scope), plain(index(scope)));
      } else return target;
    }
  }

  #selected(of: Program): Program {
    const name = this.#name();
    if (!this.#take("(")) return (scope) => field(of(scope), unescape(name));
    if (MACROS.has(name)) return this.#macro(name, of);
    return call(name, [of, ...this.#arguments()]);
  }

  #macro(name: string, of: Program): Program {
    const variable = this.#name();
    this.#expect(",");
    const bodies = [this.expression()];
    while (this.#take(",")) bodies.push(this.expression());
    this.#expect(")");
    return macro(name, of, variable, bodies);
  }

  #primary(): Program {
    const token = this.#tokens[this.#next++];
    if (token === undefined) throw new CelError("the expression ends early");
    switch (token.kind) {
      case "number": {
        const value = Number(token.text);
        return () => value;
      }
      case "string": {
        const value = unquote(token.text);
        return () => value;
      }
      case "name":
        return this.#named(token.text);
      case "symbol":
        return this.#composed(token.text);
    }
  }

  #named(name: string): Program {
    const constants = new Map<string, Json>([
      ["true", true],
      ["false", false],
      ["null", null],
    ]);
    const constant = constants.get(name);
    if (constant !== undefined) return () => constant;
    if (!this.#take("(")) {
      return (scope) => {
        const value = scope.get(name);
        if (value === undefined) throw new CelError(`undeclared reference to '${name}'`);
        return value;
      };
    }
    if (name === "has") {
      const from = this.#next;
      const operand = this.expression();
      this.#expect(")");
      const last = this.#tokens[this.#next - 2];
      if (last?.kind !== "name" || from === this.#next - 2) throw new CelError("has() needs a field selection");
      return (scope) => has(operand, scope);
    }
    return call(name, this.#arguments());
  }

  #composed(symbol: string): Program {
    if (symbol === "(") {
      const inner = this.expression();
      this.#expect(")");
      return inner;
    }
    if (symbol === "[") {
      const items: Program[] = [];
      while (!this.#take("]")) {
        items.push(this.expression());
        if (!this.#take(",") && this.#peek() !== "]") throw new CelError("a list needs commas");
      }
      return (scope) => items.map((item) => plain(item(scope)));
    }
    if (symbol === "{") {
      const entries: [Program, Program][] = [];
      while (!this.#take("}")) {
        const key = this.expression();
        this.#expect(":");
        entries.push([key, this.expression()]);
        if (!this.#take(",") && this.#peek() !== "}") throw new CelError("a map needs commas");
      }
      return (scope) =>
        Object.fromEntries(entries.map(([key, value]) => [keyText(plain(key(scope))), plain(value(scope))]));
    }
    throw new CelError(`unexpected ${symbol}`);
  }

  #arguments(): Program[] {
    const programs: Program[] = [];
    if (this.#take(")")) return programs;
    do programs.push(this.expression());
    while (this.#take(","));
    this.#expect(")");
    return programs;
  }

  #name(): string {
    const token = this.#tokens[this.#next++];
    if (token?.kind !== "name") throw new CelError(`a name is missing before ${token?.text ?? "the end"}`);
    return token.text;
  }

  /** The next symbol or word operator. */
  #peek(): string | undefined {
    const token = this.#tokens[this.#next];
    return token?.kind === "symbol" || token?.text === "in" ? token.text : undefined;
  }

  #take(symbol: string): boolean {
    if (this.#peek() !== symbol) return false;
    this.#next++;
    return true;
  }

  #expect(symbol: string): void {
    if (!this.#take(symbol)) throw new CelError(`${symbol} is missing`);
  }
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  "\\": "\\",
  '"': '"',
  "'": "'",
  "`": "`",
  "?": "?",
};

function unquote(text: string): string {
  if (text.startsWith("r")) return text.slice(2, -1);
  return text
    .slice(1, -1)
    .replace(/\\(?:u([0-9a-fA-F]{4})|x([0-9a-fA-F]{2})|(.))/g, (_, u?: string, x?: string, c?: string) =>
      u !== undefined || x !== undefined
        ? String.fromCharCode(parseInt(u ?? x ?? "", 16))
        : (ESCAPES[c ?? ""] ?? c ?? ""),
    );
}
