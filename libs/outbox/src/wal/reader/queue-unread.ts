import type { SqlClient, SqlRow } from '../../core/database/sql-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { orderingKey } from '../../core/event/ordering-key.js';
import { monotonicMs } from '../../core/support/timing.js';
import type { RelayChange } from '../control/relay-change.js';
import { CLOSE_UNREAD_SQL, NEXT_UNREAD_SQL, openUnreadSql } from '../control/relay-ddl.js';
import {
  findRestoredEventSql,
  markRestoredEventsSql,
  moveHorizonSql,
  queueUnreadEventsSql,
  READ_SNAPSHOT_SQL,
} from './queue-unread-events.sql.js';

export type QueuedBySwitch = Pick<Extract<RelayChange, { kind: 'changed' }>, 'queued' | 'destinations'>;

export const NOTHING_QUEUED: QueuedBySwitch = { queued: 0, destinations: [] };

/**
 * Queues every event that may be unread and is not queued, in batches to bound memory. Call it in a transaction, either
 * while emits are blocked or with a snapshot that limits the events.
 */
export async function queueUnread(client: SqlClient, names: OutboxNames, snapshot?: string): Promise<QueuedBySwitch> {
  await client.query(openUnreadSql(names), [snapshot ?? null]);
  let sum = NOTHING_QUEUED;
  for (;;) {
    const { rows } = await client.query(NEXT_UNREAD_SQL, []);
    if (rows.length === 0) break;
    const { rows: queued } = await client.query(queueUnreadEventsSql(names), [JSON.stringify(rows.map(toPlace))]);
    sum = addQueued(sum, {
      queued: queued.reduce((count, row) => count + Number(row.count), 0),
      destinations: queued.map(({ destination }) => String(destination)),
    });
  }
  await client.query(CLOSE_UNREAD_SQL, []);
  return sum;
}

/** Queues the unread events committed so far and marks them as read, while emits continue. No reader may be active. */
export async function queueUnreadSoFar(client: SqlClient, names: OutboxNames): Promise<QueuedBySwitch> {
  const { rows } = await client.query(READ_SNAPSHOT_SQL, []);
  const snapshot = String(rows[0]?.snapshot);
  const queued = await queueUnread(client, names, snapshot);
  await client.query(moveHorizonSql(names), [snapshot, rows[0]?.at]);
  return queued;
}

export function addQueued(one: QueuedBySwitch, other: QueuedBySwitch): QueuedBySwitch {
  return {
    queued: one.queued + other.queued,
    destinations: [...new Set([...one.destinations, ...other.destinations])],
  };
}

function toPlace({ id, aggregatetype, aggregateid, is_ordered }: SqlRow, place: number): object {
  const key = is_ordered === true ? orderingKey(String(aggregatetype), String(aggregateid)) : undefined;
  return { place, id, ordering_key: key };
}

const BATCH_SIZE = 2000;
const BEFORE_EVERY_ID = '00000000-0000-0000-0000-000000000000';

/**
 * An event that was restored from another server carries a transaction id of that server. It would count as unread when
 * this server reaches the same id, so the id is removed.
 */
export class RestoredEvents {
  /** Where an unfinished pass continues. */
  private afterId: string | undefined;

  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
  ) {}

  /** Starts no batch after `withinMs`; the next call continues. */
  async markRead(withinMs = Number.POSITIVE_INFINITY): Promise<{ readonly marked: number; readonly isDone: boolean }> {
    const stopAt = monotonicMs() + withinMs;
    if (this.afterId === undefined) {
      const { rows } = await this.client.query(findRestoredEventSql(this.names), []);
      if (rows.length > 0) this.afterId = BEFORE_EVERY_ID;
    }
    let marked = 0;
    while (this.afterId !== undefined && monotonicMs() < stopAt) {
      const { rows } = await this.client.query(markRestoredEventsSql(this.names), [this.afterId, BATCH_SIZE]);
      const [row] = rows;
      marked += Number(row?.marked);
      this.afterId = row?.last_id == null ? undefined : String(row.last_id);
    }
    return { marked, isDone: this.afterId === undefined };
  }
}
