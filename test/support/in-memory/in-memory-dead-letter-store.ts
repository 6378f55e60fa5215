import { REAPED_ERROR } from '../../../libs/outbox/src/core/dispatch/store/claim-deliveries.sql.js';
import type { ChangedDeliveries } from '../../../libs/outbox/src/core/manual-changes/manual-change.js';
import type {
  DeadLetter,
  DeadLetterFilter,
  DeadLetterStore,
} from '../../../libs/outbox/src/operations/dead-letters/dead-letter.service.js';
import type { InMemoryDelivery, InMemoryQueue } from './in-memory-queue.js';

export class InMemoryDeadLetterStore implements DeadLetterStore {
  constructor(private readonly queue: InMemoryQueue) {}

  async list(filter: DeadLetterFilter, limit: number, after = '0'): Promise<readonly DeadLetter[]> {
    const later = this.selected(filter).filter(({ id }) => BigInt(id) > BigInt(after));
    return later.slice(0, limit).map(toDeadLetter);
  }

  async redrive(filter: DeadLetterFilter): Promise<ChangedDeliveries> {
    const letters = this.selected(filter);
    const availableAt = this.queue.clock();
    const redrives = letters.length > 0 ? this.queue.nextOperation() : 0;
    for (const letter of letters) {
      this.queue.checked.delete(letter.id);
      const token = letter.lastError === REAPED_ERROR ? letter.token : 0;
      Object.assign(letter, { status: 'pending', attempts: 0, redrives, availableAt, token, lastError: undefined });
      Object.assign(letter, { redrivenAt: availableAt, failedAt: undefined, awaitsReceiver: false });
    }
    return changedIn(letters);
  }

  async discard(filter: DeadLetterFilter): Promise<ChangedDeliveries> {
    const letters = this.selected(filter);
    if (letters.length > 0) this.queue.nextOperation();
    for (const letter of letters) {
      this.queue.deliveries.delete(letter.id);
      this.queue.archive.push(letter);
    }
    return changedIn(letters);
  }

  private selected({ destination, ids }: DeadLetterFilter): InMemoryDelivery[] {
    return [...this.queue.deliveries.values()].filter(
      (one) =>
        one.status === 'dead' &&
        (destination === undefined || one.destination === destination) &&
        (ids === undefined || ids.includes(one.id)),
    );
  }
}

function changedIn(letters: readonly InMemoryDelivery[]): ChangedDeliveries {
  return { count: letters.length, destinations: [...new Set(letters.map(({ destination }) => destination))].sort() };
}

function toDeadLetter(delivery: InMemoryDelivery): DeadLetter {
  const { envelope } = delivery;
  return {
    id: delivery.id,
    eventId: envelope.id,
    destination: delivery.destination,
    type: envelope.type,
    aggregateType: envelope.aggregateType,
    aggregateId: envelope.aggregateId,
    attempts: delivery.attempts,
    error: delivery.lastError,
    createdAt: new Date(delivery.createdAt),
    blocksKey: delivery.holdsKey,
  };
}
