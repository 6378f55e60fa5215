import type { ResolvedOptions } from '../config/resolved-options.js';
import { type DispatcherPool, SHORT_LOCK_TIMEOUT_MS } from '../database/dispatcher-pool.js';
import type { SqlClient, SqlRow } from '../database/sql-client.js';
import { isCanceled, isLockTimeout } from '../database/sql-state.js';
import type { OutboxNames } from '../database/table-names.js';
import type { EventRelay } from '../emit/store/event-relay.js';
import type { StorableEvent } from '../emit/store/event-store.js';
import { PostgresEventStore } from '../emit/store/postgres-event-store.js';
import { ConfigurationError } from '../support/errors.js';
import type { TransactionClient } from '../transaction/connection/transaction-client.js';
import {
  lockAggregateSql,
  postponeMarksSql,
  pruneDedupeKeysSql,
  readBusyAggregatesSql,
  readNextDueSql,
  SET_LOCK_TIMEOUT_SQL,
  takeDueEventsOfAggregateSql,
  takeDueEventsSql,
} from './scheduled.sql.js';
import { readAccess } from './scheduled-tables.js';

const BATCH_EVENTS = 200;
const BATCH_BYTES = 4 * 1_048_576;
const BATCH_KEYS = 1000;

/** How many calls of `promoteAggregate` can wait at once. Each has a connection outside the dispatcher's pool. */
export const CONCURRENT_WAITS = 2;

export interface Promotion {
  readonly promoted: number;
  /** The destinations that have new deliveries. */
  readonly queuedFor: ReadonlySet<string>;
}

/** An ordered aggregate whose due events could not be taken. */
export interface BusyAggregate {
  readonly type: string;
  readonly id: string;
  readonly orderingKey: string;
  /** Identifies the transaction that locked the aggregate last. */
  readonly holder: string;
}

/** The destinations that this dispatcher serves. Recording them keeps them from being reported as unconfigured. */
export interface Presence {
  readonly destinations: readonly string[];
  /** How long the destinations count as configured after each renewal. */
  readonly lastsMs: number;
}

/** The dispatcher's access to scheduled events and dedupe keys. Any number of processes may use it concurrently. */
export class PostgresScheduledStore {
  private readonly log: PostgresEventStore;
  private waitingPool: DispatcherPool | undefined;
  private isGranted = false;

  constructor(
    private readonly pool: Pick<DispatcherPool, 'query' | 'transaction' | 'forLockWaits'>,
    private readonly names: OutboxNames,
    relay: EventRelay,
    private readonly presence: Presence,
  ) {
    this.log = new PostgresEventStore(names, relay, { preparesStatements: false });
  }

  /**
   * @returns `dueInMs` is infinite if nothing is scheduled.
   * @throws ConfigurationError if the tables are in use and this role has no grant on them.
   */
  async next(): Promise<{ dueInMs: number; hasExpiredKeys: boolean; hasMarks: boolean }> {
    const { destinations, lastsMs } = this.presence;
    const hasAccess = this.isGranted || (await this.hasAccess());
    this.isGranted = false; // stays so if the query fails, because the grant may have been revoked
    const [row] = hasAccess ? (await this.pool.query(readNextDueSql(this.names), [destinations, lastsMs])).rows : [];
    this.isGranted = hasAccess;
    return {
      dueInMs: Number(row?.due_in_ms ?? Number.POSITIVE_INFINITY),
      hasExpiredKeys: row?.has_expired_keys === true,
      hasMarks: row?.has_marks === true,
    };
  }

  /** Records that this dispatcher still has the destinations that a starting one has marked as unconfigured. */
  async postponeMarks(): Promise<void> {
    const { destinations, lastsMs } = this.presence;
    await this.pool.query(postponeMarksSql(this.names), [destinations, lastsMs]);
  }

  /** Moves one batch of due events to the log in one transaction, and reports the aggregates that it had to skip. */
  promote(): Promise<Promotion & { readonly skipped: readonly BusyAggregate[] }> {
    return this.pool.transaction(async (client) => {
      const { rows } = await client.query(takeDueEventsSql(this.names), [BATCH_EVENTS, BATCH_BYTES]);
      const last = rows.at(-1);
      const busy = await client.query(readBusyAggregatesSql(this.names), [last?.dueAt, last?.place]);
      const skipped = busy.rows as readonly (SqlRow & BusyAggregate)[]; // the columns are named after the fields
      return { ...(await this.append(client, rows)), skipped };
    });
  }

  /**
   * Waits for the aggregate, and then moves one batch of its due events. It holds no other lock while it waits, so it
   * cannot deadlock with a writer that cancels. Moves nothing if the time runs out or `signal` aborts.
   */
  async promoteAggregate(aggregate: BusyAggregate, waitMs: number, signal: AbortSignal): Promise<Promotion> {
    const promote = async (client: SqlClient): Promise<Promotion> => {
      await client.query(SET_LOCK_TIMEOUT_SQL, [waitMs]);
      await client.query(lockAggregateSql(this.names), [aggregate.type, aggregate.id]);
      await client.query(SET_LOCK_TIMEOUT_SQL, [SHORT_LOCK_TIMEOUT_MS]);
      const values = [BATCH_EVENTS, BATCH_BYTES, aggregate.orderingKey];
      return this.append(client, (await client.query(takeDueEventsOfAggregateSql(this.names), values)).rows);
    };
    try {
      this.waitingPool ??= this.pool.forLockWaits(CONCURRENT_WAITS);
      return await this.waitingPool.transaction(promote, signal);
    } catch (error) {
      if (signal.aborted || isLockTimeout(error) || isCanceled(error)) return { promoted: 0, queuedFor: new Set() };
      throw error;
    }
  }

  /** Deletes one batch of expired dedupe keys, or extends those of scheduled events, and returns their number. */
  async pruneKeys(): Promise<number> {
    return Number((await this.pool.query(pruneDedupeKeysSql(this.names), [BATCH_KEYS])).rows[0]?.pruned);
  }

  async close(): Promise<void> {
    const { waitingPool } = this;
    this.waitingPool = undefined;
    await waitingPool?.close();
  }

  /** Stores the due events through the same code as an emit. */
  private async append(client: SqlClient, rows: readonly SqlRow[]): Promise<Promotion> {
    // The statement names its columns after the fields.
    const events = rows.map((row) => ({ ...row, orderingKey: row.orderingKey ?? undefined }) as StorableEvent);
    const transactionClient: TransactionClient = {
      query(build) {
        const { text, values } = build(null);
        return client.query(text, values);
      },
    };
    const { areQueued } = await this.log.insert(transactionClient, events);
    return {
      promoted: events.length,
      queuedFor: new Set(areQueued ? events.flatMap((event) => event.destinations) : []),
    };
  }

  private async hasAccess(): Promise<boolean> {
    const { isGranted, isUsed } = await readAccess(this.pool, this.names);
    if (isGranted || !isUsed) return isGranted;
    throw new ConfigurationError(
      `The dispatcher's database role cannot use ${this.names.scheduled} and ${this.names.dedupe}. Grant it select, insert, update and delete on both.`,
    );
  }
}

const SHORTEST_INTERVAL_MS = 60_000;
/** The next run of a cron job or call of `drain()` is unknown. This allows for a daily one. */
const WITHOUT_LOOP_MS = 36 * 3_600_000;

/** A presence is renewed when a third of it has passed, so a loop can miss a poll. */
export function presenceOf({ destinations, dispatcher }: ResolvedOptions): Presence {
  const loopMs = 3 * Math.max(SHORTEST_INTERVAL_MS, dispatcher.pollIntervalMs);
  return { destinations: [...destinations.keys()], lastsMs: dispatcher.schedule === 'loop' ? loopMs : WITHOUT_LOOP_MS };
}
