import type { ResolvedOptions } from '../config/resolved-options.js';
import type { Presence } from './postgres-scheduled-store.js';

const SHORTEST_INTERVAL_MS = 60_000;
/** The next run of a cron job or call of `drain()` is unknown. This allows for a daily one. */
const WITHOUT_LOOP_MS = 36 * 3_600_000;

/** A presence is renewed when a third of it has passed, so a loop can miss a poll. */
export function presenceOf({ destinations, dispatcher }: ResolvedOptions): Presence {
  const loopMs = 3 * Math.max(SHORTEST_INTERVAL_MS, dispatcher.pollIntervalMs);
  return { destinations: [...destinations.keys()], lastsMs: dispatcher.schedule === 'loop' ? loopMs : WITHOUT_LOOP_MS };
}
