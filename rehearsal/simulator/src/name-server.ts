import type { AnswerCount, NameServer } from "@holdfast/controller/ports";
import type { Zone } from "@holdfast/failover/steering";

/** Stores the published DNS zone, so that tests can query it. */
export class SimulatedNameServer implements NameServer {
  #zone: Zone | undefined;

  publish(zone: Zone): void {
    this.#zone = zone;
  }

  counts(): readonly AnswerCount[] {
    return [];
  }

  /** Returns the current addresses of a name. */
  addressesOf(name: string): readonly string[] {
    const set = this.#zone?.sets.find((each) => each.name === name && each.kind === "A");
    return (set?.alternatives ?? []).flatMap(({ records }) =>
      records.flatMap((each) => (each.kind === "A" ? each.address : [])),
    );
  }
}
