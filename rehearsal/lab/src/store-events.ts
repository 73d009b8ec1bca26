import type { StoreStatus } from "./status.ts";

const POLL_MS = 100;

/** Reports every change of a store's primary or durability until the signal aborts. */
export function reportStoreEvents(
  readStores: () => readonly StoreStatus[],
  logProgress: (text: string) => void,
  signal: AbortSignal,
): void {
  const events = new StoreEvents();
  events.next(readStores());
  const timer = setInterval(() => events.next(readStores()).forEach(logProgress), POLL_MS);
  signal.addEventListener("abort", () => clearInterval(timer), { once: true });
}

interface Known {
  readonly term: number;
  readonly phase: StoreStatus["phase"];
  readonly durability: string;
}

/** Selects changes worth reporting. Ignores gaps in reports, and sites that were away. */
export class StoreEvents {
  readonly #known = new Map<string, Known>();

  /** Returns lines for changes since the last call; none for the first call. */
  next(stores: readonly StoreStatus[]): readonly string[] {
    return stores.flatMap((store) => {
      const { name, term, phase, durability } = store;
      const before = this.#known.get(name);
      if (term === undefined || (before !== undefined && term < before.term)) return [];
      const isKnown = durability !== "unknown";
      this.#known.set(name, { term, phase, durability: isKnown ? durability : (before?.durability ?? durability) });
      if (!before) return [];
      const moved = term !== before.term || phase !== before.phase;
      const durable = isKnown && durability !== before.durability && before.durability !== "unknown";
      return [...(moved ? [primaryEvent(store)] : []), ...(durable ? [durabilityEvent(store)] : [])];
    });
  }
}

function primaryEvent({ name, primary = "unknown", term, phase, change }: StoreStatus): string {
  if (phase === "electing") return `${name}: electing a new primary in term ${term ?? 0}, the last was ${primary}`;
  const how =
    change && change.kind !== "begun"
      ? ` (${change.kind}${change.from === undefined ? "" : ` from ${change.from}`}: ${change.reason})`
      : "";
  return `${name}: ${primary} is primary in term ${term ?? 0}${how}`;
}

function durabilityEvent({ name, durability, syncStandbys, reason }: StoreStatus): string {
  if (durability === "replicated") return `${name}: replicated to ${syncStandbys.join(", ")}`;
  return `${name}: ${durability}${reason === "" ? "" : `, ${reason}`}`;
}
