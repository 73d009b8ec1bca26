import type { Verdict } from "@holdfast/failover/health";
import { buildZone, chooseAnswers } from "@holdfast/failover/steering";
import { hostsOf } from "@holdfast/fleet";
import type { ControlledFleet, SiteName } from "@holdfast/fleet";
import type { Log, NameServer } from "../ports/index.ts";

/** Updates the DNS answers when the health or data of a site changes. */
export class Steering {
  readonly #fleet: ControlledFleet;
  readonly #nameServer: Pick<NameServer, "publish">;
  readonly #log: Log;
  #published = "";
  #answers: readonly string[] = [];

  constructor(fleet: ControlledFleet, nameServer: Pick<NameServer, "publish">, log: Log) {
    this.#fleet = fleet;
    this.#nameServer = nameServer;
    this.#log = log;
  }

  /** Publishes a new zone if the answers changed. Returns true if they did. */
  follow(verdictOn: (site: SiteName) => Verdict, isInSync: (site: SiteName) => boolean): boolean {
    const { traffic, sites } = this.#fleet;
    const zone = buildZone(this.#fleet, chooseAnswers(traffic, sites, verdictOn, isInSync));
    const text = JSON.stringify(zone);
    if (text === this.#published) return false;
    this.#published = text;
    this.#nameServer.publish(zone);
    const host = zone.sets.find((set) => set.name === traffic.host.toLowerCase() && ["A", "CNAME"].includes(set.kind));
    const records = host?.alternatives.flatMap((alternative) => alternative.records) ?? [];
    const answers = records.flatMap((record) =>
      record.kind === "A" ? record.address : record.kind === "CNAME" ? record.target : [],
    );
    this.#answers = [...new Set(answers)];
    const outOfStep = sites.flatMap(({ name }) => (isInSync(name) ? [] : name)).join(" ");
    const given = this.#answers.join(" ") || "none";
    this.#log.info("DNS answers changed", { host: traffic.host, answers: given, ...(outOfStep && { outOfStep }) });
    return true;
  }

  /** Returns the current addresses or aliases of each host that users connect to. */
  answers(): Readonly<Record<string, readonly string[]>> {
    return this.#published === ""
      ? {}
      : Object.fromEntries(hostsOf(this.#fleet.traffic).map((host) => [host, this.#answers]));
  }
}
