import type { SqlClient, SqlRow } from '../../../core/database/sql-client.js';
import { UnexpectedStateError } from '../../../core/support/errors/runtime-errors.js';
import {
  READ_PUBLICATION_SQL,
  READ_REPLICATED_TABLE_SQL,
  READ_REPLICATION_ROLE_SQL,
  READ_REPLICATION_SETTINGS_SQL,
  READ_REPLICATION_SLOT_SQL,
} from './read-replication.sql.js';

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
  readonly type: 'logical' | 'physical';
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
  /** From where its WAL is kept, as `0/16B3748`. */
  readonly restartLsn: string | undefined;
  /** What its reader confirmed last. */
  readonly confirmedLsn: string | undefined;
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
    const row = await this.one(READ_REPLICATION_SETTINGS_SQL, []);
    if (row === undefined) throw new UnexpectedStateError('the server returned no replication settings');
    const limit = Number(row.slot_limit_mb);
    return {
      walLevel: String(row.wal_level),
      slotsAllowed: Number(row.slots_allowed),
      slotsUsed: Number(row.slots_used),
      physicalSlots: Number(row.physical_slots),
      sendersAllowed: Number(row.senders_allowed),
      sendersUsed: Number(row.senders_used),
      slotLimitMb: limit < 0 ? undefined : limit,
    };
  }

  /** Undefined: there is no such slot on the server. */
  async slot(name: string): Promise<SlotState | undefined> {
    const row = await this.one(READ_REPLICATION_SLOT_SQL, [name]);
    return (
      row && {
        type: row.slot_type as SlotState['type'], // PostgreSQL knows these two
        plugin: textOf(row.plugin),
        database: textOf(row.database),
        isOfThisDatabase: row.is_of_this_database === true,
        isTemporary: row.is_temporary === true,
        isActive: row.is_active === true,
        walStatus: textOf(row.wal_status) as SlotState['walStatus'], // PostgreSQL knows these four
        invalidated: textOf(row.invalidation_reason) ?? (row.is_conflicting === true ? 'conflict' : undefined),
        isKeptInFailover: (row.is_kept_in_failover ?? undefined) as boolean | undefined, // a column of type boolean
        inactiveMs: numberOf(row.inactive_ms),
        restartLsn: textOf(row.restart_lsn),
        confirmedLsn: textOf(row.confirmed_lsn),
        keptBytes: numberOf(row.kept_bytes),
        behindBytes: numberOf(row.behind_bytes),
      }
    );
  }

  /**
   * Undefined: there is no such publication in this database.
   *
   * @param table quoted and qualified.
   */
  async publication(name: string, table: string): Promise<PublicationState | undefined> {
    const row = await this.one(READ_PUBLICATION_SQL, [name, table]);
    return (
      row && {
        hasInserts: row.has_inserts === true,
        hasUpdates: row.has_updates === true,
        hasDeletes: row.has_deletes === true,
        hasTruncates: row.has_truncates === true,
        isViaRoot: row.is_via_root === true,
        hasTable: row.has_table === true,
        hasPartitions: row.has_partitions === true,
        rowFilter: textOf(row.row_filter),
        leftOut: row.left_out as readonly string[], // never null, by the statement
      }
    );
  }

  /** Undefined: there is no such table. @param table quoted and qualified. */
  async table(table: string): Promise<ReplicatedTable | undefined> {
    const row = await this.one(READ_REPLICATED_TABLE_SQL, [table]);
    return (
      row && {
        isPartitioned: row.is_partitioned === true,
        owner: String(row.owner),
        withoutIdentity: row.without_identity as readonly string[], // never null, by the statement
        withFullIdentity: row.with_full_identity as readonly string[],
      }
    );
  }

  /**
   * Undefined: there is no such role.
   *
   * @param name undefined: who asks.
   * @param table quoted and qualified.
   */
  async role(name: string | undefined, table: string): Promise<ReplicationRole | undefined> {
    const row = await this.one(READ_REPLICATION_ROLE_SQL, [name ?? null, table]);
    return (
      row && {
        name: String(row.name),
        mayLogIn: row.may_log_in === true,
        mayReplicate: row.may_replicate === true,
        mayRead: row.may_read === true,
      }
    );
  }

  private async one(text: string, values: readonly unknown[]): Promise<SqlRow | undefined> {
    return (await this.client.query(text, values)).rows[0];
  }
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

function numberOf(value: unknown): number | undefined {
  return typeof value === 'number' ? value : undefined;
}
