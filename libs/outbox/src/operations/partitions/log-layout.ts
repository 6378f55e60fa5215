import type { SqlClient, SqlRow } from '../../core/database/sql.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { DAY_MS } from '../../core/support/timing.js';
import { LONG_HOLDER_SQL, READ_LOG_LAYOUT_SQL, READ_PARTITION_NAMES_SQL } from './partitions.sql.js';

/** A partition of the event log. */
export interface LogPartition {
  /** The unquoted table name, in the schema of the event log. */
  readonly name: string;
  /** `day`: one day; `default`: events outside all ranges; `other`: the table from before partitioning. */
  readonly kind: 'day' | 'default' | 'other';
  /** Inclusive lower bound on the timestamp in event ids; undefined if unbounded. */
  readonly from: Date | undefined;
  /** Exclusive upper bound on the timestamp in event ids; undefined if unbounded. */
  readonly to: Date | undefined;
  /** The row count as of the last ANALYZE. */
  readonly estimatedRows: number;
  /** The size including indexes. */
  readonly bytes: number;
}

export interface LogLayout {
  readonly isPartitioned: boolean;
  /** By the database's clock. */
  readonly nowMs: number;
  readonly partitions: readonly LogPartition[];
}

/** @throws ConfigurationError if another tool has partitioned the log. */
export async function readLogLayout(client: SqlClient, names: OutboxNames): Promise<LogLayout> {
  const { rows } = await client.query(READ_LOG_LAYOUT_SQL, [names.event]);
  const [first] = rows;
  if (first === undefined) {
    throw new ConfigurationError(`there is no event log ${names.event}. Run the migrations first.`);
  }
  const key = first.partition_key;
  if (key !== null && key !== 'RANGE (id)') {
    throw new ConfigurationError(
      `the event log ${names.event} is partitioned by ${String(key)}, but this library supports only RANGE (id). Continue to manage its partitions yourself.`,
    );
  }
  return {
    isPartitioned: key !== null,
    nowMs: Number(first.now_ms),
    partitions: rows.filter(({ name }) => name !== null).map(toPartition),
  };
}

export function coversDay({ kind, from, to }: LogPartition, startMs: number): boolean {
  if (kind === 'default') return false;
  const begins = from?.getTime() ?? Number.NEGATIVE_INFINITY;
  const ends = to?.getTime() ?? Number.POSITIVE_INFINITY;
  return begins < startMs + DAY_MS && ends > startMs;
}

function toPartition(row: SqlRow): LogPartition {
  const from = timeOf(row.from_id);
  const to = timeOf(row.to_id);
  return {
    name: String(row.name),
    kind: row.is_default === true ? 'default' : isDay(from, to) ? 'day' : 'other',
    from,
    to,
    estimatedRows: Number(row.estimated_rows),
    bytes: Number(row.bytes),
  };
}

function timeOf(id: unknown): Date | undefined {
  return typeof id === 'string' ? new Date(timeOfId(id)) : undefined;
}

function isDay(from: Date | undefined, to: Date | undefined): boolean {
  return (
    from !== undefined && from.getTime() === startOfDay(from.getTime()) && to?.getTime() === from.getTime() + DAY_MS
  );
}

/** Names a session whose long transaction would block an exclusive lock on the tables, if there is one. */
export async function findLongLockHolder(
  client: SqlClient,
  tables: readonly string[],
  longerThanMs: number,
): Promise<string | undefined> {
  const { rows } = await client.query(LONG_HOLDER_SQL, [tables, longerThanMs]);
  const holder = rows[0]?.holder;
  return typeof holder === 'string' ? holder : undefined;
}

/** An undefined table, an undefined index, and the internal error for a table whose id was resolved before it was dropped. */
const STATES_AFTER_A_DROP: ReadonlySet<string | undefined> = new Set(['42P01', '42704', 'XX000']);

/**
 * Runs work that uses partitions without the maintenance lock, so that another process may drop one at any time.
 *
 * @param work receives the names of the current partitions.
 * @returns undefined if the work failed because one of them was dropped.
 */
export async function unlessDropped<T>(
  client: SqlClient,
  names: OutboxNames,
  work: (partitions: readonly string[]) => Promise<T>,
): Promise<T | undefined> {
  const before = await readPartitionNames(client, names);
  try {
    return await work(before);
  } catch (error) {
    if (!STATES_AFTER_A_DROP.has(sqlStateOf(error))) throw error;
    const after = await readPartitionNames(client, names);
    if (before.every((name) => after.includes(name))) throw error;
    return undefined;
  }
}

async function readPartitionNames(client: SqlClient, names: OutboxNames): Promise<string[]> {
  const { rows } = await client.query(READ_PARTITION_NAMES_SQL, [names.event]);
  return rows.map(({ name }) => String(name));
}

export function startOfDay(ms: number): number {
  return Math.floor(ms / DAY_MS) * DAY_MS;
}

/** A lower bound for the version 7 UUIDs (RFC 9562) generated from this time on. */
export function lowestIdAt(ms: number): string {
  const hex = Math.max(0, Math.floor(ms)).toString(16).padStart(12, '0');
  return `${hex.slice(0, 8)}-${hex.slice(8)}-0000-0000-000000000000`;
}

function timeOfId(id: string): number {
  return Number.parseInt(id.replaceAll('-', '').slice(0, 12), 16);
}

/** `p20261103`: suffix of the partition of a day. */
export function dayName(startMs: number): string {
  return `p${new Date(startMs).toISOString().slice(0, 10).replaceAll('-', '')}`;
}
