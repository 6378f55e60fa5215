import { monotonicMs, untilAborted } from '../../support/timing.js';
import type { ClaimedDelivery } from '../store/delivery-store.js';

/** A reservation ends after this long, so that a call that hangs does not hold up the other destinations. */
const LONGEST_RESERVATION_MS = 60_000;
/** Within this time a destination keeps its reservation, so its fast calls do not each wait for a slow one of another. */
const KEPT_FOR_MS = 5000;
/** The time that it gets to claim its next suspect. */
const NEXT_CLAIM_MS = 500;

interface Reservation {
  readonly destination: string;
  readonly isExclusive: boolean;
  readonly ended: Promise<void>;
  readonly resolve: () => void;
  /** Undefined while the reservation is kept. */
  delivery: ClaimedDelivery | undefined;
  /** Monotonic time. */
  startedAt?: number;
  timer?: NodeJS.Timeout;
}

/**
 * Orders the calls of deliveries whose lease has expired, across the destinations of one dispatcher, so that the next crash
 * is blamed on its cause. Each call has a reservation. An exclusive one overlaps with no other, and the rest run together.
 *
 * Waiting: the end of the earlier reservations that it may not overlap leads to Running.
 * Running: lasts until the outcome is stored. That ends the reservation, or leads to Kept if it is exclusive and was short.
 * Kept:    the destination's next exclusive call leads back to Running. Without one, the reservation ends.
 */
export class CrashSuspectScheduler {
  private readonly reservations = new Set<Reservation>();

  /** Resolves when the delivery may run, or when `signal` aborts. */
  async enter(
    wanted: Pick<Reservation, 'destination' | 'delivery' | 'isExclusive'>,
    signal: AbortSignal,
  ): Promise<void> {
    const { destination, delivery, isExclusive } = wanted;
    const earlier = [...this.reservations].filter((other) => isExclusive || other.isExclusive);
    const kept = earlier.find((other) => other.delivery === undefined && other.destination === destination);
    if (kept !== undefined && isExclusive) {
      kept.delivery = delivery;
      this.endIn(LONGEST_RESERVATION_MS, kept);
      return;
    }
    let resolve = (): void => undefined;
    const ended = new Promise<void>((onEnd) => {
      resolve = onEnd;
    });
    const reservation: Reservation = { ...wanted, ended, resolve };
    this.reservations.add(reservation);
    await untilAborted(Promise.all(earlier.map((other) => other.ended)), signal, () => undefined);
    reservation.startedAt = monotonicMs();
    this.endIn(LONGEST_RESERVATION_MS, reservation);
  }

  /** Called when the outcomes of these deliveries are stored. Most have no reservation. */
  leave(deliveries: readonly ClaimedDelivery[]): void {
    for (const reservation of this.reservations) {
      if (reservation.delivery === undefined || !deliveries.includes(reservation.delivery)) continue;
      reservation.delivery = undefined;
      if (reservation.isExclusive && monotonicMs() - (reservation.startedAt ?? 0) < KEPT_FOR_MS)
        this.endIn(NEXT_CLAIM_MS, reservation);
      else this.end(reservation);
    }
  }

  private endIn(ms: number, reservation: Reservation): void {
    clearTimeout(reservation.timer);
    reservation.timer = setTimeout(() => this.end(reservation), ms).unref();
  }

  private end(reservation: Reservation): void {
    clearTimeout(reservation.timer);
    this.reservations.delete(reservation);
    reservation.resolve();
  }
}
