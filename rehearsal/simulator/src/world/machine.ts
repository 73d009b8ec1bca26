import { Gate } from "../time/gate.ts";
import type { Scheduler } from "../time/scheduler.ts";
import type { MachineClock } from "../time/site-clock.ts";
import type { Process } from "./process.ts";

/** The machine of a site. It has a clock, and all of its processes lose power or freeze together. */
export class Machine {
  readonly name: string;
  readonly clock: MachineClock;
  /** Gate for the site's API server and for starting processes. */
  readonly system = new Gate();
  readonly #scheduler: Scheduler;
  readonly #gates = new Set<Gate>([this.system]);
  #frozen = 0;
  isAlive = true;

  constructor(name: string, clock: MachineClock, scheduler: Scheduler) {
    this.name = name;
    this.clock = clock;
    this.#scheduler = scheduler;
  }

  get isFrozen(): boolean {
    return this.#frozen > 0;
  }

  /** Adds a process, which then freezes together with the machine. */
  host({ gate }: Process): void {
    this.#gates.add(gate);
    for (let times = 0; times < this.#frozen; times++) gate.shut();
  }

  forget({ gate }: Process): void {
    gate.kill();
    this.#gates.delete(gate);
  }

  freeze(): void {
    this.#frozen += 1;
    for (const gate of this.#gates) gate.shut();
  }

  thaw(): void {
    if (this.#frozen === 0) return;
    this.#frozen -= 1;
    for (const gate of [...this.#gates]) gate.open(this.#scheduler.nowMs);
  }
}
