/** Polling interval when there are no failures. */
const intervalMs = 2000;
const firstRetryMs = 500;
const intervalMsMax = 8000;

/**
 * Returns the delay before the next update after consecutive failures. Short at first, because another site takes over within seconds, then longer.
 * Adds up to 20 % jitter (`random` in [0, 1)), so that a lost site's clients don't all retry at once.
 */
export function nextPollMs(failures: number, random: number): number {
  const ms = failures === 0 ? intervalMs : Math.min(intervalMsMax, firstRetryMs * 2 ** Math.min(failures - 1, 10));
  return Math.round(ms * (0.9 + random * 0.2));
}
