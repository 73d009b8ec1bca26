import { performance } from "node:perf_hooks";
import { LATE, withDeadline } from "./repository/deadline.ts";
import type { RatingsRepository } from "./repository/contract.ts";

export type Health = { readonly ok: true } | { readonly ok: false; readonly reason: string };

/**
 * Checks whether this instance can serve reads. Several observers check four times a second, so they share a result for `freshMs`. Responds within
 * `budgetMs`.
 */
export class HealthCheck {
  readonly #repository: Pick<RatingsRepository, "checkReads">;
  readonly #budgetMs: number;
  readonly #freshMs: number;
  readonly #onChange: (health: Health) => void;
  #lastCheck: { readonly at: number; readonly health: Promise<Health>; done: boolean } | undefined;
  #wasOk: boolean | undefined;

  constructor(
    repository: Pick<RatingsRepository, "checkReads">,
    options: {
      readonly budgetMs?: number;
      readonly freshMs?: number;
      readonly onChange?: (health: Health) => void;
    } = {},
  ) {
    this.#repository = repository;
    this.#budgetMs = options.budgetMs ?? 300;
    this.#freshMs = options.freshMs ?? 100;
    this.#onChange = options.onChange ?? (() => undefined);
  }

  async check(): Promise<Health> {
    const now = performance.now();
    // Requests share a running check. Its age is measured from when it started, so the result of a slow check expires sooner.
    if (this.#lastCheck === undefined || (this.#lastCheck.done && now - this.#lastCheck.at >= this.#freshMs)) {
      const lastCheck = { at: now, health: this.#ask(), done: false };
      this.#lastCheck = lastCheck;
      void lastCheck.health.then((health) => {
        lastCheck.done = true;
        if (health.ok !== this.#wasOk) this.#onChange(health);
        this.#wasOk = health.ok;
      });
    }
    return this.#lastCheck.health;
  }

  async #ask(): Promise<Health> {
    try {
      const answer = await withDeadline(this.#repository.checkReads(this.#budgetMs), this.#budgetMs);
      return answer === LATE
        ? { ok: false, reason: `the database did not respond within ${this.#budgetMs} ms` }
        : { ok: true };
    } catch (error) {
      return { ok: false, reason: error instanceof Error ? error.message : "unknown" };
    }
  }
}
