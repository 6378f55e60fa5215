import { type EventQueue, newEventId, type QueuedEvent, type ReceivedEvent } from '../../event/index.js';

/** Keeps the events of background routes until a test delivers them. */
export class MemoryEventQueue implements EventQueue {
  /** Oldest first. */
  readonly waiting: { readonly consumer: string; readonly event: ReceivedEvent }[] = [];
  private readonly digests = new Set<string>();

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
    this.waiting.push({ consumer: destination, event });
    return true;
  }
}
