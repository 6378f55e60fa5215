import { parseTimestamp } from '../../core/event/declared-dates.js';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';
import { checkEventIds } from '../check-change.js';
import { EVENT_STATES, type EventFilter, type EventState } from './event-views.js';

const CURSOR = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z)_[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/** Reads a state as it is typed, such as `In flight`. @throws ConfigurationError for an unknown state. */
export function eventState(text: string): EventState | 'parked' {
  const name = text.trim().toLowerCase().replaceAll(/[ _]/g, '-');
  const state = EVENT_STATES.find((known) => known === name);
  if (state !== undefined) return state;
  throw new ConfigurationError(`${JSON.stringify(text)} is not a state. Use one of: ${EVENT_STATES.join(', ')}.`);
}

/** @throws ConfigurationError for a filter that cannot match anything. */
export function checkedFilter(filter: EventFilter): EventFilter {
  const { eventId, state, emittedAfter, emittedBefore } = filter;
  if (eventId !== undefined) checkEventIds([eventId]);
  for (const [name, time] of Object.entries({ emittedAfter, emittedBefore })) {
    if (time !== undefined && !Number.isFinite(time?.getTime?.()))
      throw new ConfigurationError(`"${name}" must be a valid Date.`);
  }
  if (emittedAfter !== undefined && emittedBefore !== undefined && emittedAfter >= emittedBefore) {
    throw new ConfigurationError('The time range is empty: its start must be earlier than its end.');
  }
  return state === undefined ? filter : { ...filter, state: eventState(state) };
}

export function checkCursor(after: string | undefined): void {
  if (after === undefined || parseTimestamp(CURSOR.exec(after)?.[1] ?? '') !== undefined) return;
  throw new ConfigurationError(`${JSON.stringify(after)} is not a cursor. Pass "next" of the previous page.`);
}
