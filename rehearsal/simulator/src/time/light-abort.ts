/**
 * Node's AbortController takes ten microseconds or more (an event target, weak references, an exception with a stack trace), and a run creates
 * hundreds, which would dominate its time. This replacement has only the features that the simulated programs use, in the same order.
 */
class LightSignal {
  aborted = false;
  reason: unknown;
  #listeners: Set<Listener> | undefined;

  addEventListener(_type: "abort", listener: Listener): void {
    if (!this.aborted) (this.#listeners ??= new Set()).add(listener);
  }

  removeEventListener(_type: "abort", listener: Listener): void {
    this.#listeners?.delete(listener);
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  abort(reason: unknown): void {
    if (this.aborted) return;
    this.aborted = true;
    this.reason = reason;
    const listeners = this.#listeners;
    this.#listeners = undefined;
    if (listeners) for (const listener of listeners) listener();
  }
}

type Listener = () => void;

const aborted = new DOMException("This operation was aborted", "AbortError");

class LightAbortController {
  readonly signal = new LightSignal();
  abort(reason: unknown = aborted): void {
    this.signal.abort(reason);
  }
}

/** Replaces AbortController in this process until the returned function is called. */
export function useLightAbortControllers(): () => void {
  const { AbortController } = globalThis;
  globalThis.AbortController = LightAbortController as unknown as typeof AbortController;
  return () => (globalThis.AbortController = AbortController);
}
