import { monotonicMs, untilAborted } from '../../support/timing.js';
import type { ClaimedDelivery } from '../queue/delivery-store.js';

/** A turn ends after this long, so that a call that hangs does not hold up the other destinations. */
const LONGEST_TURN_MS = 60_000;
/** Within this time a destination keeps its turn, so that its fast calls do not each wait for a slow one of another. */
const KEPT_FOR_MS = 5000;
/** The time that it gets to claim its next suspect. */
const NEXT_CLAIM_MS = 500;

interface Turn {
  readonly destination: string;
  readonly isExclusive: boolean;
  readonly ended: Promise<void>;
  readonly resolve: () => void;
  /** Undefined while the turn is kept. */
  delivery: ClaimedDelivery | undefined;
  /** Monotonic time. */
  startedAt?: number;
  timer?: NodeJS.Timeout;
}

/**
 * Orders the calls of deliveries whose lease has expired, across the destinations of one dispatcher, so that the next crash
 * is blamed on its cause. An exclusive turn overlaps with no other turn, and the rest run together.
 *
 * Waiting: the end of the earlier turns that it may not overlap leads to Running.
 * Running: lasts until the outcome is stored. That ends the turn, or leads to Kept if it is exclusive and has been short.
 * Kept:    the destination's next exclusive call leads back to Running. Without one, the turn ends.
 */
export class CrashTurns {
  private readonly turns = new Set<Turn>();

  /** Resolves when it is the delivery's turn, or when `signal` aborts. */
  async enter(wanted: Pick<Turn, 'destination' | 'delivery' | 'isExclusive'>, signal: AbortSignal): Promise<void> {
    const { destination, delivery, isExclusive } = wanted;
    const earlier = [...this.turns].filter((other) => isExclusive || other.isExclusive);
    const kept = earlier.find((other) => other.delivery === undefined && other.destination === destination);
    if (kept !== undefined && isExclusive) {
      kept.delivery = delivery;
      this.endIn(LONGEST_TURN_MS, kept);
      return;
    }
    let resolve = (): void => undefined;
    const ended = new Promise<void>((onEnd) => {
      resolve = onEnd;
    });
    const turn: Turn = { ...wanted, ended, resolve };
    this.turns.add(turn);
    await untilAborted(Promise.all(earlier.map((other) => other.ended)), signal, () => undefined);
    turn.startedAt = monotonicMs();
    this.endIn(LONGEST_TURN_MS, turn);
  }

  /** Called when the outcomes of these deliveries are stored. Most have no turn. */
  leave(deliveries: readonly ClaimedDelivery[]): void {
    for (const turn of this.turns) {
      if (turn.delivery === undefined || !deliveries.includes(turn.delivery)) continue;
      turn.delivery = undefined;
      if (turn.isExclusive && monotonicMs() - (turn.startedAt ?? 0) < KEPT_FOR_MS) this.endIn(NEXT_CLAIM_MS, turn);
      else this.end(turn);
    }
  }

  private endIn(ms: number, turn: Turn): void {
    clearTimeout(turn.timer);
    turn.timer = setTimeout(() => this.end(turn), ms).unref();
  }

  private end(turn: Turn): void {
    clearTimeout(turn.timer);
    this.turns.delete(turn);
    turn.resolve();
  }
}
