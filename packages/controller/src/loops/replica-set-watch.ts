import { placedMongodbMembers } from "@holdfast/fleet";
import type { ControlledFleet, SiteName } from "@holdfast/fleet";
import type { ReplicaSetMember } from "@holdfast/fleet/stored-formats";
import type { MongodbHello, MongodbReader } from "../ports/index.ts";
import { Notifier } from "./notifier.ts";
import type { Loop } from "./repeat.ts";

const POLL_MS = 2000;

/** Reads the state of this site's members of MongoDB replica sets, for `holdfast status`. It decides nothing, because MongoDB elects its own primary. */
export class ReplicaSetWatch {
  readonly loops: readonly Loop[];
  readonly #members = new Map<string, ReplicaSetMember>();

  constructor(fleet: ControlledFleet, self: SiteName, reader: MongodbReader | undefined, onChange: () => void) {
    const found = fleet.stores.flatMap((store) =>
      store.engine === "mongodb"
        ? placedMongodbMembers(fleet, store).map((member) => ({ ...member, store: store.name }))
        : [],
    );
    const here = reader === undefined ? [] : found.filter(({ site }) => site === self);
    this.loops = here.map(({ store, host }) => ({
      name: `reading the state of ${store} at ${host}`,
      retryMs: POLL_MS,
      notifier: new Notifier(),
      reconcile: async (signal) => {
        const member = { store, host, ...(await stateOf(host, reader, signal)) };
        const isSame = JSON.stringify(this.#members.get(host)) === JSON.stringify(member);
        if (signal.aborted || isSame) return POLL_MS;
        this.#members.set(host, member);
        onChange();
        return POLL_MS;
      },
    }));
  }

  get members(): readonly ReplicaSetMember[] {
    return [...this.#members.values()];
  }
}

async function stateOf(
  address: string,
  reader: MongodbReader | undefined,
  signal: AbortSignal,
): Promise<Pick<ReplicaSetMember, "state" | "reason">> {
  const colon = address.lastIndexOf(":");
  try {
    const hello = await reader?.hello(address.slice(0, colon), Number(address.slice(colon + 1)), signal);
    return { state: stateIn(hello ?? {}) };
  } catch (error) {
    return { state: "unreachable", reason: error instanceof Error ? error.message : String(error) };
  }
}

function stateIn({ isWritablePrimary, secondary, arbiterOnly }: MongodbHello): ReplicaSetMember["state"] {
  if (isWritablePrimary === true) return "primary";
  if (secondary === true) return "secondary";
  return arbiterOnly === true ? "arbiter" : "other";
}
