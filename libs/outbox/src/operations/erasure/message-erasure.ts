import type { EntityManager } from 'typeorm';
import { toRawMessage } from '../../brokers/shared/parking/parked-rows.js';
import { rowsOf, type SqlRow, withQuestionMarks } from '../../core/database/sql.js';
import type { InboxNames } from '../../core/database/table-names.js';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import type { EventQueue } from '../../core/event/handlers.js';
import { aggregateDigest } from '../../core/inbox/store/inbox-store.js';
import type { CheckedErasure, ErasedMessages, EraseFromInbox } from '../../core/manual-changes/erasure.js';
import { operationValues } from '../../core/manual-changes/manual-change.js';
import type { RawMessage } from '../../formats/message.js';
import { peekMessage } from '../../formats/read-message.js';
import { inboxTables, requireUsingPolicy, requireVisibleRows } from '../recovery/table-recovery.js';
import * as queries from './erase-messages.sql.js';

/** Erases an aggregate from the tables of an inbox, and from the outboxes in which its background routes store events. */
export function inboxErasure(
  messages: MessageErasure,
  queues: () => readonly Pick<EventQueue, 'erase'>[],
): EraseFromInbox {
  return async (manager, request) => {
    let [stored, unattributed] = [0, 0];
    for (const queue of queues()) {
      const received = await queue.erase(request);
      stored += received.events;
      unattributed += received.unattributed ?? 0;
    }
    const erased = await messages.erase(manager, request, peekMessage);
    return { ...erased, stored, unattributed: unattributed + erased.unattributed };
  };
}

type ReadMessage = (message: RawMessage) => ReceivedEvent | undefined;
type Query = (sql: (names: InboxNames) => string, ...values: unknown[]) => Promise<SqlRow[]>;

/** Removes the parked messages, errors and kept results of one aggregate, in the transaction of a manager. */
export class MessageErasure {
  constructor(
    private readonly names: InboxNames,
    private readonly database: 'postgres' | 'sqlite',
  ) {}

  /** @param read finds the aggregate of a parked message that has no digest. */
  async erase(manager: EntityManager, request: CheckedErasure, read: ReadMessage): Promise<ErasedMessages> {
    if (this.database === 'postgres') await this.requireAccess(manager, request);
    const query = this.queryIn(manager);
    const digest = aggregateDigest(request);
    const { own, unknown } = await readUnattributed(query, request, read);
    const [counts] = await query(queries.countErasableSql, digest, digest);
    const unattributed = unknown + Number(counts?.unattributed);
    const results = Number(counts?.results);
    if (request.dryRun) return { parked: own.length + Number(counts?.parked), results, unattributed };

    for (const id of own) await query(queries.attributeMessageSql, digest, id);
    // Erase the stored results first. That takes longest, and the next statements find any message parked meanwhile.
    const records = await query(queries.eraseResultsSql, digest);
    const failing = await query(queries.eraseFailuresSql, digest);
    // A statement misses a follower that it has had to wait for.
    let parked = 0;
    for (let count = -1; count !== 0; parked += count) count = (await query(queries.eraseParkedSql, digest)).length;

    const ids = new Set([...failing, ...records].map((row) => row.message_id ?? row.event_id));
    for (const entry of await query(queries.listMessageOperationsSql)) {
      const { messageIds = [] }: { messageIds?: string[] } = JSON.parse(String(entry.details));
      if (messageIds.some((id) => ids.has(id))) await query(queries.eraseOperationSql, entry.id);
    }

    const erased = { parked, results, unattributed };
    const entry = operationValues(request, { aggregateType: request.aggregateType, ...erased });
    await query(queries.recordInboxErasureSql, ...entry, erased.parked + erased.results);
    return erased;
  }

  private async requireAccess(manager: EntityManager, { dryRun }: CheckedErasure): Promise<void> {
    const { processed, failed } = this.names;
    await requireVisibleRows(manager, inboxTables(this.names));
    await requireUsingPolicy(manager, 'select', [processed, failed]);
    if (dryRun) return;
    await requireUsingPolicy(manager, 'update', [processed, failed]);
    await requireUsingPolicy(manager, 'delete', [failed]);
  }

  private queryIn(manager: EntityManager): Query {
    return async (sql, ...values) => {
      if (this.database === 'sqlite') return manager.query(withQuestionMarks(sql(this.names)), values);
      return rowsOf(await manager.query(sql(this.names), values));
    };
  }
}

/**
 * Reads parked messages that have no digest. `own` has the ids for this aggregate; `unknown` counts the messages that
 * name no aggregate.
 */
async function readUnattributed(
  query: Query,
  request: CheckedErasure,
  read: ReadMessage,
): Promise<{ own: unknown[]; unknown: number }> {
  const own: unknown[] = [];
  let unknown = 0;
  for (let after: unknown = 0; after !== undefined;) {
    const rows = await query(queries.listUnattributedSql, after);
    for (const row of rows) {
      const digest = aggregateDigest(read(toRawMessage(row)));
      if (digest === undefined) unknown += 1;
      else if (digest === aggregateDigest(request)) own.push(row.id);
    }
    after = rows.at(-1)?.id;
  }
  return { own, unknown };
}
