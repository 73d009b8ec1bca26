import { apiModelKeys } from "./known-keys.ts";
import type { KnownKeys } from "./known-keys.ts";

/** Reads an API model as AKS Engine does: keys are case-insensitive, and null counts as missing. */
export class ModelReader {
  readonly #value: unknown;

  constructor(value: unknown) {
    this.#value = value;
  }

  at(...keys: readonly string[]): ModelReader {
    return keys.reduce<ModelReader>((reader, key) => reader.#member(key), this);
  }

  /** Items of an array. */
  items(): readonly ModelReader[] {
    return Array.isArray(this.#value) ? this.#value.map((item) => new ModelReader(item)) : [];
  }

  /** Items of a map with keys chosen by the user, which are case-sensitive. */
  entries(): readonly (readonly [string, unknown])[] {
    return isObject(this.#value) ? Object.entries(this.#value) : [];
  }

  get present(): boolean {
    return this.#value !== undefined && this.#value !== null;
  }

  get text(): string {
    return typeof this.#value === "string" ? this.#value : "";
  }

  get number(): number {
    return typeof this.#value === "number" ? this.#value : 0;
  }

  get isTrue(): boolean {
    return this.#value === true;
  }

  #member(key: string): ModelReader {
    if (!isObject(this.#value)) return new ModelReader(undefined);
    const found = Object.entries(this.#value).find(([name]) => name.toLowerCase() === key.toLowerCase());
    return new ModelReader(found?.[1]);
  }
}

/** Returns all keys that AKS Engine doesn't know. */
export function unknownKeys(value: unknown, known: KnownKeys = apiModelKeys): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => unknownKeys(item, known));
  if (known.kind !== "object" || !isObject(value)) return [];
  return Object.entries(value).flatMap(([name, member]) => {
    const below = known.keys.get(name.toLowerCase());
    return below === undefined ? [name] : unknownKeys(member, below);
  });
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
