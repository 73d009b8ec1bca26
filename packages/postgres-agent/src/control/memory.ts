import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { DesiredDatabase } from "../contract.ts";
import { parseDesired } from "./desired.ts";
import { writeDurably } from "../storage/files.ts";
import type { FencingState } from "../rules/fencing-rules.ts";
import type { NewestWrites } from "../rules/newest-writes.ts";

/** State that survives restarts and power losses of the agent. It is stored in `agent.json` next to the server's data. */
export interface Memory extends FencingState {
  /** Stored without the lease, whose expiry is a time on the clock of this agent process. */
  readonly desired?: Omit<DesiredDatabase, "writable">;
  /** True from before a promotion until it is recorded in the database itself (lineage.ts). */
  readonly promotionUnrecorded: boolean;
  readonly newestWrites: NewestWrites;
}

/** Holds the persistent state, and writes each change to disk before it takes effect. */
export class MemoryFile {
  readonly #dataFolder: string;
  #current: Memory;

  constructor(dataFolder: string) {
    this.#dataFolder = dataFolder;
    this.#current = readMemory(dataFolder);
  }

  get current(): Memory {
    return this.#current;
  }

  save(change: Partial<Memory>): void {
    const memory = { ...this.#current, ...change };
    writeMemory(this.#dataFolder, memory);
    this.#current = memory;
  }
}

const nothing: Memory = {
  term: -1,
  revision: 0,
  followedTerm: -1,
  promotionUnrecorded: false,
  newestWrites: "received",
};

/** Throws if the file exists but can't be read. An agent that forgot its term would accept stale requests. */
export function readMemory(dataFolder: string): Memory {
  const path = join(dataFolder, "agent.json");
  let text: string;
  try {
    text = readFileSync(path, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return nothing;
    throw error;
  }
  // Files from older versions have no revision.
  const { term, revision = 0, ...others } = JSON.parse(text) as Record<string, unknown>;
  // Files from older versions name no sites in `newestWrites`. Assume that the writes exist only here.
  const { followedTerm, promotionUnrecorded, desired, newestWrites: stored = [] } = others;
  const newestWrites = stored === "alone" || stored === "replicated" ? [] : stored;
  const parsed = desired === undefined ? undefined : parseDesired(desired);
  if (
    typeof term !== "number" ||
    typeof revision !== "number" ||
    typeof followedTerm !== "number" ||
    typeof promotionUnrecorded !== "boolean" ||
    !isNewestWrites(newestWrites) ||
    parsed?.ok === false
  ) {
    throw new Error(`${path} isn't valid`);
  }
  const known = { term, revision, followedTerm, promotionUnrecorded, newestWrites };
  return parsed === undefined ? known : { ...known, desired: parsed.desired };
}

function isNewestWrites(value: unknown): value is NewestWrites {
  return value === "received" || (Array.isArray(value) && value.every((site) => typeof site === "string"));
}

export function writeMemory(dataFolder: string, memory: Memory): void {
  writeDurably(join(dataFolder, "agent.json"), `${JSON.stringify(memory)}\n`);
}
