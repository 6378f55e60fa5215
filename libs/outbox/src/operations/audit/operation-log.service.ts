import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { wholeNumber } from '../../core/support/options.js';
import { queryRows } from '../query-rows.js';
import { listOperationsSql } from './audit.sql.js';

/** An entry of the audit log. */
export interface Operation {
  readonly id: number;
  readonly at: Date;
  readonly by: string;
  /**
   * What was done.
   *
   * The WAL relay also records `relay-wal`, `relay-wal-only`, `relay-poll`, `relay-slot-replaced`, `relay-events-lost`
   * and `relay-event-passed-over`. Operators also record `backfill`, `dismiss-missed` and `retire`. The type omits all of these so that
   * existing exhaustive switches still compile. Assign the action to a `string` to compare it with one of them.
   */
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

/** Reads the audit log of operator actions. */
export class OperationLogService {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** Returns the matching entries, newest first. @param options.limit 1 to 10,000, default 100. */
  async list(options: { readonly limit?: number } = {}): Promise<readonly Operation[]> {
    const limit = wholeNumber('limit', options.limit, 100, 1, 10_000);
    return queryRows(this.client, listOperationsSql(this.names), [limit]);
  }
}

/** The newest entries of the outbox's and the inbox's audit logs, which may be in different databases. */
export function mergeOperations(logs: readonly (readonly Operation[])[], limit: number): readonly Operation[] {
  return logs
    .flat()
    .sort((one, other) => other.at.getTime() - one.at.getTime())
    .slice(0, limit);
}
