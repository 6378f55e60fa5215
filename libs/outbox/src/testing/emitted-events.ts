import type { EntityManager } from 'typeorm';
import { type OutboxTableOptions, resolveSchema, resolveTables } from '../config/index.js';
import { type EventClass, requireEventDefinition } from '../event/index.js';
import { outboxNames } from '../store/db/index.js';
import { type EmittedEvent, PostgresTestStore } from '../store/testing/index.js';
import { RecordingOutbox } from './unit/recording-outbox.js';

/** Where the log is: the options of the same names that OutboxModule has. */
export interface LogPlace {
  /** Schema of the tables; default `public`. */
  readonly schema?: string;
  readonly tables?: OutboxTableOptions;
}

/** Whose view of the log: an EntityManager or QueryRunner sees its own transaction too, a DataSource what is committed. */
export type LogReader = Pick<EntityManager, 'query'>;

/**
 * The events in the log, oldest first: those that were emitted in the transaction of `reader` and not yet committed, and all
 * that are committed. In a transaction of its own for each test (`rollBackAfter`), or after `clearOutbox`, those of this test.
 * Events that are still scheduled are included, and have `deliverAt`.
 *
 * @param eventClass only events of this type.
 * @throws ConfigurationError when the class is no `@OutboxEvent`.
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
