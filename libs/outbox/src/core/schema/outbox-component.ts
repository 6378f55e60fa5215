import { resolveTables } from '../config/resolve-tables.js';
import { type OutboxNames, quoteIdentifier } from '../database/table-names.js';
import { eventLogAndDeliveryQueue } from './migrations/outbox-0001-event-log-and-delivery-queue.js';
import { operations } from './migrations/outbox-0002-operations.js';
import { relay } from './migrations/outbox-0003-relay.js';
import { scheduledEventsAndDedupeKeys } from './migrations/outbox-0004-scheduled-events-and-dedupe-keys.js';
import { streamingDispatch } from './migrations/outbox-0005-streaming-dispatch.js';
import { failingReceivers } from './migrations/outbox-0006-failing-receivers.js';
import { historyAndErasure } from './migrations/outbox-0007-history-and-erasure.js';
import { componentKey, type SchemaComponent } from './schema-component.js';
import { postgresDialect } from './schema-dialect.js';

/** The outbox's tables. Never change a released step; add a new one. */
export function outboxComponent(names: OutboxNames): SchemaComponent {
  const tables = resolveTables();
  return {
    name: 'outbox',
    key: componentKey(
      'outbox',
      names.schema,
      [names.event, names.delivery, names.lane, names.aggregate, names.destination],
      [tables.event, tables.delivery, tables.lane, tables.aggregate, tables.destination].map(quoteIdentifier),
    ),
    dialect: postgresDialect,
    schema: names.schema,
    versionTable: names.version,
    steps: [
      eventLogAndDeliveryQueue(names),
      operations(names),
      relay(names),
      scheduledEventsAndDedupeKeys(names),
      streamingDispatch(names),
      failingReceivers(names),
      historyAndErasure(names),
    ],
    markers: [
      { table: names.lane, column: 'lease_version' },
      { table: names.destination, column: 'paused_at' },
      { table: names.event, column: 'wal_xid' },
      { table: names.scheduled, column: 'due_at' },
      { table: names.delivery, column: 'is_waiting' },
      { table: names.delivery, column: 'is_postponed' },
      { table: names.delivery, column: 'is_erased' },
    ],
  };
}
