import type { Drain } from "@holdfast/simulator";

/**
 * Node runs its tick queue only when no promise is pending, so this drains it without a turn of the event loop, which would take ten times as long.
 * Callers must still yield to the event loop now and then.
 */
export const drain: Drain = () => new Promise((resolve) => process.nextTick(resolve));
