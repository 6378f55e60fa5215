import type { SqlClient } from '../../core/database/sql-client.js';
import { UnexpectedStateError } from '../../core/support/errors/runtime-errors.js';
import { queryRows } from '../query-rows.js';
import {
  READ_PUBLICATION_SQL,
  READ_REPLICATED_TABLE_SQL,
  READ_REPLICATION_ROLE_SQL,
  READ_REPLICATION_SETTINGS_SQL,
  READ_REPLICATION_SLOT_SQL,
} from './replication.sql.js';

export interface ReplicationSettings {
  /** `logical` is what slots with an output plugin need. */
  readonly walLevel: string;
  readonly slotsAllowed: number;
  /** Of all databases, as are the others. */
  readonly slotsUsed: number;
  /** As standbys have them. */
  readonly physicalSlots: number;
  readonly sendersAllowed: number;
  readonly sendersUsed: number;
  /** Most WAL in MiB that a slot may keep before it is lost; undefined: no limit. */
  readonly slotLimitMb: number | undefined;
}

export interface SlotState {
  /** Output plugin of a logical slot. */
  readonly plugin: string | undefined;
  readonly database: string | undefined;
  readonly isOfThisDatabase: boolean;
  /** It goes with the session that made it. */
  readonly isTemporary: boolean;
  /** Somebody reads it at this moment. */
  readonly isActive: boolean;
  /** What of its WAL is on the disk; `undefined` where it keeps none. */
  readonly walStatus: 'reserved' | 'extended' | 'unreserved' | 'lost' | undefined;
  /** Why it cannot be read any more; PostgreSQL 17 says the reason, 16 `conflict`, and 14 and 15 only `walStatus: 'lost'`. */
  readonly invalidated: string | undefined;
  /** Whether standbys keep a copy; undefined before PostgreSQL 17. */
  readonly isKeptInFailover: boolean | undefined;
  /** Since when nobody reads it, in ms; undefined before PostgreSQL 17, and while somebody does. */
  readonly inactiveMs: number | undefined;

  /** WAL that is kept for it, and WAL that was written since what its reader confirmed. */
  readonly keptBytes: number | undefined;
  readonly behindBytes: number | undefined;
}

export interface PublicationState {
  readonly hasInserts: boolean;
  readonly hasUpdates: boolean;
  readonly hasDeletes: boolean;
  readonly hasTruncates: boolean;
  /** `publish_via_partition_root`. */
  readonly isViaRoot: boolean;
  /** The table's changes are published under its own name. */
  readonly hasTable: boolean;
  /** Changes of partitions are published under their own names. */
  readonly hasPartitions: boolean;
  /** Only rows of which this is true are published. */
  readonly rowFilter: string | undefined;
  /** Columns of the table that are not published. */
  readonly leftOut: readonly string[];
}

export interface ReplicatedTable {
  readonly isPartitioned: boolean;
  readonly owner: string;
  /** The table or its partitions, by bare name, where a published update or delete fails. */
  readonly withoutIdentity: readonly string[];
  /** Those that write all columns of a deleted row to the WAL. */
  readonly withFullIdentity: readonly string[];
}

export interface ReplicationRole {
  readonly name: string;
  readonly mayLogIn: boolean;
  readonly mayReplicate: boolean;
  /** May select from the table. */
  readonly mayRead: boolean;
}

/** What PostgreSQL 14 or newer says of logical replication. Reads only, and needs no rights. */
export class ReplicationInspection {
  constructor(private readonly client: SqlClient) {}

  async settings(): Promise<ReplicationSettings> {
    const row = await this.one<ReplicationSettings>(READ_REPLICATION_SETTINGS_SQL, []);
    if (row === undefined) throw new UnexpectedStateError('the server returned no replication settings');
    return row;
  }

  /** Undefined: there is no such slot on the server. */
  async slot(name: string): Promise<SlotState | undefined> {
    return this.one(READ_REPLICATION_SLOT_SQL, [name]);
  }

  /**
   * Undefined: there is no such publication in this database.
   *
   * @param table quoted and qualified.
   */
  async publication(name: string, table: string): Promise<PublicationState | undefined> {
    return this.one(READ_PUBLICATION_SQL, [name, table]);
  }

  /** Undefined: there is no such table. @param table quoted and qualified. */
  async table(table: string): Promise<ReplicatedTable | undefined> {
    return this.one(READ_REPLICATED_TABLE_SQL, [table]);
  }

  /**
   * Undefined: there is no such role.
   *
   * @param name undefined: who asks.
   * @param table quoted and qualified.
   */
  async role(name: string | undefined, table: string): Promise<ReplicationRole | undefined> {
    return this.one(READ_REPLICATION_ROLE_SQL, [name ?? null, table]);
  }

  private async one<Row>(text: string, values: readonly unknown[]): Promise<Row | undefined> {
    return (await queryRows<Row>(this.client, text, values))[0];
  }
}
