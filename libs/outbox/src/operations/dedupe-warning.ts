import { DEFAULT_DEDUPE_WINDOW_MS } from '../core/inbox/inbox-options.js';
import { wallClockMs } from '../core/support/timing.js';
import { durationInWords } from './doctor/in-words.js';

/** Returns a warning if an event to be sent again is older than the consumers' deduplication window. */
export function dedupeWarning(
  times: readonly (Date | undefined)[],
  knownWindowMs: number | undefined,
): string | undefined {
  const nowMs = wallClockMs();
  const ageMs = times.reduce((oldest, time) => Math.max(oldest, nowMs - (time?.getTime() ?? nowMs)), 0);
  const windowMs = knownWindowMs ?? DEFAULT_DEDUPE_WINDOW_MS;
  if (ageMs < windowMs) return undefined;
  return `Warning: the oldest event is ${durationInWords(ageMs)} old, and the ${knownWindowMs === undefined ? 'default ' : ''}dedupe window is ${durationInWords(windowMs)}. A consumer that has already processed it may apply it again.`;
}
