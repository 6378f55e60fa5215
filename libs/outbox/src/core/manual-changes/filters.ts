import { parseTimestamp } from '../event/validation/instantiate.js';
import { ConfigurationError } from '../support/errors.js';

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

const TIME_EXAMPLES = 'such as "2026-01-31 10:00+01:00" or "2h ago"';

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

const ROW_ID = /^\d{1,19}$/;
export const EVENT_ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

interface ValueType {
  readonly description: string;
  /** Returns undefined for a value of another type. */
  read(value: unknown): unknown;
}

const TEXT: ValueType = { description: 'a string without NUL or lone surrogates', read: textOf };
const TIME: ValueType = {
  description: 'a valid Date',
  read: (value) => (value instanceof Date && Number.isFinite(value.getTime()) ? value : parseTimestamp(value)),
};
const FLAG: ValueType = {
  description: 'true or false',
  read: (value) => (typeof value === 'boolean' ? value : undefined),
};

const CONDITION_TYPES: Readonly<Record<ConditionType, ValueType>> = {
  text: TEXT,
  time: TIME,
  rowIds: { description: 'an array of numeric ids', read: (value) => idsOf(value, ROW_ID) },
  eventIds: { description: 'an array of UUIDs', read: (value) => idsOf(value, EVENT_ID) },
  eventId: { description: 'a UUID', read: (value) => idsOf([value], EVENT_ID)?.[0] },
};

/** The conditions, and the options that are passed with them. A key that is not listed is text. */
const TYPES: Readonly<Record<string, ValueType>> = {
  ...Object.fromEntries(Object.entries(CONDITIONS).map(([key, { type }]) => [key, CONDITION_TYPES[type]])),
  limit: { description: 'a number', read: (value) => (typeof value === 'number' ? value : undefined) },
  types: { description: 'an array of event types', read: (value) => idsOf(value, /./su) },
  includeDiscarded: FLAG,
  includeCaused: FLAG,
  dryRun: FLAG,
};

/**
 * The check for the filter of every change. A condition that is ignored would widen the change, so each must be known and
 * have a value of its type. Only `undefined` means that a condition is absent.
 *
 * @param options.mayBeEmpty for a change whose empty filter selects everything.
 * @returns a copy with the given conditions, and with numeric ids as text.
 * @throws ConfigurationError
 */
export function checkFilter<Filter extends object>(
  action: string,
  filter: Filter,
  names: readonly (keyof Filter & string)[],
  { mayBeEmpty = false } = {},
): Filter {
  const refusal = (problem: string): Error => new ConfigurationError(`${action}() ${problem}. Nothing was changed.`);
  if (Object.prototype.toString.call(filter) !== '[object Object]') throw refusal('needs an object with conditions');
  const checked: Record<string, unknown> = {};
  // The known names are read too, because a class can have getters for them.
  for (const name of new Set([...Object.keys(filter), ...names])) {
    const value: unknown = Reflect.get(filter, name);
    if (value === undefined) continue;
    if (!names.some((known) => known === name)) {
      throw refusal(`cannot filter by "${name}". Use one of: ${names.join(', ')}`);
    }
    const { description, read } = TYPES[name] ?? TEXT;
    checked[name] = read(value);
    if (checked[name] === undefined) throw refusal(`needs "${name}" as ${description}`);
  }
  if (!mayBeEmpty && Object.keys(checked).every((name) => TYPES[name] === FLAG)) {
    throw refusal('received an empty filter, which would select everything. Specify at least one condition');
  }
  return checked as Filter; // it has the given conditions, each of its type
}

export function checkDeliveryIds(ids: readonly string[] | undefined): void {
  requireForm(ids, ROW_ID, 'not a delivery id; use the number shown in the list');
}

export function checkEventIds(ids: readonly string[] | undefined): void {
  requireForm(ids, EVENT_ID, 'not an event id; use a UUID');
}

function requireForm(ids: readonly string[] | undefined, form: RegExp, problem: string): void {
  const wrong = ids?.find((id) => !form.test(id));
  if (wrong !== undefined) throw new ConfigurationError(`${JSON.stringify(wrong)} is ${problem}.`);
}

function textOf(value: unknown): string | undefined {
  if (typeof value === 'bigint' || Number.isSafeInteger(value)) return String(value);
  return typeof value === 'string' && value.isWellFormed() && !value.includes('\u0000') ? value : undefined;
}

function idsOf(value: unknown, form: RegExp): string[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const ids = Array.from(value, (id) => textOf(id) ?? '');
  return ids.every((id) => form.test(id)) ? ids : undefined;
}
