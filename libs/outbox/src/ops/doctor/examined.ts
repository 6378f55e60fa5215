import type { ResolvedOptions } from '../../config/index.js';
import type { OutboxNames } from '../../store/db/index.js';
import type { DestinationStore } from '../../store/destinations/index.js';
import type { FailedMessageStore } from '../../store/inbox/index.js';
import type { DatabaseInspection, ReplicationInspection } from '../../store/inspection/index.js';
import type { SchemaComponent, SchemaVersion } from '../../store/migrations/index.js';
import type { TableRecovery } from '../../store/recovery/index.js';
import type { RelayControl } from '../../store/relay/index.js';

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
  readonly relay: Pick<RelayControl, 'read'>;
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
  readonly failed: FailedMessageStore;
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
