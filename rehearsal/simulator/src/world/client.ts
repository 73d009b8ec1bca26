import type { InvariantChecker } from "../checks/invariant-checker.ts";
import type { Scheduler } from "../time/scheduler.ts";
import type { SeededRandom } from "../time/seeded-random.ts";
import type { Network } from "./network.ts";
import type { DataSite } from "./site.ts";

export interface ClientWorld {
  readonly scheduler: Scheduler;
  readonly network: Network;
  readonly random: SeededRandom;
  readonly sites: readonly DataSite[];
  readonly checker: InvariantChecker;
}

/** Probability that a request goes to a different database than the last one that responded. This detects stale primaries. */
const ELSEWHERE = 0.15;
const READS = 0.3;

/**
 * A client that writes to and reads from any database that accepts it. A write counts as acknowledged when the database sends the acknowledgement, even if
 * it is lost on the way.
 */
export class Client {
  readonly #place: string;
  readonly #world: ClientWorld;
  readonly #everyMs: number;
  #preferredSite: DataSite;

  constructor(place: string, everyMs: number, world: ClientWorld) {
    this.#place = place;
    this.#everyMs = everyMs;
    this.#world = world;
    this.#preferredSite = world.random.pick(world.sites);
    this.#next();
  }

  #next(): void {
    const { scheduler, random, sites } = this.#world;
    scheduler.after(random.between(0.5, 1.5) * this.#everyMs, () => {
      const site = random.chance(ELSEWHERE) ? random.pick(sites) : this.#preferredSite;
      if (random.chance(READS)) this.#read(site);
      else this.#write(site, sites.length);
      this.#next();
    });
  }

  /** Tries the databases in turn until one accepts the write. */
  #write(site: DataSite, tries: number): void {
    const { network, sites } = this.#world;
    const elsewhere = (): void => {
      if (tries > 1) this.#write(sites[(sites.indexOf(site) + 1) % sites.length] as DataSite, tries - 1);
    };
    const arrive = (): void => {
      if (!site.machine.isAlive || !site.agent.isAlive) elsewhere();
      else {
        site.agent.server.process.gate.pass(() => {
          if (site.agent.server.commit(ignore)) this.#preferredSite = site;
          else elsewhere();
        });
      }
    };
    if (!network.send(this.#place, site.machine.name, arrive)) elsewhere();
  }

  #read(site: DataSite): void {
    const { network, checker } = this.#world;
    const mustSee = checker.acknowledgedPoints;
    network.send(this.#place, site.machine.name, () => {
      const { server, isAlive } = site.agent;
      if (site.machine.isAlive && isAlive) server.process.gate.pass(() => checker.read(server, mustSee));
    });
  }
}

function ignore(): void {
  // The response isn't simulated, because the write already counts as acknowledged.
}
