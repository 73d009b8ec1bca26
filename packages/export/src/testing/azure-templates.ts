import { memoize } from "./memoize.ts";

const CONDITION = /^\$\{\{ if (.*) \}\}$/;
type Parameters = Readonly<Record<string, string>>;

/** Expands the Azure Pipelines template expressions that we use. */
export function compiled<T>(pipeline: T, parameters: Parameters): T {
  return expanded(pipeline, parameters) as T;
}

function expanded(value: unknown, parameters: Parameters): unknown {
  if (Array.isArray(value)) return value.flatMap((item: unknown) => items(item, parameters));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, member]: [string, unknown]): (readonly [string, unknown])[] => {
      const condition = CONDITION.exec(key)?.[1];
      if (condition === undefined) return [[key, expanded(member, parameters)]];
      return holds(condition, parameters) ? Object.entries(expanded(member, parameters) as object) : [];
    }),
  );
}

/** Expands a list item, which may be a condition with nested items. */
function items(item: unknown, parameters: Parameters): readonly unknown[] {
  const [key = "", listed]: readonly unknown[] =
    typeof item === "object" && item !== null ? (Object.entries(item)[0] ?? []) : [];
  const condition = CONDITION.exec(String(key))?.[1];
  if (condition === undefined) return [expanded(item, parameters)];
  return holds(condition, parameters) ? (expanded(listed, parameters) as unknown[]) : [];
}

/** Supported functions. Any other fails the test. https://learn.microsoft.com/azure/devops/pipelines/process/expressions */
const functions: Readonly<Record<string, (...values: never[]) => boolean>> = {
  and: (...all: boolean[]) => all.every(Boolean),
  or: (...all: boolean[]) => all.some(Boolean),
  eq: (a: string, b: string) => a === b,
  ne: (a: string, b: string) => a !== b,
  in: (value: string, ...list: string[]) => list.includes(value),
  notIn: (value: string, ...list: string[]) => !list.includes(value),
};

function holds(expression: string, parameters: Parameters): boolean {
  return evaluatorOf(expression)(functions, (name) => {
    const value = parameters[name];
    if (value === undefined) throw new Error(`missing parameter ${name}`);
    return value;
  });
}

type Evaluator = (known: typeof functions, parameter: (name: string) => string) => boolean;

const evaluatorOf = memoize((expression: string) => {
  const code = expression
    .replaceAll("'", '"')
    .replaceAll(/\b(\w+)\(/g, 'functions["$1"](')
    .replaceAll(/parameters\.(\w+)/g, 'parameter("$1")');
  // oxlint-disable-next-line typescript/no-implied-eval
  return new Function("functions", "parameter", `return ${code}`) as Evaluator;
});
