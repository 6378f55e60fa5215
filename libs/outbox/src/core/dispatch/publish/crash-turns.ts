import { untilAborted } from '../../support/timing.js';
import type { ClaimedDelivery } from '../queue/delivery-store.js';

/** A turn ends after this long, so that a call that hangs does not hold up the other destinations. */
const LONGEST_TURN_MS = 60_000;

interface Turn {
  readonly ended: Promise<void>;
  readonly end: () => void;
  limit?: NodeJS.Timeout;
}

/**
 * Orders the calls of deliveries whose lease has expired, across the destinations of one dispatcher, so that the next crash
 * is blamed on its cause. An isolated delivery runs apart from all the others of them. Those that are not isolated run
 * together. A turn lasts until the outcome is stored.
 */
export class CrashTurns {
  /** Oldest first. */
  private readonly turns = new Map<ClaimedDelivery, Turn>();

  /** Resolves when it is the delivery's turn, or when `signal` aborts. */
  async enter(delivery: ClaimedDelivery, signal: AbortSignal): Promise<void> {
    const earlier = [...this.turns].filter(([other]) => delivery.isIsolated || other.isIsolated);
    let end = (): void => undefined;
    const ended = new Promise<void>((resolve) => {
      end = resolve;
    });
    const turn: Turn = { ended, end };
    this.turns.set(delivery, turn);
    await untilAborted(Promise.all(earlier.map(([, other]) => other.ended)), signal, () => undefined);
    turn.limit = setTimeout(() => this.leave(delivery), LONGEST_TURN_MS).unref();
  }

  /** Does nothing for a delivery that has no turn. */
  leave(delivery: ClaimedDelivery): void {
    const turn = this.turns.get(delivery);
    if (turn === undefined) return;
    this.turns.delete(delivery);
    clearTimeout(turn.limit);
    turn.end();
  }
}
