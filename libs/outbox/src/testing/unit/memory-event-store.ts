import { wallClockMs } from '../../runtime/index.js';
import type { CancelTarget, EventStore, StorableEvent, StoreOptions } from '../../store/event-log/index.js';
import type { EmittedEvent } from '../../store/testing/index.js';
import type { MemoryTransactions } from './memory-transactions.js';

/** The event log of a unit test. */
export class MemoryEventStore implements EventStore {
  events: EmittedEvent[] = [];
  /** The cancel key of each scheduled event, by id. */
  private readonly scheduled = new Map<string, { readonly key: string | undefined }>();
  private readonly dedupeKeys = new Map<string, { readonly ids: readonly string[]; readonly expiresAtMs: number }>();

  constructor(private readonly transactions: MemoryTransactions) {}

  async insert(
    _ticket: unknown,
    events: readonly StorableEvent[],
    { dedupe, schedule }: StoreOptions = {},
  ): ReturnType<EventStore['insert']> {
    const nowMs = wallClockMs();
    const digest = dedupe?.digest.toString('hex') ?? '';
    const first = this.dedupeKeys.get(digest);
    if (first !== undefined && first.expiresAtMs > nowMs) return { areQueued: false, firstIds: first.ids };
    const deliverAt = schedule && (schedule.deliverAt ?? new Date(nowMs + (schedule.delayMs ?? 0)));
    for (const event of events) {
      this.transactions.onCommit(() => this.append(event, deliverAt));
      if (schedule !== undefined) this.transactions.write(this.scheduled, event.id, { key: schedule.cancelKey });
    }
    if (dedupe !== undefined) {
      const ids = events.map(({ id }) => id);
      this.transactions.write(this.dedupeKeys, digest, { ids, expiresAtMs: nowMs + dedupe.windowMs });
    }
    return { areQueued: false };
  }

  async cancel(_ticket: unknown, target: CancelTarget): Promise<boolean> {
    const canceled = [...this.scheduled]
      .filter(([id, { key }]) => (target.id === undefined ? key === target.key : id === target.id.toLowerCase()))
      .map(([id]) => id);
    this.transactions.onCommit(() => {
      this.events = this.events.filter(({ id }) => !canceled.includes(id));
    });
    for (const id of canceled) this.transactions.write(this.scheduled, id, undefined);
    for (const [digest, { ids }] of this.dedupeKeys) {
      if (ids.every((id) => canceled.includes(id))) this.transactions.write(this.dedupeKeys, digest, undefined);
    }
    return canceled.length > 0;
  }

  clear(): void {
    this.events = [];
    this.scheduled.clear();
    this.dedupeKeys.clear();
  }

  private append({ orderingKey, payloadBytes: _bytes, ...event }: StorableEvent, deliverAt: Date | undefined): void {
    const isNumbered = orderingKey !== undefined && deliverAt === undefined;
    const isPredecessor = ({ aggregateType, aggregateId, sequence }: EmittedEvent): boolean =>
      sequence !== undefined && aggregateType === event.aggregateType && aggregateId === event.aggregateId;
    this.events.push({
      ...event,
      payload: JSON.parse(event.payload),
      headers: JSON.parse(event.headers),
      sequence: isNumbered ? (this.events.findLast(isPredecessor)?.sequence ?? 0n) + 1n : undefined,
      ...(deliverAt && { deliverAt }),
      createdAt: new Date(wallClockMs()),
    });
  }
}
