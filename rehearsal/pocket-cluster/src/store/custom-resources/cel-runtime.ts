import { equal, isList, isObject } from "../json.ts";
import type { Json } from "../json.ts";

/** A compiled CEL expression. The parser in cel.ts composes it from the operations in this file. */
export type Program = (variables: Scope) => Value;
type Scope = ReadonlyMap<string, Value>;
export type Value = Json | Optional;

export class CelError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "CelError";
  }
}

/** The result of `a.?b`: a value or none. */
export class Optional {
  readonly value: Json | undefined;
  constructor(value: Json | undefined) {
    this.value = value;
  }
}

/** Escapes for field names that aren't valid CEL identifiers. */
export function unescape(name: string): string {
  return name
    .replaceAll("__dot__", ".")
    .replaceAll("__dash__", "-")
    .replaceAll("__slash__", "/")
    .replaceAll("__underscores__", "__")
    .replace(/^__(\w+)__$/, "$1");
}

export function plain(value: Value): Json {
  if (!(value instanceof Optional)) return value;
  if (value.value === undefined) throw new CelError("optional.none() dereference");
  return value.value;
}

export function truth(value: Value): boolean {
  if (typeof value !== "boolean") throw new CelError("no such overload");
  return value;
}

export function numeric(value: Value): number {
  if (typeof value !== "number") throw new CelError("no such overload");
  return value;
}

export function field(of: Value, name: string): Value {
  if (of instanceof Optional) return new Optional(isObject(of.value) ? of.value[name] : undefined);
  if (!isObject(of)) throw new CelError("no such overload");
  const value = of[name];
  if (value === undefined) throw new CelError(`no such key: ${name}`);
  return value;
}

/** Converts a string, number or boolean to a map key. */
export function keyText(value: Json): string {
  return typeof value === "string" ? value : JSON.stringify(value);
}

export function element(of: Value, index: Json): Json {
  const target = plain(of);
  const value = isList(target) ? target[Number(index)] : isObject(target) ? target[keyText(index)] : undefined;
  if (value === undefined)
    throw new CelError(isList(target) ? `index out of bounds: ${keyText(index)}` : `no such key: ${keyText(index)}`);
  return value;
}

/** The `has()` macro: true if the selected field exists. */
export function has(selection: Program, scope: Scope): boolean {
  try {
    const value = selection(scope);
    return !(value instanceof Optional) || value.value !== undefined;
  } catch (error) {
    if (error instanceof CelError && error.message.startsWith("no such key")) return false;
    throw error;
  }
}

export function binaryProgram(operator: string, left: Program, right: Program): Program {
  switch (operator) {
    // In CEL, either operand can determine the result, even if the other one fails.
    case "||":
      return (scope) => either(left, right, scope, true);
    case "&&":
      return (scope) => either(left, right, scope, false);
    default:
      return (scope) => binary(operator, plain(left(scope)), plain(right(scope)));
  }
}

function either(left: Program, right: Program, scope: Scope, decisive: boolean): boolean {
  let first: boolean;
  try {
    first = truth(left(scope));
  } catch (error) {
    if (error instanceof CelError && truth(right(scope)) === decisive) return decisive;
    throw error;
  }
  return first === decisive ? decisive : truth(right(scope));
}

function binary(operator: string, a: Json, b: Json): Json {
  switch (operator) {
    case "==":
      return equal(a, b);
    case "!=":
      return !equal(a, b);
    case "in":
      if (isList(b)) return b.some((each) => equal(each, a));
      return isObject(b) && typeof a === "string" && a in b;
    case "+":
      if (typeof a === "string" && typeof b === "string") return a + b;
      if (isList(a) && isList(b)) return [...a, ...b];
      return numeric(a) + numeric(b);
    case "-":
      return numeric(a) - numeric(b);
    case "*":
      return numeric(a) * numeric(b);
    case "/":
    case "%": {
      const [dividend, divisor] = [numeric(a), numeric(b)];
      if (divisor === 0) throw new CelError(operator === "/" ? "division by zero" : "modulus by zero");
      if (operator === "%") return dividend % divisor;
      const whole = Number.isInteger(dividend) && Number.isInteger(divisor);
      return whole ? Math.trunc(dividend / divisor) : dividend / divisor;
    }
    default:
      return compared(operator, a, b);
  }
}

function compared(operator: string, a: Json, b: Json): boolean {
  const same = typeof a === typeof b && (typeof a === "number" || typeof a === "string" || typeof a === "boolean");
  if (!same || typeof b === "object" || typeof a === "object") throw new CelError("no such overload");
  switch (operator) {
    case "<":
      return a < b;
    case "<=":
      return a <= b;
    case ">":
      return a > b;
    default:
      return a >= b;
  }
}

export function macro(name: string, of: Program, variable: string, bodies: readonly Program[]): Program {
  const [first, second] = bodies;
  if (first === undefined || (second !== undefined && name !== "map"))
    throw new CelError(`${name} takes two arguments`);
  return (scope) => {
    const target = plain(of(scope));
    if (!isList(target) && !isObject(target)) throw new CelError("no such overload");
    const items = isList(target) ? target : Object.keys(target);
    const run = (body: Program, item: Json) => body(new Map(scope).set(variable, item));
    switch (name) {
      case "all":
        return items.every((item) => truth(run(first, item)));
      case "exists":
        return items.some((item) => truth(run(first, item)));
      case "exists_one":
        return items.filter((item) => truth(run(first, item))).length === 1;
      case "filter":
        return items.filter((item) => truth(run(first, item)));
      default:
        return second === undefined
          ? items.map((item) => plain(run(first, item)))
          : items.filter((item) => truth(run(first, item))).map((item) => plain(run(second, item)));
    }
  };
}

type Call = (...values: readonly (Json | undefined)[]) => Json;

function string(value: Json | undefined): string {
  if (typeof value !== "string") throw new CelError("no such overload");
  return value;
}
function list(value: Json | undefined): readonly Json[] {
  if (!isList(value)) throw new CelError("no such overload");
  return value;
}

const functions: Readonly<Record<string, Call>> = {
  size: (value) =>
    isList(value) ? value.length : isObject(value) ? Object.keys(value).length : Array.from(string(value)).length,
  matches: (text, pattern) => new RegExp(string(pattern), "u").test(string(text)),
  startsWith: (text, prefix) => string(text).startsWith(string(prefix)),
  endsWith: (text, suffix) => string(text).endsWith(string(suffix)),
  contains: (text, part) => string(text).includes(string(part)),
  lowerAscii: (text) => string(text).toLowerCase(),
  upperAscii: (text) => string(text).toUpperCase(),
  trim: (text) => string(text).trim(),
  split: (text, separator) => string(text).split(string(separator)),
  join: (items, separator = "") => list(items).map(string).join(string(separator)),
  replace: (text, from, to) => string(text).replaceAll(string(from), string(to)),
  indexOf: (text, part) =>
    isList(text) ? text.findIndex((each) => equal(each, part ?? null)) : string(text).indexOf(string(part)),
  substring: (text, from, to) => string(text).substring(numeric(from ?? 0), to === undefined ? undefined : numeric(to)),
  string: (value) => keyText(value ?? null),
  int: (value) => Math.trunc(Number(value)),
  double: (value) => Number(value),
  isSorted: (items) =>
    list(items).every((each, index, all) => index === 0 || compared("<=", all[index - 1] ?? null, each)),
  sum: (items) => list(items).reduce((sum: number, each) => sum + numeric(each), 0),
  min: (items) => Math.min(...list(items).map(numeric)),
  max: (items) => Math.max(...list(items).map(numeric)),
};

export function call(name: string, programs: readonly Program[]): Program {
  const [target, argument] = programs;
  if (name === "orValue" && target !== undefined && argument !== undefined) {
    return (scope) => {
      const value = target(scope);
      return (value instanceof Optional ? value.value : value) ?? argument(scope);
    };
  }
  if (name === "hasValue" && target !== undefined) {
    return (scope) => {
      const value = target(scope);
      return !(value instanceof Optional) || value.value !== undefined;
    };
  }
  const known = functions[name];
  if (known === undefined) throw new CelError(`no function ${name}`);
  return (scope) => known(...programs.map((program) => plain(program(scope))));
}
