import type { EntityManager } from 'typeorm';
import type { OutboxTableOptions } from '../core/config/module-options.js';
import { resolveSchema, resolveTables } from '../core/config/resolve-tables.js';
import { outboxNames } from '../core/database/table-names.js';
import { type EventClass, requireEventDefinition } from '../core/event/event-definition.js';
import { type EmittedEvent, PostgresTestStore } from './store/postgres-test-store.js';
import { RecordingOutbox } from './unit/recording-outbox.js';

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
  const client = {
    query: async (text: string, values: readonly unknown[]) => ({ rows: await reader.query(text, [...values]) }),
  };
  const names = outboxNames(resolveSchema(place.schema), resolveTables(place.tables));
  return new PostgresTestStore(client, names).emitted(type);
}
