import { monotonicMs } from '../runtime/index.js';
import type { Claim, ClaimOutcomes, Refund } from '../store/queue/index.js';
import { FailureStreak, type Retry, type Unreachable } from '../transports/index.js';
import type { DispatchParts } from './dispatch-parts.js';
import { attemptsSpent, type Published } from './settle-outcomes.js';

/** Attempts to give back, once the failure that spent the last of them is written. */
interface Charge extends Refund {
  isWritten: boolean;
}

/** Decides from the outcomes of publishes whether the destination is down, and operates its circuit breaker. */
export class OutageWatch {
  private readonly streak = new FailureStreak();
  /** What the first event of the streak has spent. It is refunded if a second event fails. */
  private undecided: Charge | undefined;
  private readonly owed = new Set<Charge>();
  /** The breaker was opened by a streak, which can also be a run of bad events. */
  private isInferred = false;
  /** Until then no streak opens the breaker, so that the dispatcher gets past a run of bad events at full speed. */
  private trustedUntil = 0;
  private probes = 0;

  constructor(private readonly parts: DispatchParts) {}

  /**
   * Sets `pauseMs` on each result of one call that failed because of the destination.
   *
   * @param isAlone no other event is being published, so no further evidence is on its way.
   */
  async judge(claim: Claim, results: readonly Published[], { isAlone }: { readonly isAlone: boolean }): Promise<void> {
    const { breaker, destination, random } = this.parts;
    const hasSuccess = results.some(({ outcome }) => outcome.kind === 'delivered');
    if (hasSuccess) this.succeeded();
    const excused: Published[] = [];
    let unreachable: Unreachable | undefined;
    let inferred: Retry | undefined;
    for (const result of results) {
      const { outcome, delivery } = result;
      if (outcome.kind === 'unreachable') {
        unreachable ??= outcome;
        excused.push(result);
      }
      if (outcome.kind !== 'retry' || !outcome.mayBeOutage) continue;
      const blame = this.streak.failed(delivery.id);
      const isLast = attemptsSpent(delivery) >= destination.maxAttempts;
      if (blame === 'receiver' || (blame === 'undecided' && isLast && !isAlone)) excused.push(result);
      if (blame === 'receiver' && this.undecided !== undefined) {
        this.owed.add(this.undecided);
        this.undecided = undefined;
      }
      if (blame === 'undecided' && !isLast) {
        this.undecided = {
          id: delivery.id,
          token: claim.token,
          attempts: (this.undecided?.attempts ?? 0) + 1,
          isWritten: false,
        };
      }
      const opens = blame === 'receiver' && this.streak.isOutage && monotonicMs() >= this.trustedUntil;
      if (opens || claim.isProbe) inferred = outcome;
    }
    let pauseMs = destination.pauseBaseMs * (1 - random() / 2);
    const failure = unreachable ?? inferred;
    if (failure !== undefined) {
      this.isInferred = unreachable === undefined;
      if (claim.isProbe) this.probes += 1;
      pauseMs = await breaker.trip(failure.error, {
        cause: failure.cause,
        isProbe: claim.isProbe,
        isInferred: this.isInferred,
      });
    } else if (claim.isProbe && results.every(({ outcome }) => outcome.kind === 'held')) {
      await breaker.giveProbeBack();
    } else if (claim.isProbe || (hasSuccess && this.isInferred)) {
      if (claim.isProbe) this.trust();
      this.isInferred = false;
      await breaker.close();
    }
    for (const result of excused) {
      // The breaker's pause stays short for untried events, while each failing event comes less and less often.
      const times = result.outcome.kind === 'retry' ? this.streak.timesFailed(result.delivery.id) : 1;
      result.pauseMs = Math.max(pauseMs, Math.min(destination.pauseCapMs, pauseMs * 2 ** Math.min(times - 1, 40)));
    }
    if (this.owed.size > 0) await this.refund();
  }

  /** These outcomes have been written. */
  async written(groups: readonly ClaimOutcomes[]): Promise<void> {
    for (const charge of [this.undecided ?? [], ...this.owed].flat()) {
      charge.isWritten ||= groups.some(
        ({ claim, outcomes }) =>
          claim.token === charge.token && outcomes.rescheduled.some(({ id }) => id === charge.id),
      );
    }
    await this.refund();
  }

  /** A claim that was sent at `askedAt` found the breaker closed, perhaps by a probe of another dispatcher. */
  noteClosed(askedAt: number): void {
    if (!this.parts.breaker.noteClosed(askedAt)) return;
    this.trust();
    this.isInferred = false;
    this.succeeded();
  }

  /** Where the next probe starts to look. Probes rotate: the newest untried event, a random untried one, the oldest event. */
  async probeFromUs(): Promise<number | undefined> {
    const { store, destination, random, log } = this.parts;
    const position = [1, random()][this.probes % 3];
    if (!this.isInferred || position === undefined) return undefined;
    return log.askingDatabase('claim', () => store.findUntried(destination.name, position)).catch(() => undefined);
  }

  private succeeded(): void {
    this.streak.succeeded();
    this.undecided = undefined;
  }

  private trust(): void {
    if (this.isInferred) this.trustedUntil = monotonicMs() + this.parts.destination.pauseCapMs;
    this.probes = 0;
  }

  /** Not repeated after a failure, because it is not idempotent. */
  private async refund(): Promise<void> {
    const { log, store } = this.parts;
    for (const charge of this.owed) {
      if (!charge.isWritten) continue;
      this.owed.delete(charge);
      await log.askingDatabase('breaker', () => store.refund(charge)).catch(() => undefined);
    }
  }
}
