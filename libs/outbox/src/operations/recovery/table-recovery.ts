import type { DataSource, EntityManager } from 'typeorm';
import { DataSourceClient } from '../../core/database/application-clients.js';
import { MaintenanceLock } from '../../core/database/maintenance-lock.js';
import type { SqlClient } from '../../core/database/sql.js';
import type { InboxNames, OutboxNames } from '../../core/database/table-names.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { pause } from '../../core/support/timing.js';
import type { Identity } from './recovery.sql.js';
import * as queries from './recovery.sql.js';

/** How long a repair waits for its locks. Other writers queue behind that request for at most this long. */
const LOCK_TIMEOUT_MS = 3000;
const LOCK_RETRY_MS = 100;
const HIDDEN_ROWS = ['none', 'some', 'all'] as const;

/** A command that works on existing rows. */
type RowCommand = 'select' | 'update' | 'delete';

export interface TableState extends StateTable {
  readonly isMissing: boolean;
  /** The rows that row-level security hides from this role; `some` if a policy has a condition. */
  readonly hiddenRows: (typeof HIDDEN_ROWS)[number];
  /** The commands of `dispatcherRuns` that find no row, because their policies only check new rows. */
  readonly withoutUsing: readonly RowCommand[];
  /** Whether the table's identity sequence is behind the ids in its rows. */
  readonly isBehind: boolean;
  /** This role lacks the privilege `dispatcherNeeds`. */
  readonly isDenied: boolean;
}

export interface TablesState {
  /** The current database role, quoted for SQL. */
  readonly role: string;
  /** The connection is to a standby, or to a database that is set to read-only. */
  readonly isReadOnly: boolean;
  /** Whether the tables were copied from a server with a WAL relay, but the relay mode fell back to `poll`. */
  readonly hasLostRelayMode: boolean;
  readonly tables: readonly TableState[];
}

export interface Repaired {
  /** The tables whose sequences were advanced. */
  readonly advanced: readonly string[];
  /** Deliveries that were moved to the end of the queue. */
  readonly reordered: number;
}

/** `quick` reads only the catalog and the ends of primary keys. `thorough` also reads the queue and the scheduled events. */
type Depth = 'quick' | 'thorough';

interface StateRow {
  readonly name: string;
  readonly role: string;
  readonly hidden: 0 | 1 | 2;
  readonly without_using: readonly RowCommand[];
  readonly identity_column: string | null;
  readonly is_sequence_readable: boolean | null;
  readonly is_readable: boolean;
  readonly denied: readonly string[];
  readonly is_read_only: boolean;
}

/** Detects damage that other tools have done to the tables, and repairs tables that were copied without sequences. */
export class TableRecovery {
  private readonly lock: MaintenanceLock;

  constructor(
    dataSource: DataSource,
    private readonly set: TableSet,
    private readonly client: SqlClient = new DataSourceClient(dataSource),
  ) {
    this.lock = new MaintenanceLock(dataSource, `repair of ${set.tables[0]?.name}`);
  }

  async read(): Promise<TablesState> {
    const rows = await this.readCatalog();
    const behind = await this.findBehind(this.identitiesIn(rows), 'quick');
    const tables = this.set.tables.map((table): TableState => {
      const row = rows.find(({ name }) => name === table.name);
      const isBehind = behind.some((identity) => identity.table === table.name);
      const isDenied = row?.denied.some((privilege) => privilege === table.dispatcherNeeds) ?? false;
      const hiddenRows = HIDDEN_ROWS[row?.hidden ?? 0];
      const withoutUsing = table.dispatcherRuns?.filter((command) => row?.without_using.includes(command)) ?? [];
      return { ...table, isMissing: row === undefined, hiddenRows, withoutUsing, isBehind, isDenied };
    });
    const hasLostRelayMode = await this.hasLostRelayMode(rows);
    return { role: rows[0]?.role ?? '', isReadOnly: rows[0]?.is_read_only ?? false, hasLostRelayMode, tables };
  }

  /** Whether a missing grant or row-level security keeps this role from reading any row of one of these tables. */
  async hidesAnyOf(tables: readonly string[]): Promise<boolean> {
    const isHidden = (row: StateRow): boolean =>
      !row.is_readable || HIDDEN_ROWS[row.hidden] === 'all' || row.without_using.includes('select');
    return (await this.readCatalog()).some((row) => tables.includes(row.name) && isHidden(row));
  }

  /** The tables whose sequence this role cannot check, because it cannot read the sequence or all of the rows. */
  async findUnexaminable(): Promise<string[]> {
    const dispatched = new Set(this.set.tables.flatMap(({ name, dispatcherRuns }) => (dispatcherRuns ? name : [])));
    const isVisible = (row: StateRow): boolean =>
      HIDDEN_ROWS[row.hidden] === 'none' && !(dispatched.has(row.name) && row.without_using.includes('select'));
    const isExaminable = (row: StateRow): boolean =>
      row.is_readable && row.is_sequence_readable === true && isVisible(row);
    const rows = await this.readCatalog();
    return rows.filter((row) => row.identity_column !== null && !isExaminable(row)).map(({ name }) => name);
  }

  /** How many queued events would overtake older ones of their aggregate. */
  async countOvertaking(): Promise<number> {
    if (this.set.outbox === undefined) return 0;
    const { rows } = await this.client.query(queries.countOvertakingSql(this.set.outbox), []);
    return Number(rows[0]?.count);
  }

  async countReusedIds(): Promise<number> {
    const { outbox } = this.set;
    if (outbox === undefined || !isReadable(await this.readCatalog(), outbox.archive)) return 0;
    const { rows } = await this.client.query(queries.countReusedIdsSql(outbox), []);
    return Number(rows[0]?.count);
  }

  /**
   * Locks nothing unless there is something to repair. Dispatchers wait for the lock, so none sees the advanced sequence
   * without the restored order.
   *
   * @throws the database's error without UPDATE on the sequences, or if open transactions keep the tables for too long.
   */
  async repair(): Promise<Repaired> {
    const rows = await this.readCatalog();
    const identities = this.identitiesIn(rows);
    const behind = await this.findBehind(identities, 'thorough');
    const { outbox } = this.set;
    const advanced = behind.map(({ table }) => table);
    if (outbox !== undefined && (await this.hasLostRelayMode(rows))) {
      await this.underLock((client) => client.query(queries.restoreRelayModeSql(outbox), [outbox.relayMode]));
      advanced.push(outbox.relay);
    }
    const hasWrongIds = (await this.countOvertaking()) > 0 || (await this.countReusedIds()) > 0;
    if (behind.length === 0 && !hasWrongIds) return { advanced, reordered: 0 };

    const reordered = await this.underLock(async (client) => {
      for (const identity of identities) await client.query(queries.lockSql(identity), []);
      for (const identity of identities) await client.query(queries.advanceSql(identity), [identity.table]);
      if (outbox === undefined) return 0;
      return Number((await client.query(queries.restoreOrderSql(outbox), [])).rows[0]?.count);
    });
    return { advanced, reordered };
  }

  /** Runs `work` under the repair lock. Waiting is safe, because another process's repair has its own time limits. */
  private async underLock<T>(work: (client: SqlClient) => Promise<T>): Promise<T> {
    for (;;) {
      const attempt = await this.lock.take(LOCK_TIMEOUT_MS, work);
      if (attempt.isOurs) return attempt.result;
      await pause(LOCK_RETRY_MS);
    }
  }

  private async hasLostRelayMode(rows: readonly StateRow[]): Promise<boolean> {
    const { outbox } = this.set;
    if (outbox === undefined || !isReadable(rows, outbox.relay)) return false;
    return (await this.client.query(queries.findLostRelayModeSql(outbox), [])).rows.length > 0;
  }

  private async readCatalog(): Promise<readonly StateRow[]> {
    const { rows } = await this.client.query(queries.READ_TABLE_STATES_SQL, [this.set.tables.map(({ name }) => name)]);
    // StateRow lists the columns of READ_TABLE_STATES_SQL.
    return rows as unknown as readonly StateRow[];
  }

  /** The identity columns whose table and sequence this role can read. */
  private identitiesIn(rows: readonly StateRow[]): Identity[] {
    return this.set.tables.flatMap(({ name, archive }) => {
      const row = rows.find((one) => one.name === name);
      if (row?.identity_column == null || !row.is_sequence_readable || !row.is_readable) return [];
      const storedIn = archive !== undefined && isReadable(rows, archive) ? [name, archive] : [name];
      return { table: name, column: row.identity_column, storedIn };
    });
  }

  private async findBehind(identities: readonly Identity[], depth: Depth): Promise<Identity[]> {
    const behind: Identity[] = [];
    for (const identity of identities) {
      const isIndexed = identity.column === 'id';
      const sql = depth === 'quick' && !isIndexed ? queries.isUnusedSql(identity) : queries.isBehindSql(identity);
      const { rows } = await this.client.query(sql, [identity.table]);
      if (rows[0]?.is_behind === true) behind.push(identity);
    }
    return behind;
  }
}

function isReadable(rows: readonly StateRow[], table: string): boolean {
  return rows.some((row) => row.name === table && row.is_readable);
}

export interface StateTable {
  /** Quoted and qualified. */
  readonly name: string;
  /** Whether delivering or applying any event requires this table. */
  readonly isEssential: boolean;
  /** Another table that stores the ids which this one has generated. */
  readonly archive?: string;
  /** A privilege without which a dispatcher delivers nothing, although health can still read the queue. */
  readonly dispatcherNeeds?: 'select' | 'update';
  /** The commands that a dispatcher runs on the table's existing rows. */
  readonly dispatcherRuns?: readonly RowCommand[];
}

export interface TableSet {
  readonly tables: readonly StateTable[];
  /** Undefined for an inbox, which has no queue. */
  readonly outbox?: OutboxNames;
}

const essential = (name: string): StateTable => ({ name, isEssential: true });
const other = (name: string): StateTable => ({ name, isEssential: false });

export function outboxTables(names: OutboxNames): TableSet {
  return {
    outbox: names,
    tables: [
      {
        ...essential(names.delivery),
        archive: names.archive,
        dispatcherNeeds: 'update',
        dispatcherRuns: ['select', 'update', 'delete'],
      },
      { ...essential(names.event), dispatcherNeeds: 'select', dispatcherRuns: ['select'] },
      { ...essential(names.destination), dispatcherNeeds: 'update', dispatcherRuns: ['select', 'update'] },
      { ...other(names.scheduled), dispatcherRuns: ['select', 'update', 'delete'] },
      ...[names.aggregate, names.dedupe].map(other),
      { ...other(names.receiver), dispatcherRuns: ['select', 'update'] },
      ...[names.archive, names.operation, names.relay].map(other),
    ],
  };
}

export function inboxTables(names: InboxNames): TableSet {
  return { tables: [essential(names.processed), ...[names.failed, names.sequence, names.audit].map(other)] };
}

/** A policy without a role would open the table to every role with a grant. */
export const POLICY_ADVICE =
  'add a policy for this role: `create policy <role> on <table> to <role> using (true)`. A restrictive policy must also exempt the role.';

/** @throws ConfigurationError if row-level security may hide rows, which an erasure would silently miss. */
export async function requireVisibleRows(manager: EntityManager, { tables }: TableSet): Promise<void> {
  const hidden: { name: string }[] = await manager.query(queries.FIND_HIDING_TABLES_SQL, [
    tables.map(({ name }) => name),
  ]);
  if (hidden.length === 0) return;
  throw new ConfigurationError(
    `row-level security may hide rows of ${hidden.map(({ name }) => name).join(', ')} from this role, so the erasure was refused. Erase as the owner of the tables, or ${POLICY_ADVICE}`,
  );
}

/** @throws ConfigurationError if row-level security would make this command of an erasure silently find no row. */
export async function requireUsingPolicy(
  manager: EntityManager,
  command: RowCommand,
  tables: readonly string[],
): Promise<void> {
  const lacking: { name: string }[] = await manager.query(queries.FIND_TABLES_WITHOUT_USING_SQL, [tables, command]);
  if (lacking.length === 0) return;
  throw new ConfigurationError(
    `row-level security lets this role ${command} no rows of ${lacking.map(({ name }) => name).join(', ')}, so the erasure was refused. Erase as the owner of the tables, or ${POLICY_ADVICE}`,
  );
}
