import type { AcceptanceNote, Evidence, FailureNote } from '../../store/destinations/index.js';
import { InMemoryBreakerStore } from './in-memory-breaker-store.js';
import type { InMemoryDestination } from './in-memory-queue.js';

const SUCCESSION_MS = 300_000;

/** The evidence about destinations, with the answers of the PostgreSQL store. It has no endpoints. */
export class InMemoryReceiverStore extends InMemoryBreakerStore {
  async noteFailure(note: FailureNote): Promise<Evidence | undefined> {
    const known = this.queue.destinations.get(note.destination);
    if (known === undefined) return undefined;
    const now = this.queue.clock();
    const { only } = note;
    const pending = this.queue.deliveriesOf(note.destination).filter(({ status }) => status === 'pending');
    const startsAnew = (gapMs: number): boolean =>
      known.failingSince === undefined ||
      ((known.failedAt ?? now) + gapMs < note.queuedAtMs && !pending.some((one) => one.awaitsReceiver));
    known.onlyFailedId = startsAnew(SUCCESSION_MS) || known.onlyFailedId === only?.id ? only?.id : undefined;
    known.failedCount = note.count + (startsAnew(SUCCESSION_MS) ? 0 : (known.failedCount ?? 0));
    known.failingSince = startsAnew(0) ? now : (known.failingSince ?? now);
    known.failedAt = now;
    known.isDown = note.isDown || (known.isDown === true && known.failures > 0 && !note.isProbe);
    if (known.acceptedAt !== undefined) known.acceptedAt = Math.min(known.acceptedAt, now);
    const hasOther = pending.some(
      ({ id, orderingKey }) => id !== only?.id && (orderingKey === undefined || orderingKey !== only?.orderingKey),
    );
    return {
      nowMs: now,
      failingSinceMs: known.failingSince,
      failedCount: known.failedCount,
      acceptedAtMs: known.acceptedAt ?? null,
      recoveredAtMs: known.recoveredAt ?? null,
      isOpen: known.failures > 0,
      isAlone: known.onlyFailedId !== undefined && !hasOther,
    };
  }

  async noteAcceptance({ destination, claimedAtMs, isProbe }: AcceptanceNote): Promise<boolean> {
    const known = this.queue.destinations.get(destination);
    if (known === undefined || !isFailing(known)) return false;
    const isOpenInDoubt = known.failures > 0 && known.isDown !== true;
    known.failingSince = undefined;
    known.failedCount = 0;
    known.onlyFailedId = undefined;
    known.acceptedAt = Math.max(known.acceptedAt ?? claimedAtMs, claimedAtMs);
    if (isProbe && isOpenInDoubt) known.recoveredAt = this.queue.clock();
    return isOpenInDoubt;
  }
}

/** Whether it has accepted nothing that was claimed after its last failure. */
export function isFailing(destination: InMemoryDestination | undefined): true | undefined {
  const { failedAt, acceptedAt = Number.NEGATIVE_INFINITY } = destination ?? {};
  return (failedAt !== undefined && failedAt >= acceptedAt) || undefined;
}
