import type { FailureNote, FailureStreak } from '../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import { InMemoryBreakerStore } from './in-memory-breaker-store.js';
import type { InMemoryDestination } from './in-memory-queue.js';

/** The failures of destinations, with the results of the PostgreSQL store. It has no endpoints. */
export class InMemoryReceiverStore extends InMemoryBreakerStore {
  async noteFailure(note: FailureNote): Promise<FailureStreak | undefined> {
    const known = this.queue.destinations.get(note.destination);
    if (known === undefined) return undefined;
    const now = this.queue.clock();
    const isAwaited = (): boolean =>
      this.queue.deliveriesOf(note.destination).some((one) => one.status === 'pending' && one.awaitsReceiver);
    if (known.failingSince === undefined || ((known.failedAt ?? now) < note.queuedAtMs && !isAwaited())) {
      known.failingSince = now;
      known.failedCount = 0;
    }
    known.failedCount = note.count + (known.failedCount ?? 0);
    known.failedAt = now;
    known.isDown = note.isDown || (known.isDown === true && known.failures > 0 && !note.isProbe);
    return streakOf(known, now);
  }

  async noteDelivery(destination: string): Promise<FailureStreak | undefined> {
    const known = this.queue.destinations.get(destination);
    if (known?.failingSince === undefined) return undefined;
    const streak = streakOf(known, this.queue.clock());
    known.failingSince = undefined;
    known.failedCount = 0;
    return streak;
  }
}

function streakOf({ failingSince, failedCount = 0, failures }: InMemoryDestination, now: number): FailureStreak {
  return { failingMs: Math.max(0, now - (failingSince ?? now)), failedCount, isOpen: failures > 0 };
}
