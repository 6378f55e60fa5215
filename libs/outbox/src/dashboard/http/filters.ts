import type { BlockedKeyFilter } from '../../operations/dead-letters/blocked-key-store.js';
import type { DeadLetterFilter } from '../../operations/dead-letters/dead-letter-store.js';
import { RETRY_FILTER } from '../../operations/health/conditions.js';
import { parseCause } from '../../operations/input/parse-cause.js';
import { parseId } from '../../operations/input/parse-ids.js';
import type { ReplayFilter } from '../../operations/replay/replay-store.js';
import { eventState } from '../../operations/search/check-event-filter.js';
import type { EventFilter } from '../../operations/search/event-views.js';
import type { Fields } from './fields.js';

export const EVENT_FILTER = [
  ...RETRY_FILTER,
  'aggregateType',
  'aggregateId',
  'type',
  'state',
  'correlationId',
  'causationId',
  'emittedBefore',
  'emittedAfter',
] as const;

export function eventFilter(fields: Fields): EventFilter {
  const [eventId, state, cause] = ['eventId', 'state', 'cause'].map((name) => fields.text(name));
  return {
    ...replayFilter(fields),
    eventId: eventId && parseId(eventId, 'event'),
    endpoint: fields.text('endpoint'),
    state: state === undefined ? undefined : eventState(state),
    cause: cause && parseCause(cause),
    correlationId: fields.text('correlationId'),
    causationId: fields.text('causationId'),
  };
}

export function deadLetterFilter(fields: Fields): DeadLetterFilter {
  return {
    ...blockedKeyFilter(fields),
    endpoint: fields.text('endpoint'),
    ids: fields.ids('ids'),
    type: fields.text('type'),
    cause: fields.text('cause'),
    createdBefore: fields.date('createdBefore'),
    createdAfter: fields.date('createdAfter'),
  };
}

export function replayFilter(fields: Fields): ReplayFilter {
  return {
    ...blockedKeyFilter(fields),
    eventIds: fields.ids('eventIds'),
    type: fields.text('type'),
    emittedBefore: fields.date('emittedBefore'),
    emittedAfter: fields.date('emittedAfter'),
  };
}

export function blockedKeyFilter(fields: Fields): BlockedKeyFilter {
  return {
    destination: fields.text('destination', 100),
    aggregateType: fields.text('aggregateType'),
    aggregateId: fields.text('aggregateId'),
  };
}
