/** Human-readable log of a run, one line per event. Only recorded when a failed run is replayed. */
export class Transcript {
  readonly #lines: string[] = [];
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  note(who: string, text: string): void {
    this.#lines.push(`${this.#nowMs().toFixed(1).padStart(9)}  ${who.padEnd(10)} ${text}`);
  }

  text(): string {
    return `${this.#lines.join("\n")}\n`;
  }
}
