import type { SqlClient } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { listOperationsSql } from './operations.sql.js';

/** An entry of the audit log. */
export interface Operation {
  readonly id: number;
  readonly at: Date;
  readonly by: string;
  readonly action:
    | 'redrive'
    | 'discard'
    | 'discard-pending'
    | 'release'
    | 'replay'
    | 'pause'
    | 'resume'
    | 'retry'
    | 'cancel'
    | 'erase'
    | 'inbox-erase'
    | 'inbox-redrive'
    | 'inbox-discard';
  readonly reason: string;
  /** The filter or destination of the request. */
  readonly details: Readonly<Record<string, unknown>>;
  /** How many deliveries, or destinations, it changed. */
  readonly affected: number;
}

/** The record of changes by hand; each is written together with its change. */
export interface OperationStore {
  /** Newest first. */
  list(limit: number): Promise<readonly Operation[]>;
}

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
}
