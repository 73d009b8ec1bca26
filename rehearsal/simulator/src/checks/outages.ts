/** A period in which no site acknowledged a write. */
export interface Outage {
  readonly fromMs: number;
  readonly ms: number;
}

/** Records pauses between acknowledged writes that are longer than normal. */
export class OutageCounter {
  readonly outages: Outage[] = [];
  #lastMs: number | undefined;
  readonly #leastMs: number;

  constructor(leastMs: number) {
    this.#leastMs = leastMs;
  }

  get lastMs(): number | undefined {
    return this.#lastMs;
  }

  acknowledged(nowMs: number): void {
    this.#close(nowMs);
    this.#lastMs = nowMs;
  }

  /** Call at the end of the run, to include a pause that lasts until then. */
  close(nowMs: number): void {
    this.#close(nowMs);
  }

  #close(nowMs: number): void {
    // There is no outage before the first write.
    if (this.#lastMs !== undefined && nowMs - this.#lastMs >= this.#leastMs)
      this.outages.push({ fromMs: this.#lastMs, ms: nowMs - this.#lastMs });
  }
}
