import { membersOf } from "@holdfast/fleet";
import type { ControlledFleet, SiteName } from "@holdfast/fleet";
import type { Clock } from "@holdfast/fleet/base";
import { contactProblemOf } from "@holdfast/fleet/contacts";
import type { VoterContact } from "@holdfast/fleet/stored-formats";
import { ClusterError } from "@holdfast/kubernetes";
import type { PeerClusters } from "@holdfast/kubernetes";
import { Notifier } from "../notifier.ts";
import type { Loop } from "../repeat.ts";
import { registerReference } from "./register-object.ts";

const POLL_MS = 10_000;
const RETRY_MS = 2000;
const TIMEOUT_MS = 3000;

/**
 * Contacts the other voters regularly, with the credentials that voting uses. While a primary renews its lease, other sites don't contact the voters.
 * Without this check, an invalid credential or certificate would be found only during an outage, when every vote counts.
 */
export class VoterWatch {
  readonly loops: readonly Loop[];
  readonly #contacts = new Map<SiteName, VoterContact>();

  constructor(
    fleet: ControlledFleet,
    self: SiteName,
    { clock, peers }: { readonly clock: Clock; readonly peers: PeerClusters },
    onChange: () => void,
  ) {
    const store = fleet.stores.find(({ engine }) => engine === "postgresql");
    const voters = store === undefined ? [] : membersOf(fleet).filter(({ name }) => name !== self);
    this.loops = voters.map(({ name, addresses }) => ({
      name: `reaching the voter at ${name}`,
      retryMs: RETRY_MS,
      notifier: new Notifier(),
      reconcile: async (signal) => {
        const reason = await this.#probe(name, store?.name ?? "", { clock, peers }, signal).then(
          () => "",
          (error: unknown) => contactProblemOf(error, addresses.peering.kubernetesApi?.host ?? name).text,
        );
        const before = this.#contacts.get(name);
        if (signal.aborted || before?.reason === reason) return reason === "" ? POLL_MS : RETRY_MS;
        const since = clock.wallTime().toISOString();
        this.#contacts.set(name, { reached: reason === "", reason, since });
        onChange();
        return reason === "" ? POLL_MS : RETRY_MS;
      },
    }));
  }

  /** Returns the result of the last contact with each voter. Voters that weren't contacted yet are missing. */
  contacts(): Readonly<Record<string, VoterContact>> {
    return Object.fromEntries(this.#contacts);
  }

  async #probe(
    voter: SiteName,
    store: string,
    { clock, peers }: { readonly clock: Clock; readonly peers: PeerClusters },
    signal: AbortSignal,
  ): Promise<void> {
    const over = new AbortController();
    const stop = () => over.abort();
    signal.addEventListener("abort", stop, { once: true });
    const asking = peers
      .connect(voter, over.signal)
      .then((cluster) => cluster.get(registerReference(store), over.signal));
    const timeout = clock.sleep(TIMEOUT_MS, over.signal).then(() => {
      throw new ClusterError("timeout", `no answer within ${TIMEOUT_MS / 1000} s`);
    });
    // Ignore the rejection of the promise that loses the race.
    timeout.catch(() => undefined);
    asking.catch(() => undefined);
    try {
      await Promise.race([asking, timeout]);
    } finally {
      signal.removeEventListener("abort", stop);
      over.abort();
    }
  }
}
