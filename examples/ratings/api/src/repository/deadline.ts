/** Result of `withDeadline` after a timeout. */
export const LATE = Symbol("late");

/** Returns the promise's value, or LATE after `ms`. The promise continues, and its later rejection is ignored. */
export async function withDeadline<T>(promise: Promise<T>, ms: number): Promise<T | typeof LATE> {
  promise.catch(() => undefined);
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<typeof LATE>((resolve) => {
    timer = setTimeout(resolve, Math.max(0, ms), LATE);
  });
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}
