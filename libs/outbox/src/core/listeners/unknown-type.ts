import type { ReceivedEvent } from '../event/envelope.js';
import { logFailure } from '../inbox/failure.js';
import { RetryLaterError } from '../support/errors/retry-control.js';
import { wallClockMs } from '../support/runtime/clock.js';

const SHORTEST_WAIT_MS = 1000;
const LONGEST_WAIT_MS = 60_000;

/**
 * Logs and returns the error that leaves an event to a process of another release, which may have a handler for its type.
 * The wait grows with the event's age, and `maxDeferAgeMs` ends it.
 */
export function deferUnknownType(consumer: string, event: ReceivedEvent): RetryLaterError {
  const ageMs = wallClockMs() - (event.createdAt?.getTime() ?? 0);
  const error = new RetryLaterError(
    `no handler of consumer "${consumer}" accepts "${event.type}" in this process. Deploy a release that has one, or discard the event.`,
    Math.min(LONGEST_WAIT_MS, Math.max(SHORTEST_WAIT_MS, ageMs)),
  );
  logFailure({ error, handler: { consumer, where: 'none' }, event });
  return error;
}
