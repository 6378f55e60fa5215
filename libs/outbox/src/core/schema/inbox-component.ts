import type { InboxNames } from '../database/table-names.js';
import { componentKey } from './component-key.js';
import { processedEvents } from './migrations/inbox-0001-processed-events.js';
import { processedEventsOnSqlite } from './migrations/inbox-0001-processed-events-sqlite.js';
import { appliedSequences } from './migrations/inbox-0002-applied-sequences.js';
import { aggregateDigests } from './migrations/inbox-0003-aggregate-digests.js';
import type { SchemaComponent } from './schema-component.js';
import { postgresDialect, sqliteDialect } from './schema-dialect.js';

/** The consuming side's table. A step that was released is never changed; changes come as new steps. */
export function inboxComponent(names: InboxNames): SchemaComponent {
  return {
    name: 'inbox',
    key: componentKey('inbox', names.schema, [names.processed], ['"processed_events"']),
    dialect: postgresDialect,
    schema: names.schema,
    versionTable: names.version,
    steps: [processedEvents(names), appliedSequences(names, 'postgres'), aggregateDigests(names)],
    markers: [
      { table: names.processed, column: 'content_digest' },
      { table: names.sequence, column: 'sequence' },
      { table: names.processed, column: 'aggregate_digest' },
    ],
  };
}

/** The same table on SQLite, for a consumer with a small store of its own. */
export function sqliteInboxComponent(names: InboxNames): SchemaComponent {
  return {
    name: 'inbox',
    key: componentKey('inbox', names.schema, [names.processed], ['"processed_events"']),
    dialect: sqliteDialect,
    schema: names.schema,
    versionTable: names.version,
    steps: [processedEventsOnSqlite(names), appliedSequences(names, 'sqlite'), aggregateDigests(names)],
  };
}
