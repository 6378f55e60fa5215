import { AssertionError } from 'node:assert';
import type { EntityManager } from 'typeorm';
import type { OutboxTableOptions } from '../core/config/module-options.js';
import { resolveSchema, resolveTables } from '../core/config/resolve-tables.js';
import { outboxNames } from '../core/database/table-names.js';
import { type EventClass, requireEventDefinition } from '../core/event/definition.js';
import { refuseDefaultSchema, typeOrmSchemaOf } from '../core/schema/named-schema.js';
import { describeExpected, matchesPayload } from './payload-match.js';
import { type EmittedEvent, PostgresTestStore } from './test-store.js';
import { RecordingOutbox } from './unit/recording-outbox.js';

/** Longest text of a payload in a message, in characters. */
const SHOWN_CHARACTERS = 300;
/** Most events that a message lists, the newest ones. */
const SHOWN_EVENTS = 20;

/** The expected number of events, and the tables to search. */
export interface ExpectEmittedOptions extends LogPlace {
  /** The exact number of events. Default: at least one. */
  readonly times?: number;
}

/**
 * Asserts that events with the given type and payload are visible to `reader` (`emittedEvents`).
 *
 * @returns the events that match, oldest first.
 * @throws AssertionError of `node:assert`, which lists what was emitted instead; ConfigurationError when the class has
 *   no `@OutboxEvent`.
 */
export async function expectEmitted<T extends object>(
  reader: LogReader | RecordingOutbox,
  eventClass: EventClass<T>,
  payload: PayloadMatch<T> = {},
  options: ExpectEmittedOptions = {},
): Promise<readonly EmittedEvent[]> {
  const { type } = requireEventDefinition(eventClass);
  const all = await emittedEvents(reader, undefined, options);
  const matching = all.filter((event) => event.type === type && matchesPayload(event.payload, payload));
  const { times } = options;
  if (times === undefined ? matching.length > 0 : matching.length === times) return matching;
  const condition = Object.keys(payload).length === 0 ? '' : ` with ${shorten(describeExpected(payload))}`;
  throw new AssertionError({
    message: `expected ${times ?? 'at least 1'} ${type}${condition}, found ${matching.length}. ${listed(all)}`,
    actual: all.filter((event) => event.type === type).map((event) => event.payload),
    expected: payload,
    operator: 'expectEmitted',
    stackStartFn: expectEmitted,
  });
}

/**
 * Asserts that no event, or none of the given type, is visible to `reader`.
 *
 * @throws AssertionError of `node:assert`, which lists what was emitted; ConfigurationError when the class has no
 *   `@OutboxEvent`.
 */
export async function expectNothingEmitted(
  reader: LogReader | RecordingOutbox,
  eventClass?: EventClass,
  place: LogPlace = {},
): Promise<void> {
  const found = await emittedEvents(reader, eventClass, place);
  if (found.length === 0) return;
  const what = eventClass === undefined ? 'event' : requireEventDefinition(eventClass).type;
  throw new AssertionError({
    message: `expected no ${what}, found ${found.length}. ${listed(found)}`,
    actual: found.map(({ type, payload }) => ({ type, payload })),
    expected: [],
    operator: 'expectNothingEmitted',
    stackStartFn: expectNothingEmitted,
  });
}

function listed(events: readonly EmittedEvent[]): string {
  if (events.length === 0) return 'Nothing was emitted.';
  const shown = events
    .slice(-SHOWN_EVENTS)
    .map(({ type, payload }) => `\n  ${type} ${shorten(JSON.stringify(payload))}`);
  const rest = events.length - shown.length;
  return `Emitted:${rest === 0 ? '' : `\n  (${rest} older ones)`}${shown.join('')}`;
}

function shorten(text: string): string {
  return text.length <= SHOWN_CHARACTERS ? text : `${text.slice(0, SHOWN_CHARACTERS)}…`;
}

/** The location of the event log, as configured in OutboxModule. */
export interface LogPlace {
  /** Schema of the tables; default `public`. */
  readonly schema?: string;
  readonly tables?: OutboxTableOptions;
}

/** The connection that reads the event log. An EntityManager or QueryRunner also sees its uncommitted events. */
export type LogReader = Pick<EntityManager, 'query'>;

/**
 * Returns the events that are visible to `reader`, oldest first. Use `rollBackAfter` or `clearOutbox` to isolate tests.
 * Events that are still scheduled are included, and have `deliverAt`.
 *
 * @param eventClass only events of this type.
 * @throws ConfigurationError when the class has no `@OutboxEvent`.
 */
export async function emittedEvents(
  reader: LogReader | RecordingOutbox,
  eventClass?: EventClass,
  place: LogPlace = {},
): Promise<readonly EmittedEvent[]> {
  const type = eventClass === undefined ? undefined : requireEventDefinition(eventClass).type;
  if (reader instanceof RecordingOutbox)
    return reader.events.filter((event) => type === undefined || event.type === type);
  // The reader is a DataSource, or has one.
  const { dataSource, connection } = Object(reader);
  if (place.schema === undefined)
    refuseDefaultSchema(typeOrmSchemaOf(dataSource ?? connection ?? reader), 'the last argument of emittedEvents()');
  const client = {
    query: async (text: string, values: readonly unknown[]) => ({ rows: await reader.query(text, [...values]) }),
  };
  const names = outboxNames(resolveSchema(place.schema), resolveTables(place.tables));
  return new PostgresTestStore(client, names).emitted(type);
}

/**
 * The expected properties of a payload, as JSON values (a Date is a string). Objects may have extra properties, arrays
 * must match item by item, and `undefined` requires a property to be absent. Any value may be an asymmetric matcher of
 * Jest or Vitest.
 */
export type PayloadMatch<T extends object> = { readonly [Property in keyof T]?: unknown };
