import type { DataSource } from 'typeorm';
import { FailedMessageStore } from '../brokers/shared/parking/failed-message-store.js';
import { DataSourceClient } from '../core/database/application-clients.js';
import { withQuestionMarks } from '../core/database/sql.js';
import type { InboxStore } from '../core/inbox/store/inbox-store.js';
import { PostgresInboxStore } from '../core/inbox/store/postgres-inbox-store.js';
import { SqliteInboxStore } from '../core/inbox/store/sqlite-inbox-store.js';
import type { SchemaComponent } from '../core/schema/component.js';
import {
  type InboxSchemaOptions,
  inboxComponent,
  resolveInboxNames,
  sqliteInbox,
} from '../core/schema/inbox-schema.js';
import { ConfigurationError } from '../core/support/errors.js';
import { InboxAuditLog } from './audit/inbox-audit-log.js';
import { MessageErasure } from './erasure/message-erasure.js';
import { type InboxBacklogStore, postgresInboxBacklog, sqliteInboxBacklog } from './health/inbox-health.service.js';
import { inboxTables, TableRecovery } from './recovery/table-recovery.js';
import {
  inboxRetentionLock,
  type ProcessedEventRetention,
  postgresProcessedEventRetention,
  sqliteProcessedEventRetention,
} from './retention/inbox-retention.service.js';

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
  /** The quoted table name, which identifies the inbox. */
  readonly table: string;
}

const SQLITE_TYPES: ReadonlySet<string> = new Set(['better-sqlite3', 'sqlite', 'sqljs']);

/** @throws ConfigurationError for an unsupported database, or an option that does not apply to it. */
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
      retention: postgresProcessedEventRetention(inboxRetentionLock(dataSource, names), names),
      failed: FailedMessageStore.onPostgres(client, names),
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
      failed: FailedMessageStore.onSqlite(client, names),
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
