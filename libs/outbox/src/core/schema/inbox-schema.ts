import { identifier, resolveSchema } from '../config/resolve-tables.js';
import { type InboxNames, inboxNames, sqliteInboxNames } from '../database/table-names.js';
import { ConfigurationError } from '../support/errors.js';
import { suggestedCommand } from '../support/log-text.js';
import { componentKey, postgresDialect, type SchemaComponent, sqliteDialect, type WaitingEvents } from './component.js';
import { processedEvents } from './migrations/inbox-0001-processed-events.js';
import { processedEventsOnSqlite } from './migrations/inbox-0001-processed-events-sqlite.js';
import { appliedSequences } from './migrations/inbox-0002-applied-sequences.js';
import { aggregateDigests } from './migrations/inbox-0003-aggregate-digests.js';
import { privateTables } from './migrations/inbox-0004-private-tables.js';
import { holds } from './migrations/inbox-0005-holds.js';
import { componentSql, type OutboxSchemaOptions, type SchemaSqlOptions } from './outbox-schema.js';
import { componentMigrations, type MigrationClass, outboxMigrations } from './typeorm-migrations.js';

/** Leaves room for the suffixes of index names. */
const MAX_TABLE_BYTES = 48;

/** The schema and table name of the inbox. */
export interface InboxSchemaOptions {
  /** Default `public`. */
  readonly schema?: string;
  /** Default `processed_events`; at most 48 bytes. */
  readonly table?: string;
}

/** The schema, table name and database type of the inbox. */
export interface InboxMigrationOptions extends InboxSchemaOptions {
  /** Default `postgres`. SQLite has no schemas. */
  readonly database?: 'postgres' | 'sqlite';
}

export function resolveInboxNames(options: InboxSchemaOptions = {}): InboxNames {
  return inboxNames(resolveSchema(options.schema), tableOf(options));
}

/** Returns the inbox's TypeORM migration classes, one for each schema version. */
export function inboxMigrations(options: InboxMigrationOptions = {}): MigrationClass[] {
  return componentMigrations(componentOf(options), options.schema);
}

/**
 * Returns the migrations that an application with listeners needs: those of `outboxMigrations()` and `inboxMigrations()`, under
 * the same names. Use it instead of those two.
 */
export function outboxAndInboxMigrations(options: OutboxSchemaOptions = {}): MigrationClass[] {
  return [...outboxMigrations(options), ...inboxMigrations({ schema: options.schema })];
}

/** Returns the inbox schema as one SQL script, for other migration tools. */
export function inboxSchemaSql(options: InboxMigrationOptions & SchemaSqlOptions = {}): string {
  return componentSql(componentOf(options), options);
}

/** @throws ConfigurationError for a schema on SQLite, and for names that the database could not take. */
export function sqliteInbox(options: InboxSchemaOptions): { names: InboxNames; component: SchemaComponent } {
  if (options.schema !== undefined) {
    throw new ConfigurationError(`"schema" is "${options.schema}", but SQLite has no schemas. Leave it out.`);
  }
  const names = sqliteInboxNames(tableOf(options));
  return { names, component: sqliteInboxComponent(names) };
}

function componentOf({ database, ...tables }: InboxMigrationOptions): SchemaComponent {
  return database === 'sqlite' ? sqliteInbox(tables).component : inboxComponent(resolveInboxNames(tables));
}

function tableOf({ table }: InboxSchemaOptions): string {
  return identifier('table', table ?? 'processed_events', MAX_TABLE_BYTES);
}

/** The inbox's tables. Never change a released step; add a new one. */
export function inboxComponent(names: InboxNames): SchemaComponent {
  return {
    name: 'inbox',
    key: componentKey('inbox', names.schema, [names.processed], ['"processed_events"']),
    dialect: postgresDialect,
    schema: names.schema,
    versionTable: names.version,
    steps: [
      processedEvents(names),
      appliedSequences(names, 'postgres'),
      aggregateDigests(names),
      privateTables(names),
      holds(names, 'postgres'),
    ],
    markers: [
      { table: names.processed, column: 'content_digest' },
      { table: names.sequence, column: 'sequence' },
      { table: names.processed, column: 'aggregate_digest' },
      { table: names.processed, column: 'result', isUnsampled: true },
      { table: names.failed, column: 'hold' },
    ],
    waiting: [parkedMessages(names, [1, 2, 3, 5], names.schema)],
    positions: names.sequence,
  };
}

/** The same table on SQLite, for a consumer with a small store of its own. */
function sqliteInboxComponent(names: InboxNames): SchemaComponent {
  return {
    name: 'inbox',
    key: componentKey('inbox', names.schema, [names.processed], ['"processed_events"']),
    dialect: sqliteDialect,
    schema: names.schema,
    versionTable: names.version,
    steps: [
      processedEventsOnSqlite(names),
      appliedSequences(names, 'sqlite'),
      aggregateDigests(names),
      holds(names, 'sqlite'),
    ],
    waiting: [parkedMessages(names, [1, 2, 3, 4])],
  };
}

/** Their broker no longer has them. */
function parkedMessages({ failed }: InboxNames, versions: readonly number[], quotedSchema?: string): WaitingEvents {
  return {
    versions,
    rows: `${failed} where parked_at is not null`,
    advice: `parked messages. Run the migrations again, and then redrive or discard those that \`${suggestedCommand(['inbox', 'parked'], quotedSchema)}\` lists`,
  };
}
