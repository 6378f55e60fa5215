import { ConfigurationError } from '../../errors/index.js';
import type { TransactionTicket } from '../../transaction/index.js';
import type { DispatcherPool } from '../db/dispatcher-pool.js';
import type { StorableEvent } from '../event-log/event-store.js';
import { PostgresEventStore } from '../event-log/postgres-event-store.js';
import type { OutboxNames } from '../table-names.js';
import { readAccess } from './read-access.js';
import { pruneDedupeKeysSql, readNextDueSql, takeDueEventsSql } from './scheduled.sql.js';

const BATCH_EVENTS = 200;
const BATCH_BYTES = 4 * 1_048_576;
const BATCH_KEYS = 1000;

/** The dispatcher's access to scheduled events and dedupe keys. Any number of processes may use it concurrently. */
export class PostgresScheduledStore {
  private readonly log: PostgresEventStore;
  private isGranted = false;

  constructor(
    private readonly pool: Pick<DispatcherPool, 'query' | 'transaction'>,
    private readonly names: OutboxNames,
  ) {
    this.log = new PostgresEventStore(names, { preparesStatements: false });
  }

  /**
   * @returns `dueInMs` is infinite if nothing is scheduled.
   * @throws ConfigurationError if the tables are in use and this role has no grant on them.
   */
  async next(): Promise<{ dueInMs: number; hasExpiredKeys: boolean }> {
    const hasAccess = this.isGranted || (await this.hasAccess());
    this.isGranted = false; // stays so if the query fails, because the grant may have been revoked
    const [row] = hasAccess ? (await this.pool.query(readNextDueSql(this.names), [])).rows : [];
    this.isGranted = hasAccess;
    return {
      dueInMs: Number(row?.due_in_ms ?? Number.POSITIVE_INFINITY),
      hasExpiredKeys: row?.has_expired_keys === true,
    };
  }

  /** Moves one batch of due events to the log in one transaction, by the path of any other emit. */
  promote(): Promise<{ promoted: number; queuedFor: ReadonlySet<string> }> {
    return this.pool.transaction(async (client) => {
      const { rows } = await client.query(takeDueEventsSql(this.names), [BATCH_EVENTS, BATCH_BYTES]);
      // The statement names its columns after the fields.
      const events = rows.map((row) => ({ ...row, orderingKey: row.orderingKey ?? undefined }) as StorableEvent);
      const ticket: TransactionTicket = {
        query(build) {
          const { text, values } = build(null);
          return client.query(text, values);
        },
      };
      const { areQueued } = await this.log.insert(ticket, events);
      return {
        promoted: events.length,
        queuedFor: new Set(areQueued ? events.flatMap((event) => event.destinations) : []),
      };
    });
  }

  /** Deletes one batch of expired dedupe keys, or extends those of scheduled events, and returns their number. */
  async pruneKeys(): Promise<number> {
    return Number((await this.pool.query(pruneDedupeKeysSql(this.names), [BATCH_KEYS])).rows[0]?.pruned);
  }

  private async hasAccess(): Promise<boolean> {
    const { isGranted, isUsed } = await readAccess(this.pool, this.names);
    if (isGranted || !isUsed) return isGranted;
    throw new ConfigurationError(
      `The dispatcher's database role cannot use ${this.names.scheduled} and ${this.names.dedupe}. Grant it select, insert, update and delete on both.`,
    );
  }
}
