export type ConditionType = 'text' | 'time' | 'eventId' | 'eventIds' | 'rowIds';

interface Condition {
  readonly type: ConditionType;
  /** A column of the delivery `d` or the event `e`. Without one, the statement supplies the predicate. */
  readonly column?: string;
  /** Default: equality. */
  readonly operator?: '<' | '>=';
  /** The CLI's flag and its help text. Ids are arguments, and each command lists its own states. */
  readonly flag?: readonly [syntax: string, help: string];
}

const TIME_EXAMPLES = 'such as "2026-01-31 10:00" (UTC) or "2h ago"';

const TABLE = {
  ids: { type: 'rowIds', column: 'd.id' },
  eventId: { type: 'eventId', column: 'e.id' },
  eventIds: { type: 'eventIds', column: 'e.id' },
  state: { type: 'text' },
  destination: { type: 'text', column: 'd.destination', flag: ['--destination <name>', 'filter by destination'] },
  aggregateType: {
    type: 'text',
    column: 'e.aggregatetype',
    flag: ['--aggregate-type <type>', 'filter by aggregate type'],
  },
  aggregateId: { type: 'text', column: 'e.aggregateid', flag: ['--aggregate-id <id>', 'filter by aggregate id'] },
  endpoint: { type: 'text', column: 'd.endpoint', flag: ['--endpoint <label>', 'filter by the label of an endpoint'] },
  emittedBefore: timeBefore('emitted', 'e.created_at'),
  emittedAfter: timeAfter('emitted', 'e.created_at'),
  cause: { type: 'text', flag: ['--cause <id>', 'with this cause, as listed by "outbox failures"'] },
  createdBefore: timeBefore('created', 'd.created_at'),
  createdAfter: timeAfter('created', 'd.created_at'),
  type: { type: 'text', column: 'e.type', flag: ['--type <type>', 'filter by event type'] },
  correlationId: { type: 'text', flag: ['--correlation-id <id>', 'filter by correlation id'] },
  causationId: { type: 'text', flag: ['--causation-id <id>', 'caused by this event'] },
  consumer: { type: 'text', flag: ['--consumer <name>', 'filter by consumer'] },
} satisfies Record<string, Condition>;

export type ConditionKey = keyof typeof TABLE;

/** Every filter condition, in the order of the CLI's help. Validation, SQL, CLI flags and dashboard fields derive from it. */
export const CONDITIONS: Readonly<Record<ConditionKey, Condition>> = TABLE;

// The conditions of each filter, in the order in which error messages list them.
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
export const PARKED_FILTER = ['consumer', 'ids', 'cause'] as const;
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

function timeBefore(verb: string, column: string): Condition {
  const help = `${verb} before this time, ${TIME_EXAMPLES}`;
  return { type: 'time', column, operator: '<', flag: [`--${verb}-before <time>`, help] };
}

function timeAfter(verb: string, column: string): Condition {
  return { type: 'time', column, operator: '>=', flag: [`--${verb}-after <time>`, `${verb} at or after this time`] };
}
