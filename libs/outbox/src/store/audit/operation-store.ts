import type { SqlClient, SqlRow } from '../db/sql-client.js';
import { sqlStateOf } from '../db/sql-state.js';
import type { OutboxNames } from '../table-names.js';
import { type ManualChange, operationValues } from './manual-change.js';
import { beginOperationSql, finishOperationSql, listOperationsSql } from './operations.sql.js';

/** A change by hand. */
export interface Operation {
  readonly id: number;
  readonly at: Date;
  readonly by: string;
  readonly action:
    | 'redrive'
    | 'discard'
    | 'release'
    | 'replay'
    | 'pause'
    | 'resume'
    | 'retry'
    | 'cancel'
    | 'inbox-redrive'
    | 'inbox-discard';
  readonly reason: string;
  /** What was asked for: the filter, or the destination. */
  readonly details: Readonly<Record<string, unknown>>;
  /** How many deliveries, or destinations, it changed. */
  readonly affected: number;
}

/** The record of changes by hand; each is written together with its change. */
export interface OperationStore {
  /** Newest first. */
  list(limit: number): Promise<readonly Operation[]>;
  /** For a change outside the outbox's tables. @returns the entry's id, or undefined if the table or the grant is missing. */
  begin(action: Operation['action'], change: ManualChange, details: object): Promise<number | undefined>;
  finish(id: number, affected: number): Promise<void>;
}

/** No such table, no such schema, no grant. */
const UNAVAILABLE: ReadonlySet<string | undefined> = new Set(['42P01', '3F000', '42501']);

interface OperationRow extends Omit<Operation, 'by'> {
  readonly actor: string;
}

export class PostgresOperationStore implements OperationStore {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  async list(limit: number): Promise<readonly Operation[]> {
    const { rows } = await this.client.query(listOperationsSql(this.names), [limit]);
    // The columns are those of the statement; a test prepares it against the migrated schema.
    return (rows as unknown as readonly OperationRow[]).map(({ actor, ...operation }) => ({ ...operation, by: actor }));
  }

  async begin(action: Operation['action'], change: ManualChange, details: object): Promise<number | undefined> {
    const [row] = await this.ifAvailable(beginOperationSql(this.names), [...operationValues(change, details), action]);
    return row && Number(row.id);
  }

  async finish(id: number, affected: number): Promise<void> {
    await this.ifAvailable(finishOperationSql(this.names), [id, affected]);
  }

  /** An inbox can be operated without an outbox. */
  private async ifAvailable(text: string, values: readonly unknown[]): Promise<readonly SqlRow[]> {
    try {
      return (await this.client.query(text, values)).rows;
    } catch (error) {
      if (UNAVAILABLE.has(sqlStateOf(error))) return [];
      throw error;
    }
  }
}
