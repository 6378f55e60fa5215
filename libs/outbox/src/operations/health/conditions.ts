// The conditions that each filter of a change can have.

export const BLOCKED_KEY_FILTER = ['destination', 'aggregateType', 'aggregateId'] as const;

export const DEAD_LETTER_FILTER = [
  ...BLOCKED_KEY_FILTER,
  'endpoint',
  'ids',
  'cause',
  'type',
  'createdBefore',
  'createdAfter',
] as const;

export const REPLAY_FILTER = [...BLOCKED_KEY_FILTER, 'eventIds', 'type', 'emittedBefore', 'emittedAfter'] as const;

export const RETRY_FILTER = ['eventId', 'destination', 'endpoint', 'cause'] as const;

export const PENDING_FILTER = [...REPLAY_FILTER, 'endpoint', 'state', 'cause', 'correlationId', 'causationId'] as const;
