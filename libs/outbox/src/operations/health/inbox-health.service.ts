import type { SqlClient } from '../../core/database/sql.js';
import type { InboxNames } from '../../core/database/table-names.js';
import type { ConsumerHealth } from '../../core/inbox/consumer-health.js';
import { wholeNumber } from '../../core/support/options.js';
import { DAY_MS } from '../../core/support/timing.js';
import { readInboxBacklogOnSqliteSql, readInboxBacklogSql } from './health.sql.js';

const FIVE_MINUTES_MS = 300_000;

/** The state of the consumers of this process. */
export interface InboxHealth {
  /**
   * `down` when a server is not receiving, a broker consumer's database has failed again on a retry, or a handler has
   * stalled. `degraded` when the last event of any consumer, such as an HTTP route, met a database outage, while a
   * parked message holds its aggregate, or while an event that a route acknowledged before a failed commit waits for a redrive. A RabbitMQ consumer whose prefetch is
   * full of waiting events is `degraded`, and `down` after `stalledAfterMs`.
   */
  readonly status: 'up' | 'degraded' | 'down';
  /** One line for each problem. It can quote an error. */
  readonly reasons: readonly string[];
  /** The kinds of these problems: `not receiving`, `database`, `stalled`, `blocked` or `lost commit`. Absent if the status is `up`. */
  readonly conditions?: readonly string[];
  /** Messages that were skipped since startup because no handler subscribes to their type. */
  readonly ignored: number;
}

/** Reports whether the consumers of this process are making progress. */
export class InboxHealthService {
  constructor(private readonly consumers: ConsumerHealth) {}

  /** Returns the last known state, without contacting the database or a broker. */
  check(): InboxHealth {
    const { problems, warnings, ignored } = this.consumers;
    const found = [...problems, ...warnings];
    if (found.length === 0) return { status: 'up', reasons: [], ignored };
    return {
      status: problems.length > 0 ? 'down' : 'degraded',
      reasons: [...new Set(found.map(({ reason }) => reason))],
      conditions: [...new Set(found.map(({ condition }) => condition))],
      ignored,
    };
  }
}

/** Counts of one consumer's processed, failing and parked messages. */
export interface ConsumerBacklog {
  readonly consumer: string;
  /** Events processed within the requested window. */
  readonly processed: number;
  /** Messages that failed or were deferred, and are neither processed nor parked yet. */
  readonly failing: number;
  /** Messages parked for an operator. */
  readonly parked: number;
  /** Messages that have not failed, and wait behind a parked message of their aggregate. */
  readonly waiting: number;
}

/** Reports the throughput, failures and parked messages of each consumer. */
export class InboxBacklogService {
  constructor(private readonly store: InboxBacklogStore) {}

  /**
   * Returns one entry for each consumer with recently processed events or failed messages.
   *
   * @param options.windowMs how far back processed events are counted, in ms; 1 to a day, default 5 minutes.
   */
  async read(options: { readonly windowMs?: number } = {}): Promise<readonly ConsumerBacklog[]> {
    return this.store.read(wholeNumber('windowMs', options.windowMs, FIVE_MINUTES_MS, 1, DAY_MS));
  }
}

/** Reads all counts with one statement, so that they are consistent. */
export interface InboxBacklogStore {
  read(windowMs: number): Promise<readonly ConsumerBacklog[]>;
}

export function postgresInboxBacklog(client: SqlClient, names: InboxNames): InboxBacklogStore {
  return { read: (windowMs) => readFigures(client, readInboxBacklogSql(names), windowMs) };
}

export function sqliteInboxBacklog(client: SqlClient, names: InboxNames): InboxBacklogStore {
  return {
    read: (windowMs) => readFigures(client, readInboxBacklogOnSqliteSql(names), `-${windowMs / 1000} seconds`),
  };
}

async function readFigures(client: SqlClient, sql: string, window: unknown): Promise<readonly ConsumerBacklog[]> {
  const { rows } = await client.query(sql, [window]);
  return rows.map((row) => ({
    consumer: String(row.consumer_name),
    processed: Number(row.processed),
    failing: Number(row.failing),
    parked: Number(row.parked) - Number(row.waiting),
    waiting: Number(row.waiting),
  }));
}
