import { unreachable } from "./assert.ts";

/** Result of an operation that may fail: expected failures are values, not exceptions. */
export type Result<T, E> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: E };

export function ok<T>(value: T): Result<T, never> {
  return { ok: true, value };
}

export function err<E>(error: E): Result<never, E> {
  return { ok: false, error };
}

/** Returns the value. Only for results that can't be failures, such as constants or values checked before. */
export function unwrap<T, E>(result: Result<T, E>): T {
  return result.ok ? result.value : unreachable(result.error as never);
}
