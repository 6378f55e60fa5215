import type { ResolvedDestination } from '../../config/resolve-destination.js';
import type { WindowRequest } from '../store/delivery-store.js';

/** An unused rate limit accumulates for this long, so that claims at a high rate take several events. */
const LONGEST_BURST_MS = 50;

/** The spacing includes the burst, so that no interval holds more than `limit` events. */
export function rateOf({ rateLimit }: ResolvedDestination): WindowRequest['rate'] {
  if (rateLimit === undefined) return undefined;
  const burstMs = Math.min(LONGEST_BURST_MS, rateLimit.intervalMs / 20);
  return { spacingMs: (rateLimit.intervalMs + burstMs) / rateLimit.limit, burstMs };
}
