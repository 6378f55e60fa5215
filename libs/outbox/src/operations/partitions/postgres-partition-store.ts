import type { SqlClient, Turn, Turns } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { DAY_MS } from '../../core/support/timing.js';
import {
  coversDay,
  dayName,
  findLongLockHolder,
  type LogLayout,
  type LogPartition,
  lowestIdAt,
  readLogLayout,
} from './log-layout.js';
import {
  attachPartitionSql,
  createPartitionSql,
  dropPartitionSql,
  lockDefaultSql,
  lockPartitionSql,
} from './partition-ddl.js';
import {
  countInDefaultSql,
  countPartitionContentsSql,
  moveFromDefaultSql,
  mustPartitionStaySql,
  TAKE_OVER_OWNER_SQL,
} from './partitions.sql.js';

/** Moving this many events blocks inserts into the default partition for some tenths of a second. */
const MOST_MOVED = 10_000;
const LOWEST_ID = '00000000-0000-0000-0000-000000000000';

/** Counts the rows that prevent a partition from being dropped. */
export interface PartitionContents {
  /** Deliveries that are pending, in flight or retrying. */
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
    private readonly turns: Turns,
  ) {}

  layout(): Promise<LogLayout> {
    return readLogLayout(this.client, this.names);
  }

  /** Creates the partition of a day, and moves the events of that day out of the default partition. */
  makeDay(startMs: number, lockTimeoutMs: number): Promise<Turn<MadeDay>> {
    return this.turns.take(lockTimeoutMs, async (client): Promise<MadeDay> => {
      // Another process may have made it since.
      const { partitions } = await readLogLayout(client, this.names);
      if (partitions.some((partition) => coversDay(partition, startMs))) return { outcome: 'present' };
      const [fromId, toId] = [lowestIdAt(startMs), lowestIdAt(startMs + DAY_MS)];
      const misplaced = partitions.find(({ kind }) => kind === 'default');
      const from = misplaced && this.names.table(misplaced.name);
      const present = from === undefined ? 0 : await this.countIn(client, from, fromId, toId);
      if (present > MOST_MOVED) return { outcome: 'crowded', atLeast: present };

      const name = this.names.partition(dayName(startMs));
      const partition = this.names.table(name);
      await client.query(createPartitionSql(this.names, partition), []);
      const { rows: takeOver } = await client.query(TAKE_OVER_OWNER_SQL, [this.names.event, partition]);
      for (const { statement } of takeOver) await client.query(String(statement), []);
      const moved = from === undefined ? 0 : await this.move(client, from, partition, fromId, toId);
      await client.query(attachPartitionSql(this.names, partition, fromId, toId), []);
      return { outcome: 'made', name, moved };
    });
  }

  /** Drops a partition if a check under its lock finds nothing that must be kept. */
  async drop(partition: LogPartition, deliveredForMs: number, lockTimeoutMs: number): Promise<Turn<DroppedPartition>> {
    const table = this.names.table(partition.name);
    const values = [...idsOf(partition), deliveredForMs];
    // Check without a lock first, which finds most partitions that must be kept.
    const contents = await this.contentsOf(table, partition, values);
    if (contents === undefined) return { isOurs: true, result: { outcome: 'absent' } };
    if (holdsAnything(contents)) return { isOurs: true, result: { outcome: 'kept', contents } };
    const turn = await this.turns.take(lockTimeoutMs, async (client) => {
      const by = await findLongLockHolder(client, [this.names.event, table], lockTimeoutMs);
      if (by !== undefined) return { outcome: 'in use', by } as const;
      if (!(await this.has(client, partition))) return { outcome: 'absent' } as const;
      await client.query(lockPartitionSql(this.names, table), []);
      const { rows } = await client.query(mustPartitionStaySql(this.names, table), values);
      if (rows[0]?.must_stay !== false) return undefined;
      await client.query(dropPartitionSql(table), []);
      return { outcome: 'dropped' } as const;
    });
    if (!turn.isOurs) return turn;
    if (turn.result !== undefined) return { isOurs: true, result: turn.result };
    // Count after the lock is released, so that emits do not wait for the count.
    const found = await this.contentsOf(table, partition, values);
    return { isOurs: true, result: found === undefined ? { outcome: 'absent' } : { outcome: 'kept', contents: found } };
  }

  private async has(client: SqlClient, { name }: LogPartition): Promise<boolean> {
    return (await readLogLayout(client, this.names)).partitions.some((partition) => partition.name === name);
  }

  private async countIn(client: SqlClient, table: string, fromId: string, toId: string): Promise<number> {
    const { rows } = await client.query(countInDefaultSql(this.names, table), [fromId, toId, MOST_MOVED + 1]);
    return Number(rows[0]?.present);
  }

  /** Locks the default partition first, because an event inserted after the move would make the attach fail. */
  private async move(client: SqlClient, from: string, to: string, fromId: string, toId: string): Promise<number> {
    await client.query(lockDefaultSql(from), []);
    const { rows } = await client.query(moveFromDefaultSql(this.names, from, to), [fromId, toId]);
    return Number(rows[0]?.moved);
  }

  /** Undefined when another process has dropped it. */
  private async contentsOf(
    table: string,
    partition: LogPartition,
    values: readonly unknown[],
  ): Promise<PartitionContents | undefined> {
    if (!(await this.has(this.client, partition))) return undefined;
    const { rows } = await this.client.query(countPartitionContentsSql(this.names, table), values);
    const [row] = rows;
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
