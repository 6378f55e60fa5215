import type { ResolvedDestination } from '../../core/config/resolve-destination.js';
import { retryDelayMs } from '../../core/config/retry-schedule.js';

/**
 * The longest time in ms after which a destination that can be reached still gets an event: every attempt and every wait as
 * long as they may be, or deferred until its age limit. A dead letter that somebody redrives comes later still.
 */
export function longestRedeliveryMs(destination: ResolvedDestination): number {
  const { maxAttempts, publishTimeoutMs, maxDeferAgeMs } = destination;
  let retriesMs = maxAttempts * publishTimeoutMs;
  for (let attempt = 1; attempt < maxAttempts; attempt += 1) {
    retriesMs += retryDelayMs(attempt, destination, 1);
  }
  return Math.max(retriesMs, maxDeferAgeMs);
}
