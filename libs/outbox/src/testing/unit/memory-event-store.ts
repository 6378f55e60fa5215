import { wallClockMs } from '../../runtime/index.js';
import type { EventStore, StorableEvent } from '../../store/event-log/index.js';
import type { EmittedEvent } from '../../store/testing/index.js';
import type { MemoryTransactions } from './memory-transactions.js';

/** The event log of a unit test. */
export class MemoryEventStore implements EventStore {
  readonly events: EmittedEvent[] = [];

  constructor(private readonly transactions: MemoryTransactions) {}

  async insert(_ticket: unknown, events: readonly StorableEvent[]): ReturnType<EventStore['insert']> {
    for (const event of events) this.transactions.onCommit(() => this.append(event));
    return { areQueued: false };
  }

  private append({ orderingKey, payloadBytes: _bytes, ...event }: StorableEvent): void {
    const isPredecessor = ({ aggregateType, aggregateId, sequence }: EmittedEvent): boolean =>
      sequence !== undefined && aggregateType === event.aggregateType && aggregateId === event.aggregateId;
    this.events.push({
      ...event,
      payload: JSON.parse(event.payload),
      headers: JSON.parse(event.headers),
      sequence: orderingKey === undefined ? undefined : (this.events.findLast(isPredecessor)?.sequence ?? 0n) + 1n,
      createdAt: new Date(wallClockMs()),
    });
  }
}
