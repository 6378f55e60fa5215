import type { SqlClient } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { newEventIdAt, orderingKey } from '../../core/event/envelope.js';
import { monotonicMs, waitFor, wallClockMs } from '../../core/support/timing.js';
import type { BetweenErasuresClient } from '../erasure/postgres-event-erasure.js';
import { queryRows } from '../query-rows.js';
import { RetentionHold } from '../retention/retention-hold.js';
import * as sql from './backfill.sql.js';
import { waitForWriters } from './open-writers.js';
import { MOVE_FORWARD, moveForwardSql } from './paused-queue.sql.js';

const QUEUED_AT_ONCE = 500;
const UNORDERED_PAGE = 5000;
/** This bounds the memory. It is large because each page of ordered events reads the log. */
const ORDERED_PAGE = 50_000;
/** Passes over the ordered events. Each later one picks up the aggregates that were unsettled. */
const MOST_PASSES = 3;
const PAUSE_BETWEEN_PASSES_MS = 500;
/** An event that commits after a page was read is looked for among the ids from this long before. */
const RECENT_MS = 60_000;

export type Selection = Parameters<typeof sql.PREVIEW_BACKFILL.values>[0];

export interface BackfillStore {
  readonly names: OutboxNames;
  readonly reader: SqlClient;
  /** Runs a transaction while no erasure, retention batch or other backfill is open. */
  readonly writer: Pick<BetweenErasuresClient, 'transaction'>;
  /** See `optOutsOf`. */
  readonly optOuts: string;
}

interface RunSettings {
  readonly selection: Selection;
  /** The aggregate types of the selected ordered events. */
  readonly orderedTypes: readonly string[];
  /** Whether one of those events has no sequence. */
  readonly hasUnnumbered: boolean;
  /** The id of the audit entry. */
  readonly operation: number;
  readonly mayList: boolean;
  /** Zero for no limit. */
  readonly perSecond: number;
  readonly allowOutOfOrder: boolean;
  readonly onBatch: (queued: number) => void;
  readonly signal: AbortSignal;
}

interface OrderedEvent {
  readonly id: string;
  readonly aggregateType: string;
  readonly aggregateId: string;
  readonly sequence: string | undefined;
  /** The emit time by which it is sorted. */
  readonly at: string;
  /** The aggregate's last sequence when the page was read. */
  readonly counter: string;
  readonly state: 'ready' | 'given' | 'overtaken' | 'unread';
}

interface PlacedEvent extends OrderedEvent {
  readonly deliveryId: string | undefined;
}

/** What lets a batch find out whether the destination was given newer events after its page was read. */
interface PageMark {
  readonly recentId: string;
  readonly destinationState: unknown;
}

/**
 * Queues the selected events page by page. It holds no transaction or snapshot between statements, and keeps no position in the
 * database: each batch commits with its records, so a repetition after a crash finds exactly what is missing.
 */
export class BackfillRun {
  readonly result = { queued: 0, outOfOrder: 0, unsettled: 0 };
  private readonly batchSize: number;
  private readonly hold: RetentionHold;
  private nextBatchAtMs = 0;
  /** The ordering key of an aggregate whose remaining events must wait for the next pass, because an earlier one does. */
  private heldKey: string | undefined;

  constructor(
    private readonly store: BackfillStore,
    private readonly settings: RunSettings,
  ) {
    this.batchSize = Math.min(QUEUED_AT_ONCE, settings.perSecond || QUEUED_AT_ONCE);
    this.hold = new RetentionHold(store.reader, store.names, settings.operation);
  }

  async queueAll(): Promise<void> {
    const { orderedTypes, signal } = this.settings;
    await this.hold.add(orderedTypes);
    await this.queueUnordered();
    for (let pass = 1; !signal.aborted; pass += 1) {
      await this.passOverOrdered();
      if (this.result.unsettled === 0 || pass === MOST_PASSES) break;
      await waitFor(PAUSE_BETWEEN_PASSES_MS, signal);
    }
    if (!signal.aborted && this.result.unsettled === 0) await this.hold.release();
  }

  private async queueUnordered(): Promise<void> {
    const { reader, names } = this.store;
    const { selection, signal } = this.settings;
    for (let afterId: string | undefined; !signal.aborted;) {
      const values = sql.READ_UNORDERED.values({ ...selection, limit: UNORDERED_PAGE, afterId });
      const ids = (await reader.query(sql.readUnorderedSql(names), values)).rows.map(({ id }) => String(id));
      for await (const batch of this.paced(ids)) await this.queueBatch(batch);
      if (ids.length < UNORDERED_PAGE) return;
      afterId = ids.at(-1);
    }
  }

  private async passOverOrdered(): Promise<void> {
    const { allowOutOfOrder, signal } = this.settings;
    Object.assign(this.result, { outOfOrder: 0, unsettled: 0 });
    this.heldKey = undefined;
    for (let last: OrderedEvent | undefined; !signal.aborted;) {
      const mark = await this.markPage();
      const isPageComplete = await this.waitForEmitters();
      const page = await this.readOrdered(last);
      const wanted = page.filter(({ state }) => (allowOutOfOrder ? state !== 'given' : state === 'ready'));
      if (!allowOutOfOrder) {
        this.result.outOfOrder += page.filter(({ state }) => state === 'overtaken').length;
        this.result.unsettled += page.filter(({ state }) => state === 'unread').length;
      }
      // An event that committed after the count can have a further type.
      await this.hold.add(wanted.map(({ aggregateType }) => aggregateType));
      const placed = await this.place(wanted, { isPageComplete });
      this.result.unsettled += wanted.length - placed.length;
      for await (const batch of this.paced(placed)) await this.queueOrdered(batch, mark);
      if (page.length < ORDERED_PAGE) return;
      last = page.at(-1);
      const lastWanted = wanted.at(-1);
      if (lastWanted !== undefined && lastWanted.id !== placed.at(-1)?.id) this.heldKey = keyOf(lastWanted);
    }
  }

  /**
   * Gives the events their places in the queue. A newer event that is in front of them has then committed, so a batch finds it.
   * An open transaction does not show its aggregates. If one does not end, only aggregates that a counter guards get places.
   */
  private async place(
    events: readonly OrderedEvent[],
    { isPageComplete }: { readonly isPageComplete: boolean },
  ): Promise<PlacedEvent[]> {
    const { reader, names } = this.store;
    const count = this.settings.allowOutOfOrder ? 0 : events.length;
    const ids = (await reader.query(sql.reserveIdsSql(names), [count])).rows[0]?.ids as string[]; // a text[]
    const placed = events.map((event, index) => ({ ...event, deliveryId: ids[index] }));
    if (count === 0) return placed;
    // The WAL reader, which writes to the relay's row, may be queuing events that committed long ago.
    if (!(await waitForWriters(reader, names.relay, this.settings.signal))) return [];
    if (isPageComplete && (await this.waitForEmitters())) return placed;
    const unguarded = new Set(events.filter(({ sequence }) => sequence === undefined).map(keyOf));
    return placed.filter((event) => !unguarded.has(keyOf(event)));
  }

  /** Whether all transactions that have emitted so far are known to have ended. Waits only if an event needs that. */
  private async waitForEmitters(): Promise<boolean> {
    const { reader, names } = this.store;
    const { hasUnnumbered, allowOutOfOrder, signal } = this.settings;
    return hasUnnumbered && !allowOutOfOrder && waitForWriters(reader, names.event, signal);
  }

  private async markPage(): Promise<PageMark> {
    const { reader, names } = this.store;
    const { selection, operation } = this.settings;
    const { rows } = await reader.query(sql.readDestinationStateSql(names), [selection.destination, operation]);
    return { recentId: newEventIdAt(wallClockMs() - RECENT_MS), destinationState: rows[0]?.state };
  }

  private readOrdered(after: OrderedEvent | undefined): Promise<OrderedEvent[]> {
    const values = sql.READ_ORDERED.values({
      ...this.settings.selection,
      limit: ORDERED_PAGE,
      afterId: after?.id,
      afterType: after?.aggregateType,
      afterAggregate: after?.aggregateId,
      afterTime: after?.at,
      afterSequence: after?.sequence,
    });
    return queryRows(this.store.reader, sql.readOrderedSql(this.store.names), values);
  }

  private async queueOrdered(batch: readonly PlacedEvent[], mark: PageMark): Promise<void> {
    const events = batch.map((event) => ({ ...event, key: keyOf(event) })).filter(({ key }) => key !== this.heldKey);
    const guarded = new Map(
      events
        .toReversed()
        .map(({ key, aggregateType: type, aggregateId: id, counter, sequence, at }) => [
          key,
          { key, type, id, counter, sequence, at },
        ]),
    );
    const orderingKeys = events.map(({ key }) => key);
    const unsettled = await this.queueBatch(
      events.map(({ id }) => id),
      {
        ...mark,
        orderingKeys,
        deliveryIds: events.map(({ deliveryId }) => deliveryId),
        aggregates: JSON.stringify(this.settings.allowOutOfOrder ? [] : [...guarded.values()]),
      },
    );
    const skippedKeys = orderingKeys.filter((key) => unsettled.has(key));
    this.result.unsettled += batch.length - events.length + skippedKeys.length;
    // Events are sorted by aggregate, so only the last one can continue in the next batch.
    this.heldKey = skippedKeys.at(-1) ?? this.heldKey;
  }

  /** @returns the ordering keys of the aggregates that got nothing. */
  private async queueBatch(
    eventIds: readonly string[],
    order?: PageMark & Readonly<Record<'orderingKeys' | 'deliveryIds' | 'aggregates', unknown>>,
  ): Promise<ReadonlySet<string>> {
    const { selection, operation, allowOutOfOrder, onBatch } = this.settings;
    await this.hold.renew();
    const unordered = { orderingKeys: [], deliveryIds: [], aggregates: '[]', recentId: null, destinationState: null };
    const values = sql.QUEUE_BACKFILLED.values({
      destination: selection.destination,
      operation,
      eventIds,
      allowOutOfOrder,
      optOuts: selection.optOuts,
      ...(order ?? unordered),
    });
    const {
      rows: [row],
    } = await this.store.writer.transaction(async (client) => {
      // Otherwise a newer event could commit and be delivered between the snapshot of the batch and its commit.
      if (order !== undefined) await client.query(sql.EXCLUDE_CLAIMS_SQL, [selection.destination, order.orderingKeys]);
      const result = await client.query(sql.queueBackfilledSql(this.store.names, this.settings), values);
      const added = MOVE_FORWARD.values({ destination: selection.destination, eventIds, operation });
      if (order !== undefined) await client.query(moveForwardSql(this.store.names), added);
      return result;
    });
    this.result.queued += Number(row?.queued);
    onBatch(this.result.queued);
    return new Set(row?.unsettled as string[]); // a text[]
  }

  /** Yields batches no faster than `perSecond` allows, and ends when the run is stopped. */
  private async *paced<Item>(items: readonly Item[]): AsyncIterable<readonly Item[]> {
    const { perSecond, signal } = this.settings;
    for (let from = 0; from < items.length; from += this.batchSize) {
      const waitMs = this.nextBatchAtMs - monotonicMs();
      if (waitMs > 0) await waitFor(waitMs, signal);
      if (signal.aborted) return;
      const batch = items.slice(from, from + this.batchSize);
      yield batch;
      if (perSecond > 0) this.nextBatchAtMs = monotonicMs() + (batch.length / perSecond) * 1000;
    }
  }
}

function keyOf({ aggregateType, aggregateId }: OrderedEvent): string {
  return orderingKey(aggregateType, aggregateId);
}
