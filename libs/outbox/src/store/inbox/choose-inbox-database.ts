import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../../errors/startup-errors.js';
import { DataSourceClient } from '../db/data-source-client.js';
import { Turns } from '../db/turns.js';
import { inboxComponent } from '../migrations/inbox-component.js';
import { type InboxSchemaOptions, resolveInboxNames, sqliteInbox } from '../migrations/inbox-schema.js';
import type { SchemaComponent } from '../migrations/schema-component.js';
import { TableRecovery } from '../recovery/table-recovery.js';
import { inboxTables } from '../recovery/table-set.js';
import { DatabaseFailedMessageStore, withQuestionMarks } from './database-failed-message-store.js';
import type { FailedMessageStore } from './failed-message-store.js';
import { InboxAuditLog } from './inbox-audit-log.js';
import { type InboxBacklogStore, postgresInboxBacklog, sqliteInboxBacklog } from './inbox-backlog-store.js';
import type { InboxStore } from './inbox-store.js';
import { MessageErasure } from './message-erasure.js';
import { PostgresInboxStore } from './postgres-inbox-store.js';
import {
  type ProcessedEventRetention,
  postgresProcessedEventRetention,
  sqliteProcessedEventRetention,
} from './processed-event-retention.js';
import { SqliteInboxStore } from './sqlite-inbox-store.js';

/** The inbox on the database of one DataSource. */
export interface InboxDatabase {
  readonly store: InboxStore;
  readonly component: SchemaComponent;
  readonly retention: ProcessedEventRetention;
  readonly failed: FailedMessageStore;
  readonly audit: InboxAuditLog;
  readonly erasure: MessageErasure;
  readonly backlog: InboxBacklogStore;
  /** Undefined on SQLite, which has neither sequences nor row-level security. */
  readonly recovery?: TableRecovery;
  /** Quoted name of the table, by which two inboxes are told apart. */
  readonly table: string;
}

const SQLITE_TYPES: ReadonlySet<string> = new Set(['better-sqlite3', 'sqlite', 'sqljs']);

/** @throws ConfigurationError for a database that has no inbox yet, or an option that it has no use for. */
export function inboxDatabaseOf(
  dataSource: DataSource,
  options: InboxSchemaOptions,
  statements: { readonly preparesStatements: boolean },
): InboxDatabase {
  const { type } = dataSource.options;
  const client = new DataSourceClient(dataSource);
  if (type === 'postgres') {
    const names = resolveInboxNames(options);
    return {
      store: new PostgresInboxStore(names, statements),
      component: inboxComponent(names),
      retention: postgresProcessedEventRetention(new Turns(dataSource, `retention of ${names.processed}`), names),
      failed: DatabaseFailedMessageStore.onPostgres(client, names),
      audit: new InboxAuditLog(client, names),
      erasure: new MessageErasure(names, 'postgres'),
      backlog: postgresInboxBacklog(client, names),
      recovery: new TableRecovery(dataSource, inboxTables(names)),
      table: names.processed,
    };
  }
  if (SQLITE_TYPES.has(type)) {
    const { names, component } = sqliteInbox(options);
    return {
      store: new SqliteInboxStore(names),
      component,
      retention: sqliteProcessedEventRetention(client, names),
      failed: DatabaseFailedMessageStore.onSqlite(client, names),
      audit: new InboxAuditLog(client, names, withQuestionMarks),
      erasure: new MessageErasure(names, 'sqlite'),
      backlog: sqliteInboxBacklog(client, names),
      table: names.processed,
    };
  }
  throw new ConfigurationError(
    `the inbox needs PostgreSQL or SQLite, but the DataSource is "${type}". Give InboxModule another "dataSource".`,
  );
}
