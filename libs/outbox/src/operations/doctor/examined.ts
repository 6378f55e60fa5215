import type { DataSource } from 'typeorm';
import type { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import { applicationPoolSize, DataSourceClient } from '../../core/database/application-clients.js';
import { type OutboxNames, relationsOf } from '../../core/database/table-names.js';
import type { ResolvedInboxOptions } from '../../core/inbox/inbox-options.js';
import type { SchemaComponent, SchemaVersion } from '../../core/schema/component.js';
import { resolveInboxNames } from '../../core/schema/inbox-schema.js';
import { readVersion } from '../../core/schema/migrate.js';
import { outboxComponent } from '../../core/schema/outbox-schema.js';
import { PostgresRelayControl } from '../../wal/control/postgres-relay-control.js';
import type { InboxDatabase } from '../choose-inbox-database.js';
import { outboxTables, TableRecovery } from '../recovery/table-recovery.js';
import { DatabaseInspection } from './database-inspection.js';
import { ReplicationInspection } from './replication-inspection.js';

/** The configuration, as far as it is known, and the live database. */
export interface Examined {
  readonly database: DatabaseInspection;
  readonly outbox?: ExaminedOutbox;
  readonly inbox?: ExaminedInbox;
  /** Enables the Debezium checks. */
  readonly debezium?: ExaminedDebezium;
  readonly applicationPoolSize: number | undefined;
  versionOf(component: SchemaComponent): Promise<SchemaVersion>;
}

export interface ExaminedOutbox {
  readonly names: OutboxNames;
  readonly component: SchemaComponent;
  readonly relay: Pick<PostgresRelayControl, 'read'>;
  readonly recovery: TableRecovery;
  /** Undefined when only the database is known. */
  readonly options?: ResolvedOptions;
  /** Age in ms from which delivered events are removed; undefined when that is not known. */
  readonly retainForMs?: number | undefined;
}

export interface ExaminedInbox {
  readonly component: SchemaComponent;
  /** Quoted and qualified. */
  readonly indexes: readonly string[];
  /** The inbox's tables, quoted and qualified. */
  readonly relations: readonly string[];
  readonly failed: Pick<FailedMessageStore, 'holds' | 'list'>;
  /** Undefined on SQLite. */
  readonly recovery?: TableRecovery | undefined;
  readonly dedupeWindowMs: number;
  readonly longestRedeliveryMs: number;
}

export interface ExaminedDebezium {
  readonly replication: ReplicationInspection;
  /** The connector's `slot.name`. */
  readonly slot: string;
  /** The connector's `publication.name`. */
  readonly publication: string;
  /** The connector's `database.user`; undefined to check the role of this connection. */
  readonly role: string | undefined;
}

interface OutboxLocation {
  readonly names: OutboxNames;
  readonly options?: ResolvedOptions;
}

export type DebeziumSettings = Omit<ExaminedDebezium, 'replication'>;

export function examinedAt(
  dataSource: DataSource,
  outbox: OutboxLocation | undefined,
  inbox?: ExaminedInbox,
  debezium?: DebeziumSettings,
): Examined {
  const client = new DataSourceClient(dataSource);
  const deliveredForMs = outbox?.options?.retention?.deliveredForMs;
  return {
    database: new DatabaseInspection(dataSource),
    applicationPoolSize: applicationPoolSize(dataSource.options),
    versionOf: (component) => readVersion(dataSource, component),
    ...(outbox && {
      outbox: {
        ...outbox,
        retainForMs: deliveredForMs === Infinity ? undefined : deliveredForMs,
        component: outboxComponent(outbox.names),
        recovery: new TableRecovery(dataSource, outboxTables(outbox.names)),
        relay: new PostgresRelayControl(dataSource, outbox.names),
      },
    }),
    ...(inbox && { inbox }),
    ...(debezium && { debezium: { ...debezium, replication: new ReplicationInspection(client) } }),
  };
}

export function examinedInbox(
  { component, failed, recovery }: InboxDatabase,
  { tables, dedupeWindowMs, longestRedeliveryMs }: ResolvedInboxOptions,
): ExaminedInbox {
  const names = resolveInboxNames(tables);
  const indexes = ['processed_at', 'failed_at', 'hold'].map((suffix) => `${names.schema}.${names.index(suffix)}`);
  return {
    component,
    failed,
    recovery,
    indexes,
    relations: relationsOf(names),
    dedupeWindowMs,
    longestRedeliveryMs,
  };
}
