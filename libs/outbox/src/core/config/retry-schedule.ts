import type { ResolvedDestination } from './resolve-destination.js';

const [SECOND_MS, MINUTE_MS, HOUR_MS] = [1000, 60_000, 3_600_000];

/** The delay after each failed attempt. The tenth attempt comes within a day, and the eleventh after it. */
const DEFAULT_DELAYS_MS = [
  ...[2, 10, 30].map((seconds) => seconds * SECOND_MS),
  ...[2, 5, 15].map((minutes) => minutes * MINUTE_MS),
  ...[1, 3, 8, 12.5, 24].map((hours) => hours * HOUR_MS),
];
/** Jitter only lengthens a default delay, so that the schedule outlasts an outage of a day. */
const DEFAULT_JITTER = 0.1;

/** The time of each attempt of the default schedule but the last, from the first one. */
export const DEFAULT_ATTEMPT_TIMES_MS: readonly number[] = DEFAULT_DELAYS_MS.map((_, attempt) =>
  DEFAULT_DELAYS_MS.slice(0, attempt).reduce((sum, delayMs) => sum + delayMs, 0),
);

/** A call that ignores its timeout is abandoned when it has run for this multiple of it. */
export const HARD_LIMIT_FACTOR = 6;

/**
 * The delay after a failed attempt, unless the `backoff` option chooses one.
 *
 * @param jitter from 0, for the shortest delay, to 1.
 */
export function retryDelayMs(attempt: number, destination: ResolvedDestination, jitter: number): number {
  const { isExponential, retryBaseMs, retryCapMs } = destination;
  if (isExponential) return jitter * Math.min(retryCapMs, retryBaseMs * 2 ** attempt);
  return (DEFAULT_DELAYS_MS[attempt - 1] ?? 24 * HOUR_MS) * (1 + DEFAULT_JITTER * jitter);
}
