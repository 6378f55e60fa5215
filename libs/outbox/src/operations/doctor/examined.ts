import type { FailedMessageStore } from '../../brokers/shared/parking/failed-message-store.js';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import type { SchemaComponent, SchemaVersion } from '../../core/schema/schema-component.js';
import type { PostgresRelayControl } from '../../wal/control/postgres-relay-control.js';
import type { DestinationStore } from '../destinations/destination-store.js';
import type { TableRecovery } from '../recovery/table-recovery.js';
import type { DatabaseInspection } from './inspection/database-inspection.js';
import type { ReplicationInspection } from './inspection/replication-inspection.js';

/** The configuration, as far as it is known, and the live database. */
export interface Examined {
  readonly database: DatabaseInspection;
  readonly outbox?: ExaminedOutbox;
  readonly inbox?: ExaminedInbox;
  /** Whether Debezium can read the event log is asked only where this is given. */
  readonly debezium?: ExaminedDebezium;
  /** Most connections of the application's own pool. */
  readonly applicationPoolSize: number | undefined;
  versionOf(component: SchemaComponent): Promise<SchemaVersion>;
}

export interface ExaminedOutbox {
  readonly names: OutboxNames;
  readonly component: SchemaComponent;
  readonly destinations: DestinationStore;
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
  /** Its tables, quoted and qualified. */
  readonly relations: readonly string[];
  /** True when the `schema` option is not set. */
  readonly usesDefaultSchema?: boolean;
  readonly failed: Pick<FailedMessageStore, 'list'>;
  /** Undefined on SQLite. */
  readonly recovery?: TableRecovery | undefined;
  readonly dedupeWindowMs: number;
  readonly longestRedeliveryMs: number;
}

/** What the connector is told, by its options of these names. */
export interface ExaminedDebezium {
  readonly replication: ReplicationInspection;
  /** `slot.name` */
  readonly slot: string;
  /** `publication.name` */
  readonly publication: string;
  /** `database.user`; undefined: the role of this connection. */
  readonly role: string | undefined;
}
