import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../../../core/database/data-source-client.js';
import { detectPooler } from '../../../core/database/detect-pooler.js';
import type { OutboxNames } from '../../../core/database/table-names.js';
import { type DestinationMarks, listMarks } from '../../../core/dispatch/unconfigured.js';
import { scheduledDestinations } from '../../../core/scheduled/scheduled-tables.js';
import { UnexpectedStateError } from '../../../core/support/errors/runtime-errors.js';
import { withConnection } from '../../../core/transaction/connection/with-connection.js';
import { NAME_SLOT_SQL } from '../../../wal/control/replication-slot.sql.js';
import { isEmptySql } from '../../partitions/convert-log.sql.js';
import { type LogLayout, readLogLayout } from '../../partitions/log-layout.js';
import { queuedDestinationsSql } from './queued-destinations.sql.js';
import { readAgesSql } from './read-ages.sql.js';
import { readClockSql } from './read-clock.sql.js';
import { readConnectionsSql } from './read-connections.sql.js';
import { readDurabilitySql } from './read-durability.sql.js';
import { READ_DEFAULT_GRANTS_SQL, READ_GRANTS_SQL } from './read-grants.sql.js';
import { readIndexesSql } from './read-indexes.sql.js';
import { readRelaySurroundingsSql } from './read-relay-surroundings.sql.js';
import { READ_SESSION_SQL } from './read-session.sql.js';
import { readVacuumSql } from './read-vacuum.sql.js';

export interface IndexState {
  readonly name: string;
  readonly isPresent: boolean;
  readonly isUsable: boolean;
}

/** `role` can use `relation` because of a grant to `grantee`. Relation and grantee are quoted for SQL. */
export interface Grant {
  readonly relation: string;
  readonly role: string;
  readonly grantee: string;
}

/** What reading the WAL depends on. */
export interface Replication {
  /** The name that the slot and the publication of this outbox have, whether they are there or not. */
  readonly slot: string;
  readonly walLevel: string;
  readonly maxSlots: number;
  /** Those of all databases. */
  readonly slots: number;
  readonly mayReplicate: boolean;
  /** Most WAL that the server keeps for a slot; undefined without a limit. */
  readonly keptBytes: number | undefined;
  /** After so long without a reader the server gives a slot up; undefined without a limit. */
  readonly idleTimeoutMs: number | undefined;
  /** A slot by that name is there that the tables do not know. */
  readonly isLeftOver: boolean;
  readonly isLogPartitioned: boolean;
  readonly publication:
    | {
        readonly inserts: boolean;
        readonly byRoot: boolean;
        readonly hasLog: boolean;
        readonly hasFilter: boolean;
        readonly hasColumns: boolean;
      }
    | undefined;
}

/** What PostgreSQL says of itself and of the tables. Reads only, and writes down nothing. */
export class DatabaseInspection {
  private readonly client: DataSourceClient;

  constructor(private readonly dataSource: DataSource) {
    this.client = new DataSourceClient(dataSource);
  }

  async clock(): Promise<Date> {
    return (await this.one<{ now: Date }>(readClockSql())).now;
  }

  /** Equal for two connections to the same database, whatever address they use. */
  async identity(): Promise<string> {
    return (await this.one<{ identity: string }>(READ_SESSION_SQL)).identity;
  }

  /** The schema of the application's own tables; null if there is none, as on SQLite. */
  async applicationSchema(): Promise<string | null> {
    const { options } = this.dataSource;
    if (options.type !== 'postgres') return null;
    return options.schema || (await this.one<{ schema: string | null }>(READ_SESSION_SQL)).schema;
  }

  /** False on SQLite. */
  async isStandby(): Promise<boolean> {
    if (this.dataSource.options.type !== 'postgres') return false;
    return (await this.one<{ is_standby: boolean }>(READ_SESSION_SQL)).is_standby;
  }

  /** Includes partitions and sequences; empty on SQLite. @param relations quoted and qualified. */
  async grants(relations: readonly string[], roles: readonly string[]): Promise<readonly Grant[]> {
    if (this.dataSource.options.type !== 'postgres') return [];
    return this.all(READ_GRANTS_SQL, [relations, roles]);
  }

  /** The statements that keep new tables beside `relations` from being granted to `roles`. */
  async defaultGrantRevocations(relations: readonly string[], roles: readonly string[]): Promise<readonly string[]> {
    const rows = await this.all<{ statement: string }>(READ_DEFAULT_GRANTS_SQL, [relations, roles]);
    return rows.map(({ statement }) => statement);
  }

  /** `used` counts those of all databases. */
  connections(): Promise<{ readonly allowed: number; readonly used: number; readonly listening: number }> {
    return this.one(readConnectionsSql());
  }

  async durability(): Promise<Readonly<Record<string, string>>> {
    return this.one(readDurabilitySql());
  }

  /** @param names quoted and qualified. */
  async indexes(names: readonly string[]): Promise<readonly IndexState[]> {
    const rows = await this.all<{ name: string; is_present: boolean; is_usable: boolean }>(readIndexesSql(), [names]);
    return rows.map((row) => ({ name: row.name, isPresent: row.is_present, isUsable: row.is_usable }));
  }

  logLayout(names: OutboxNames): Promise<LogLayout> {
    return readLogLayout(this.client, names);
  }

  /** @param partition unquoted name of a partition of the log. */
  async isEmpty(names: OutboxNames, partition: string): Promise<boolean> {
    return (await this.one<{ is_empty: boolean }>(isEmptySql(names, names.table(partition)))).is_empty;
  }

  async vacuum(names: OutboxNames): Promise<{
    readonly isOn: boolean;
    readonly deadRows: number;
    readonly liveRows: number;
    /** 0 without one. */
    readonly oldestTransactionMs: number;
  }> {
    const row = await this.one<Record<string, unknown>>(readVacuumSql(names));
    return {
      isOn: row.is_on === true && row.is_off_for_queue === false,
      deadRows: Number(row.dead_rows),
      liveRows: Number(row.live_rows),
      oldestTransactionMs: Number(row.oldest_transaction_ms ?? 0),
    };
  }

  /** Ages in ms; undefined without one. */
  async ages(
    names: OutboxNames,
  ): Promise<{ readonly oldestEventMs: number | undefined; readonly oldestDeadMs: number | undefined }> {
    const row = await this.one<{ oldest_event_ms: number | null; oldest_dead_ms: number | null }>(readAgesSql(names));
    return { oldestEventMs: row.oldest_event_ms ?? undefined, oldestDeadMs: row.oldest_dead_ms ?? undefined };
  }

  /** Destinations for which something waits or is dead. */
  async queuedDestinations(names: OutboxNames): Promise<readonly string[]> {
    const rows = await this.all<{ destination: string }>(queuedDestinationsSql(names));
    return rows.map(({ destination }) => destination);
  }

  scheduledDestinations(names: OutboxNames): Promise<readonly string[]> {
    return scheduledDestinations(new DataSourceClient(this.dataSource), names);
  }

  destinationMarks(names: OutboxNames): Promise<DestinationMarks> {
    return listMarks(new DataSourceClient(this.dataSource), names);
  }

  async replication(names: OutboxNames): Promise<Replication> {
    const [named] = await this.all<{ name: string }>(NAME_SLOT_SQL, [names.event]);
    const slot = named?.name ?? '';
    const [row] = await this.all<Record<string, unknown>>(readRelaySurroundingsSql(names), [slot]);
    return {
      slot,
      walLevel: String(row?.wal_level),
      maxSlots: Number(row?.max_slots),
      slots: Number(row?.slots),
      mayReplicate: row?.may_replicate === true,
      keptBytes: row?.kept_bytes == null ? undefined : Number(row.kept_bytes),
      idleTimeoutMs: row?.idle_timeout_s == null ? undefined : Number(row.idle_timeout_s) * 1000,
      isLeftOver: row?.is_left_over === true,
      isLogPartitioned: row?.is_partitioned === true,
      // The statement builds just this object.
      publication: row?.publication == null ? undefined : JSON.parse(String(row.publication)),
    };
  }

  /** Whether a pooler answers in the place of PostgreSQL. */
  async isPooled(): Promise<boolean> {
    return withConnection(this.dataSource, async (runner) => detectPooler(await runner.connect()));
  }

  private async one<Row>(text: string): Promise<Row> {
    const [row] = await this.all<Row>(text);
    if (row === undefined) throw new UnexpectedStateError('the tables do not exist');
    return row;
  }

  private async all<Row>(text: string, values: readonly unknown[] = []): Promise<readonly Row[]> {
    const { rows } = await this.client.query(text, values);
    // The columns are those of the statement; a test prepares it against the migrated schema.
    return rows as unknown as readonly Row[];
  }
}
