import type { CancelTarget, EventStore, StorableEvent, StoreOptions } from '../../core/emit/store/event-store.js';
import { originDigest } from '../../core/event/origin.js';
import { MARKS_HEADER, splitMarks } from '../../core/event/sensitive.js';
import type { CheckedErasure, ErasedEvents, EventErasure } from '../../core/manual-changes/erasure.js';
import { wallClockMs } from '../../core/support/timing.js';
import { withCaused } from '../../operations/erasure/postgres-event-erasure.js';
import type { EmittedEvent } from '../test-store.js';
import type { MemoryTransactions } from './memory-transactions.js';

interface ScheduledEntry {
  readonly cancelKey: string | undefined;
  readonly dueAtMs: number;
}

interface DedupeEntry {
  readonly ids: readonly string[];
  readonly expiresAtMs: number;
}

export class MemoryEventStore implements EventStore, EventErasure {
  events: EmittedEvent[] = [];
  /** By event id. */
  private readonly scheduled = new Map<string, ScheduledEntry>();
  /** The aggregate and cause of each event, by id. Unlike `events`, it includes the events of open transactions. */
  private readonly origins = new Map<
    string,
    { readonly aggregate: string; readonly cause: string; readonly marks?: string }
  >();
  /** The last sequence of each aggregate, which outlives an erasure. */
  private readonly sequences = new Map<string, bigint>();
  private readonly dedupeKeys = new Map<string, DedupeEntry>();

  constructor(private readonly transactions: MemoryTransactions) {}

  async insert(
    _client: unknown,
    events: readonly StorableEvent[],
    { dedupe, schedule }: StoreOptions = {},
  ): ReturnType<EventStore['insert']> {
    const nowMs = wallClockMs();
    const digest = dedupe?.digest.toString('hex') ?? '';
    const first = this.dedupeKeys.get(digest);
    if (first !== undefined && this.isInUse(first, nowMs)) return { areQueued: false, firstIds: first.ids };
    const deliverAt = schedule && (schedule.deliverAt ?? new Date(nowMs + (schedule.delayMs ?? 0)));
    const entry = deliverAt && { cancelKey: schedule?.cancelKey, dueAtMs: deliverAt.getTime() };
    for (const event of events) {
      this.transactions.onCommit(() => this.append(event, deliverAt));
      const { 'causation-id': cause, [MARKS_HEADER]: marks } = JSON.parse(event.headers);
      this.transactions.write(this.origins, event.id, { aggregate: aggregateOf(event), cause, marks });
      if (entry !== undefined) this.transactions.write(this.scheduled, event.id, entry);
    }
    if (dedupe !== undefined) {
      const ids = events.map(({ id }) => id);
      this.transactions.write(this.dedupeKeys, digest, { ids, expiresAtMs: nowMs + dedupe.windowMs });
    }
    return { areQueued: false };
  }

  async cancel(_client: unknown, target: CancelTarget): Promise<boolean> {
    const canceled = [...this.scheduled]
      .filter(([id, { cancelKey }]) =>
        target.id === undefined ? cancelKey === target.key : id === target.id.toLowerCase(),
      )
      .map(([id]) => id);
    this.releaseDedupeKeys(canceled);
    this.remove(canceled);
    return canceled.length > 0;
  }

  async erase(_manager: unknown, request: CheckedErasure): Promise<ErasedEvents> {
    const origins = [...this.origins];
    const own = origins.filter(([, { aggregate }]) => aggregate === aggregateOf(request)).map(([id]) => id);
    const traced = origins.filter(([, { marks }]) => marks?.includes(originDigest(request))).map(([id]) => id);
    const { ids, counts } = await withCaused(
      request,
      own,
      async (causes) => origins.filter(([, { cause }]) => causes.includes(cause)).map(([id]) => id),
      request.includeCaused ? traced : [],
    );
    const scheduled = ids.filter((id) => this.scheduled.has(id));
    if (!request.dryRun) {
      this.releaseDedupeKeys(scheduled);
      this.remove(ids);
    }
    return {
      events: ids.length - scheduled.length,
      scheduled: scheduled.length,
      undelivered: 0,
      inFlight: 0,
      ...counts,
    };
  }

  clear(): void {
    this.events = [];
    this.scheduled.clear();
    this.origins.clear();
    this.sequences.clear();
    this.dedupeKeys.clear();
  }

  private remove(ids: readonly string[]): void {
    this.transactions.onCommit(() => {
      this.events = this.events.filter(({ id }) => !ids.includes(id));
    });
    for (const id of ids) {
      this.transactions.write(this.scheduled, id, undefined);
      this.transactions.write(this.origins, id, undefined);
    }
  }

  /** Without a dispatcher, an event counts as delivered at its due time. */
  private isInUse({ ids, expiresAtMs }: DedupeEntry, nowMs: number): boolean {
    return expiresAtMs > nowMs || ids.some((id) => this.isDueAfter(id, nowMs));
  }

  /**
   * Frees a dedupe key if all of its events are canceled. If only some are, and its window ends before they are due,
   * the key stays in use only until the remaining events are due.
   */
  private releaseDedupeKeys(canceled: readonly string[]): void {
    for (const [digest, { ids, expiresAtMs }] of this.dedupeKeys) {
      const own = ids.filter((id) => canceled.includes(id));
      if (own.length === ids.length) {
        this.transactions.write(this.dedupeKeys, digest, undefined);
      } else if (own.some((id) => this.isDueAfter(id, expiresAtMs))) {
        this.transactions.write(this.dedupeKeys, digest, { ids, expiresAtMs: 0 });
      }
    }
  }

  private isDueAfter(id: string, timeMs: number): boolean {
    return (this.scheduled.get(id)?.dueAtMs ?? 0) > timeMs;
  }

  private append(
    { orderingKey, orderedFor: _orderedFor, isPrivate: _isPrivate, payloadBytes: _bytes, ...event }: StorableEvent,
    deliverAt: Date | undefined,
  ): void {
    const isNumbered = orderingKey !== undefined && deliverAt === undefined;
    const sequence = isNumbered ? (this.sequences.get(aggregateOf(event)) ?? 0n) + 1n : undefined;
    if (sequence !== undefined) this.sequences.set(aggregateOf(event), sequence);
    this.events.push({
      ...event,
      payload: JSON.parse(event.payload),
      headers: splitMarks(JSON.parse(event.headers)).headers,
      sequence,
      ...(deliverAt && { deliverAt }),
      createdAt: new Date(wallClockMs()),
    });
  }
}

function aggregateOf({ aggregateType, aggregateId }: Pick<StorableEvent, 'aggregateType' | 'aggregateId'>): string {
  return JSON.stringify([aggregateType, aggregateId]);
}
