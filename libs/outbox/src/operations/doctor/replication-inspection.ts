import type { SqlClient } from '../../core/database/sql.js';
import { UnexpectedStateError } from '../../core/support/errors.js';
import { queryRows } from '../query-rows.js';
import * as sql from './replication.sql.js';

interface ReplicationSettings {
  /** `logical` is what slots with an output plugin need. */
  readonly walLevel: string;
  readonly slotsAllowed: number;
  /** Slots and senders are counted for the whole server. */
  readonly slotsUsed: number;
  /** Physical slots indicate standbys. */
  readonly physicalSlots: number;
  readonly sendersAllowed: number;
  readonly sendersUsed: number;
  /** Most WAL in MiB that a slot may keep before it is lost; undefined: no limit. */
  readonly slotLimitMb: number | undefined;
}

interface SlotState {
  /** Output plugin of a logical slot. */
  readonly plugin: string | undefined;
  readonly database: string | undefined;
  readonly isOfThisDatabase: boolean;
  readonly isTemporary: boolean;
  /** A reader is connected. */
  readonly isActive: boolean;
  /** The availability of the slot's WAL; undefined if it retains none. */
  readonly walStatus: 'reserved' | 'extended' | 'unreserved' | 'lost' | undefined;
  /** Why the slot was invalidated. PostgreSQL 16 reports only `conflict`, and 14 and 15 only `walStatus: 'lost'`. */
  readonly invalidated: string | undefined;
  /** Whether standbys keep a copy; undefined before PostgreSQL 17. */
  readonly isKeptInFailover: boolean | undefined;
  /** Undefined while the slot is active, and before PostgreSQL 17. */
  readonly inactiveMs: number | undefined;

  /** The WAL that the slot retains, and the WAL that its reader has not confirmed. */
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
  /** A change to the publication's options would affect other tables too. */
  readonly hasOtherTables: boolean;
  /** The publication includes only the rows that match this condition. */
  readonly rowFilter: string | undefined;
  /** Columns of the table that are not published. */
  readonly leftOut: readonly string[];
}

interface ReplicatedTable {
  readonly isPartitioned: boolean;
  readonly owner: string;
  /** The table or its partitions, by bare name, where a published update or delete fails. */
  readonly withoutIdentity: readonly string[];
  /** The table or its partitions, if they write all columns of a deleted row to the WAL. */
  readonly withFullIdentity: readonly string[];
}

interface ReplicationRole {
  readonly name: string;
  readonly mayLogIn: boolean;
  readonly mayReplicate: boolean;
  readonly mayRead: boolean;
}

/** Reads the state of logical replication on PostgreSQL 14 or later. Needs no privileges. */
export class ReplicationInspection {
  constructor(private readonly client: SqlClient) {}

  async settings(): Promise<ReplicationSettings> {
    const row = await this.one<ReplicationSettings>(sql.READ_REPLICATION_SETTINGS_SQL, []);
    if (row === undefined) throw new UnexpectedStateError('the server returned no replication settings');
    return row;
  }

  /** Undefined: there is no such slot on the server. */
  async slot(name: string): Promise<SlotState | undefined> {
    return this.one(sql.READ_REPLICATION_SLOT_SQL, [name]);
  }

  /**
   * Undefined: there is no such publication in this database.
   *
   * @param table quoted and qualified.
   */
  async publication(name: string, table: string): Promise<PublicationState | undefined> {
    return this.one(sql.READ_PUBLICATION_SQL, [name, table]);
  }

  /** Undefined: there is no such table. @param table quoted and qualified. */
  async table(table: string): Promise<ReplicatedTable | undefined> {
    return this.one(sql.READ_REPLICATED_TABLE_SQL, [table]);
  }

  /**
   * Undefined: there is no such role.
   *
   * @param name undefined for the current role.
   * @param table quoted and qualified.
   */
  async role(name: string | undefined, table: string): Promise<ReplicationRole | undefined> {
    return this.one(sql.READ_REPLICATION_ROLE_SQL, [name ?? null, table]);
  }

  private async one<Row>(text: string, values: readonly unknown[]): Promise<Row | undefined> {
    return (await queryRows<Row>(this.client, text, values))[0];
  }
}
