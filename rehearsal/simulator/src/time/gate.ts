/**
 * Delays the messages and timers of a frozen process. While the gate is shut, they wait. When it opens, they all run in order, as after SIGCONT. The gate
 * of a killed process never opens.
 */
export class Gate {
  readonly #waiting: (() => void)[] = [];
  #shut = 0;
  #dead = false;
  /** When the gate last opened. */
  openedMs = -Infinity;

  get isOpen(): boolean {
    return this.#shut === 0 && !this.#dead;
  }

  get isDead(): boolean {
    return this.#dead;
  }

  pass(callback: () => void): void {
    if (this.#dead) return;
    if (this.#shut === 0) callback();
    else this.#waiting.push(callback);
  }

  /** Shuts the gate. A site and a process in it may be frozen at the same time, so each `shut` needs its own `open`. */
  shut(): void {
    this.#shut += 1;
  }

  open(nowMs: number): void {
    if (this.#shut === 0) return;
    this.#shut -= 1;
    if (this.#shut > 0) return;
    this.openedMs = nowMs;
    for (const callback of this.#waiting.splice(0)) this.pass(callback);
  }

  /** Drops all waiting messages and timers. */
  drop(): void {
    this.#waiting.length = 0;
  }

  kill(): void {
    this.#dead = true;
    this.drop();
  }
}
