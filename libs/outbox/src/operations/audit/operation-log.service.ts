import type { SqlClient } from '../../core/database/sql.js';
import { isInaccessible } from '../../core/database/sql-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { wholeNumber } from '../../core/support/options.js';
import { queryRows } from '../query-rows.js';
import { listOperationsSql, nameEventsSql } from './audit.sql.js';

export const LONGEST_LIST = 10_000;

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
    | 'inbox-discard'
    | 'inbox-release';
  readonly reason: string;
  /** The filter or destination of the request. */
  readonly details: Readonly<Record<string, unknown>>;
  /** How many deliveries, or destinations, it changed. */
  readonly affected: number;
  /** The first five deliveries that it changed, if they were recorded. The type and the aggregate need the logged event. */
  readonly deliveries?: readonly {
    readonly eventId: string;
    readonly destination: string;
    readonly type?: string;
    readonly aggregateType?: string;
    readonly aggregateId?: string;
  }[];
}

/**
 * Selects a page of an audit log.
 *
 * @inline
 */
export interface OperationRange {
  /** 1 to 10,000, default 100. */
  readonly limit?: number;
  /** The last id of the previous page. */
  readonly after?: number | undefined;
}

export function checkRange({ limit, after }: OperationRange): { readonly limit: number; readonly after: number } {
  return {
    limit: wholeNumber('limit', limit, 100, 1, LONGEST_LIST),
    after: wholeNumber('after', after, Number.MAX_SAFE_INTEGER, 0, Number.MAX_SAFE_INTEGER),
  };
}

/** Reads the audit log of operator actions. */
export class OperationLogService {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** Returns entries, newest first. */
  async list(options: OperationRange = {}): Promise<readonly Operation[]> {
    const { limit, after } = checkRange(options);
    const entries = await queryRows<Required<Operation>>(this.client, listOperationsSql(this.names), [limit, after]);
    const ids = entries.flatMap(({ deliveries }) => deliveries.map(({ eventId }) => eventId));
    const events = await queryRows<{ eventId: string }>(this.client, nameEventsSql(this.names), [ids]).catch(
      (error) => {
        if (isInaccessible(error)) return [];
        throw error;
      },
    );
    const byId = new Map(events.map((event) => [event.eventId, event]));
    return entries.map(({ deliveries, ...entry }) =>
      deliveries.length === 0
        ? entry
        : { ...entry, deliveries: deliveries.map((delivery) => ({ ...delivery, ...byId.get(delivery.eventId) })) },
    );
  }
}
