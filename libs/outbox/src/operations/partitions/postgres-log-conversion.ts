import type { SqlClient, SqlRow, Turn, Turns } from '../../core/database/sql-client.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { CARRY_OVER_SQL, findOtherIdSql, isEmptySql, LOG_OBSTACLES_SQL, READ_BOUND_SQL } from './convert-log.sql.js';
import { findLongLockHolder, lowestIdAt, readLogLayout } from './log-layout.js';
import {
  addBoundSql,
  attachLegacySql,
  createDefaultSql,
  dropBoundSql,
  dropPartitionSql,
  EMPTY_SEARCH_PATH_SQL,
  lockLogSql,
  replaceLogSql,
  validateBoundSql,
} from './partition-ddl.js';
import { TAKE_OVER_OWNER_SQL } from './partitions.sql.js';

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
    private readonly turns: Turns,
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

  /** Adds an unvalidated check constraint: all ids are before `untilMs`. Emits fail from then on unless it is removed. */
  addBound(untilMs: number, lockTimeoutMs: number): Promise<Turn<BoundOutcome>> {
    return this.turns.take(lockTimeoutMs, async (client): Promise<BoundOutcome> => {
      if (await this.isInUse(client, lockTimeoutMs)) return 'in use';
      if ((await readLogLayout(client, this.names)).isPartitioned) return 'partitioned already';
      await client.query(addBoundSql(this.names, lowestIdAt(untilMs)), []);
      return 'promised';
    });
  }

  /** Validates the constraint while emits continue. @throws ConfigurationError if an id violates it. */
  async validateBound(lockTimeoutMs: number): Promise<Turn<void>> {
    try {
      return await this.turns.take(lockTimeoutMs, async (client) => {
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
  swap(untilMs: number, lockTimeoutMs: number): Promise<Turn<SwapOutcome>> {
    const { names, legacy } = this;
    return this.turns.take(lockTimeoutMs, async (client): Promise<SwapOutcome> => {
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
      if (!isEmpty) await inOrder(client, attachLegacySql(names, legacy, untilId));
      const rest = names.table(names.partition('default'));
      await client.query(createDefaultSql(names, rest), []);
      await inOrder(client, statementsOf(carriedOver));
      const { rows: takeOver } = await client.query(TAKE_OVER_OWNER_SQL, [names.event, rest]);
      await inOrder(client, statementsOf(takeOver));
      if (isEmpty) await client.query(dropPartitionSql(legacy), []);
      return 'partitioned';
    });
  }

  /** Drops the constraint. @returns whether it existed. */
  dropBound(lockTimeoutMs: number): Promise<Turn<boolean>> {
    return this.turns.take(lockTimeoutMs, async (client) => {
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

function statementsOf(rows: readonly SqlRow[]): string[] {
  return rows.map(({ statement }) => String(statement));
}

async function inOrder(client: SqlClient, statements: readonly string[]): Promise<void> {
  for (const statement of statements) await client.query(statement, []);
}
