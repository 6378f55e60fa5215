import { newEventId, type ReceivedEvent } from '../../core/event/envelope.js';
import type { EventQueue, QueuedEvent } from '../../core/event/event-queue.js';
import { fromStoredEvent } from '../../core/inbox/stored-event.js';
import { InboxConflictError, InboxRefusedError } from '../../core/support/errors.js';
import type { MemoryTransactions } from './memory-transactions.js';

interface Delivery {
  readonly consumer: string;
  readonly event: ReceivedEvent;
  /** The number of the next attempt. */
  readonly attempt: number;
}

/** Keeps the events of background routes until a test delivers them. */
export class MemoryEventQueue implements EventQueue {
  /** Oldest first. */
  private waiting: Delivery[] = [];
  private readonly digests = new Set<string>();

  constructor(private readonly transactions: MemoryTransactions) {}

  delivers(): boolean {
    return true;
  }

  async add({ destination, type, aggregateType, aggregateId, payload, dedupe }: QueuedEvent): Promise<boolean> {
    const digest = dedupe.digest.toString('hex');
    if (this.digests.has(digest)) return false;
    this.digests.add(digest);
    const stored = { id: newEventId(), source: '/nestjs-transactional-outbox', type, aggregateType, aggregateId };
    const event = {
      ...stored,
      payload: JSON.parse(payload),
      headers: {},
      version: 1,
      sequence: undefined,
      createdAt: undefined,
    };
    this.waiting.push({ consumer: destination, event, attempt: 1 });
    return true;
  }

  async erase({
    aggregateType,
    aggregateId,
    dryRun,
  }: Parameters<EventQueue['erase']>[0]): ReturnType<EventQueue['erase']> {
    const erased = this.waiting.filter(({ event }) => {
      const received = fromStoredEvent(event);
      return received.aggregateType === aggregateType && received.aggregateId === aggregateId;
    });
    this.transactions.onCommit(() => {
      if (!dryRun) this.waiting = this.waiting.filter((delivery) => !erased.includes(delivery));
    });
    return { events: erased.length };
  }

  /** Delivers the waiting events in turn, and returns their number. An event that fails stays first, unless no retry can help. */
  async drain(deliver: (delivery: Delivery) => Promise<unknown>): Promise<number> {
    let count = 0;
    for (let next = this.waiting.shift(); next !== undefined; next = this.waiting.shift()) {
      try {
        await deliver(next);
      } catch (error) {
        const isDead = error instanceof InboxRefusedError || error instanceof InboxConflictError;
        if (!isDead) this.waiting.unshift({ ...next, attempt: next.attempt + 1 });
        throw error;
      }
      count += 1;
    }
    return count;
  }
}
