import type { LockAttempt, MaintenanceLock } from '../../core/database/maintenance-lock.js';
import type { SqlClient, SqlRow } from '../../core/database/sql.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { revokeSql } from '../../core/schema/api-roles.sql.js';
import { stopSamplingSql } from '../../core/schema/sampling.sql.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { DAY_MS } from '../../core/support/timing.js';
import { markOvertaken } from '../overtaken-events.js';
import { pruneWebhookAttempts } from '../webhook-attempts.js';
import { CARRY_OVER_SQL, findOtherIdSql, isEmptySql, LOG_OBSTACLES_SQL, READ_BOUND_SQL } from './convert-log.sql.js';
import {
  coversDay,
  dayName,
  findLongLockHolder,
  type LogLayout,
  type LogPartition,
  lowestIdAt,
  readLogLayout,
  unlessDropped,
} from './log-layout.js';
import {
  addBoundSql,
  attachLegacySql,
  attachPartitionSql,
  createDefaultSql,
  createPartitionSql,
  dropBoundSql,
  dropPartitionSql,
  EMPTY_SEARCH_PATH_SQL,
  lockDefaultSql,
  lockLogSql,
  lockPartitionSql,
  replaceLogSql,
  validateBoundSql,
} from './partition-ddl.sql.js';
import * as sql from './partitions.sql.js';

/** Moving this many events blocks inserts into the default partition for some tenths of a second. */
const MOST_MOVED = 10_000;
const LOWEST_ID = '00000000-0000-0000-0000-000000000000';

/** Counts the rows that prevent a partition from being dropped. */
export interface PartitionContents {
  /** Deliveries that are pending, in flight or retrying, and events that a listener has missed. */
  readonly undelivered: number;
  readonly deadLetters: number;
  /** Kept or archived deliveries that retention has not removed yet. */
  readonly kept: number;
  /** Events within the retention period. */
  readonly young: number;
}

type MadeDay =
  | { readonly outcome: 'made'; readonly name: string; readonly moved: number }
  | { readonly outcome: 'present' }
  /** The default partition has too many events of that day to move without blocking emits. */
  | { readonly outcome: 'crowded'; readonly atLeast: number };

type DroppedPartition =
  | { readonly outcome: 'dropped' | 'absent' }
  | { readonly outcome: 'kept'; readonly contents: PartitionContents }
  /** A transaction older than the lock timeout is using the partition. */
  | { readonly outcome: 'in use'; readonly by: string };

/**
 * Each change is a short transaction, which does nothing while another process maintains the partitions. If a lock is not
 * granted in time, it throws (`isLockTimeout`) and has changed nothing.
 */
export class PostgresPartitionStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly lock: MaintenanceLock,
  ) {}

  layout(): Promise<LogLayout> {
    return readLogLayout(this.client, this.names);
  }

  pruneWebhookAttempts(olderThanMs: number, signal?: AbortSignal): Promise<void> {
    return pruneWebhookAttempts(this.client, this.names, olderThanMs, signal);
  }

  /** Creates the partition of a day, and moves the events of that day out of the default partition. */
  makeDay(startMs: number, lockTimeoutMs: number): Promise<LockAttempt<MadeDay>> {
    return this.lock.take(lockTimeoutMs, async (client): Promise<MadeDay> => {
      // Read the layout again, because another process may have created the partition meanwhile.
      const { partitions } = await readLogLayout(client, this.names);
      if (partitions.some((partition) => coversDay(partition, startMs))) return { outcome: 'present' };
      const [fromId, toId] = [lowestIdAt(startMs), lowestIdAt(startMs + DAY_MS)];
      const misplaced = partitions.find(({ kind }) => kind === 'default');
      const from = misplaced && this.names.table(misplaced.name);
      const present = from === undefined ? 0 : await this.countIn(client, from, fromId, toId);
      if (present > MOST_MOVED) return { outcome: 'crowded', atLeast: present };

      const name = this.names.partition(dayName(startMs));
      const partition = this.names.table(name);
      await inOrder(client, [createPartitionSql(this.names, partition), ...keepPrivateSql([partition])]);
      const { rows: takeOver } = await client.query(sql.TAKE_OVER_OWNER_SQL, [this.names.event, partition]);
      for (const { statement } of takeOver) await client.query(String(statement), []);
      const moved = from === undefined ? 0 : await this.move(client, from, partition, fromId, toId);
      await client.query(attachPartitionSql(this.names, partition, fromId, toId), []);
      return { outcome: 'made', name, moved };
    });
  }

  /** Drops a partition if a check under its lock finds nothing that must be kept. */
  async drop(
    partition: LogPartition,
    deliveredForMs: number,
    lockTimeoutMs: number,
  ): Promise<LockAttempt<DroppedPartition>> {
    const table = this.names.table(partition.name);
    const values = [...idsOf(partition), deliveredForMs];
    // Check without a lock first, which finds most partitions that must be kept.
    const contents = await this.contentsOf(table, partition, values);
    if (contents === undefined) return { isOurs: true, result: { outcome: 'absent' } };
    if (holdsAnything(contents)) return { isOurs: true, result: { outcome: 'kept', contents } };
    const marked = await this.lock.take(lockTimeoutMs, async (client) => {
      if (await this.has(client, partition)) await markOvertaken(client, this.names, deliveredForMs, table);
    });
    if (!marked.isOurs) return marked;
    const attempt = await this.lock.take(lockTimeoutMs, async (client) => {
      const by = await findLongLockHolder(client, [this.names.event, table], lockTimeoutMs);
      if (by !== undefined) return { outcome: 'in use', by } as const;
      if (!(await this.has(client, partition))) return { outcome: 'absent' } as const;
      await client.query(lockPartitionSql(this.names, table), []);
      const { rows } = await client.query(sql.mustPartitionStaySql(this.names, table), values);
      if (rows[0]?.must_stay !== false) return undefined;
      await client.query(dropPartitionSql(table), []);
      return { outcome: 'dropped' } as const;
    });
    if (!attempt.isOurs) return attempt;
    if (attempt.result !== undefined) return { isOurs: true, result: attempt.result };
    // Count after the lock is released, so that emits do not wait for the count.
    const found = await this.contentsOf(table, partition, values);
    return { isOurs: true, result: found === undefined ? { outcome: 'absent' } : { outcome: 'kept', contents: found } };
  }

  private async has(client: SqlClient, { name }: LogPartition): Promise<boolean> {
    return (await readLogLayout(client, this.names)).partitions.some((partition) => partition.name === name);
  }

  private async countIn(client: SqlClient, table: string, fromId: string, toId: string): Promise<number> {
    const { rows } = await client.query(sql.countInDefaultSql(this.names, table), [fromId, toId, MOST_MOVED + 1]);
    return Number(rows[0]?.present);
  }

  /** Locks the default partition first, because an event inserted after the move would make the attach fail. */
  private async move(client: SqlClient, from: string, to: string, fromId: string, toId: string): Promise<number> {
    await client.query(lockDefaultSql(from), []);
    const { rows } = await client.query(sql.moveFromDefaultSql(this.names, from, to), [fromId, toId]);
    return Number(rows[0]?.moved);
  }

  /** Undefined if another process has dropped the partition. */
  private async contentsOf(
    table: string,
    partition: LogPartition,
    values: readonly unknown[],
  ): Promise<PartitionContents | undefined> {
    const counted = await unlessDropped(this.client, this.names, async (partitions) =>
      partitions.includes(partition.name)
        ? this.client.query(sql.countPartitionContentsSql(this.names, table), values)
        : undefined,
    );
    if (counted === undefined) return undefined;
    const [row] = counted.rows;
    return {
      undelivered: Number(row?.undelivered),
      deadLetters: Number(row?.dead_letters),
      kept: Number(row?.kept),
      young: Number(row?.young),
    };
  }
}

function holdsAnything(contents: PartitionContents): boolean {
  return Object.values(contents).some((count) => count > 0);
}

/** @throws TypeError for a partition without an upper bound, which never expires. */
function idsOf({ name, from, to }: LogPartition): [from: string, to: string] {
  if (to === undefined) throw new TypeError(`partition ${name} has no upper bound`);
  return [from === undefined ? LOWEST_ID : lowestIdAt(from.getTime()), lowestIdAt(to.getTime())];
}

const CHECK_VIOLATION = '23514';

/** `promised`: the constraint was added. `in use`: a long transaction holds a lock on the log; try again later. */
type BoundOutcome = 'promised' | 'partitioned already' | 'in use';

type SwapOutcome = 'partitioned' | 'partitioned already' | 'not prepared' | 'in use';

/** The steps that partition the event log while emits continue. Each can be repeated. */
export class PostgresLogConversion {
  private readonly legacy: string;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    private readonly lock: MaintenanceLock,
  ) {
    this.legacy = names.table(names.partition('legacy'));
  }

  /** Reads the whole log and locks nothing. @throws ConfigurationError that lists every obstacle. */
  async requirePossible(): Promise<void> {
    const { rows: obstacles } = await this.client.query(LOG_OBSTACLES_SQL, [this.names.event]);
    const { rows: others } = await this.client.query(findOtherIdSql(this.names), []);
    const problems = [
      ...obstacles.map(({ obstacle, advice }) => `${obstacle}: ${advice}`),
      ...others.map(
        ({ id }) =>
          `event ${id} has an id that is not a version 7 UUID and has no usable timestamp: write events with emit(), and wait until retention has removed those with other ids`,
      ),
    ];
    if (problems.length === 0) return;
    // If another process has partitioned the log meanwhile, its partitions were reported as obstacles.
    if ((await readLogLayout(this.client, this.names)).isPartitioned) return;
    throw new ConfigurationError(
      `the event log ${this.names.event} cannot be partitioned: ${problems.join('; ')}. Nothing was changed.`,
    );
  }

  /** Adds an unvalidated check that all ids are before `untilMs`. If it is still there at that time, emits fail. */
  addBound(untilMs: number, lockTimeoutMs: number): Promise<LockAttempt<BoundOutcome>> {
    return this.lock.take(lockTimeoutMs, async (client): Promise<BoundOutcome> => {
      if (await this.isInUse(client, lockTimeoutMs)) return 'in use';
      if ((await readLogLayout(client, this.names)).isPartitioned) return 'partitioned already';
      await client.query(addBoundSql(this.names, lowestIdAt(untilMs)), []);
      return 'promised';
    });
  }

  /** Validates the constraint while emits continue. @throws ConfigurationError if an id violates it. */
  async validateBound(lockTimeoutMs: number): Promise<LockAttempt<void>> {
    try {
      return await this.lock.take(lockTimeoutMs, async (client) => {
        // The constraint is gone if another process has replaced the log; `swap` reports that.
        const { rows } = await client.query(READ_BOUND_SQL, [this.names.event, '']);
        if (rows.length > 0) await client.query(validateBoundSql(this.names), []);
      });
    } catch (error) {
      if (sqlStateOf(error) !== CHECK_VIOLATION) throw error;
      throw new ConfigurationError(
        `the event log ${this.names.event} contains ids with future timestamps: the clock of an emitting process was days ahead. Remove these events once they are delivered, and try again. Nothing was changed.`,
        error,
      );
    }
  }

  /** Replaces the log with a partitioned table, whose first partition is the old log. */
  swap(untilMs: number, lockTimeoutMs: number): Promise<LockAttempt<SwapOutcome>> {
    const { names, legacy } = this;
    return this.lock.take(lockTimeoutMs, async (client): Promise<SwapOutcome> => {
      if (await this.isInUse(client, lockTimeoutMs)) return 'in use';
      await client.query(lockLogSql(names), []);
      if ((await readLogLayout(client, names)).isPartitioned) return 'partitioned already';
      const untilId = lowestIdAt(untilMs);
      const { rows: bounds } = await client.query(READ_BOUND_SQL, [names.event, untilId]);
      if (bounds[0]?.is_proven !== true || bounds[0].is_of_bound !== true) return 'not prepared';

      await client.query(EMPTY_SEARCH_PATH_SQL, []);
      const { rows: carriedOver } = await client.query(CARRY_OVER_SQL, [names.event, legacy]);
      await inOrder(client, replaceLogSql(names, legacy, names.index('event', 'legacy')));
      const { rows } = await client.query(isEmptySql(names, legacy), []);
      const isEmpty = rows[0]?.is_empty === true;
      const rest = names.table(names.partition('default'));
      await inOrder(client, [createDefaultSql(names, rest), ...keepPrivateSql([names.event])]);
      if (!isEmpty) await inOrder(client, attachLegacySql(names, legacy, untilId));
      await inOrder(client, statementsOf(carriedOver));
      const { rows: takeOver } = await client.query(sql.TAKE_OVER_OWNER_SQL, [names.event, rest]);
      await inOrder(client, statementsOf(takeOver));
      if (isEmpty) await client.query(dropPartitionSql(legacy), []);
      return 'partitioned';
    });
  }

  /** Drops the constraint. @returns whether it existed. */
  dropBound(lockTimeoutMs: number): Promise<LockAttempt<boolean>> {
    return this.lock.take(lockTimeoutMs, async (client) => {
      if ((await readLogLayout(client, this.names)).isPartitioned) return false;
      const { rows } = await client.query(READ_BOUND_SQL, [this.names.event, '']);
      if (rows.length === 0) return false;
      await client.query(dropBoundSql(this.names.event), []);
      return true;
    });
  }

  private async isInUse(client: SqlClient, lockTimeoutMs: number): Promise<boolean> {
    return (await findLongLockHolder(client, [this.names.event], lockTimeoutMs)) !== undefined;
  }
}

/** A new table gets the server's default privileges, and does not inherit that a column is not sampled. */
function keepPrivateSql(tables: readonly string[]): string[] {
  return [revokeSql(tables), stopSamplingSql(tables)];
}

function statementsOf(rows: readonly SqlRow[]): string[] {
  return rows.map(({ statement }) => String(statement));
}

async function inOrder(client: SqlClient, statements: readonly string[]): Promise<void> {
  for (const statement of statements) await client.query(statement, []);
}
