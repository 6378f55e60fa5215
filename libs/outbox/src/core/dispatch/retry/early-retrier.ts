import { DEFAULT_ATTEMPT_TIMES_MS, hasDefaultSchedule, isListener } from '../../config/resolve-destination.js';
import type { DispatchParts } from '../dispatch-parts.js';
import type { EarlyRetries } from '../store/delivery-store.js';
import { destinationReceiver } from '../store/receiver-store.js';

const RETRIES_PER_PASS = 1000;
/** This many delays of the default schedule are at most 15 minutes long. */
const SHORT_DELAYS = 6;

type Progress = Pick<EarlyRetries, 'afterId' | 'attemptTimesMs' | 'dueAtMs'> & {
  readonly occasion: 'recovery' | 'startup';
};

/**
 * Brings retries of the default schedule forward when the cause of their failure may be gone, by one pass before each claim.
 * An event gets at most one attempt ahead of the schedule. If the process stops, the rest wait for their backoff.
 *
 * Recovery: a receiver has accepted an event after an outage. Its retries become due quickly, for all processes.
 *           After a shorter run of failures, only those with a short delay do.
 * Startup:  this process may have the fix for a listener. Processes with the old code may still run, and would waste the
 *           attempt, so a pass makes only as many retries due as the claim after it takes.
 */
export class EarlyRetrier {
  private isStarting = false;
  /** By the key of the receiver. */
  private readonly unfinished = new Map<string, Progress>();

  constructor(private readonly parts: DispatchParts) {}

  get hasWork(): boolean {
    return this.isStarting || this.unfinished.size > 0;
  }

  noteStartup(): void {
    this.isStarting = !this.parts.destination.externalEndpoints;
  }

  /** @param atMs the time of the recovery, by the database's clock. */
  noteRecovery(receiver: string, atMs: number | undefined): void {
    // The first success after a startup looks like a recovery, but only this process may have recovered.
    if (!hasDefaultSchedule(this.parts.destination) || this.unfinished.get(receiver)?.occasion === 'startup') return;
    const attemptTimesMs = DEFAULT_ATTEMPT_TIMES_MS;
    this.unfinished.set(receiver, { occasion: 'recovery', afterId: '0', attemptTimesMs, dueAtMs: atMs });
  }

  /** Like `noteRecovery`, after a run of failures that may have been the fault of its events. */
  noteShortRecovery(receiver: string, atMs: number | undefined): void {
    const { destination } = this.parts;
    if (!hasDefaultSchedule(destination) || this.unfinished.has(receiver)) return;
    const attemptTimesMs = earlyAttemptTimes(destination.maxAttempts);
    this.unfinished.set(receiver, { occasion: 'recovery', afterId: '0', attemptTimesMs, dueAtMs: atMs });
  }

  /** Makes the next retries due, and returns whether more follow. The next pass repeats a statement that fails. */
  async makePass(claimSize: number): Promise<boolean> {
    const { store, destination, log } = this.parts;
    if (this.isStarting) await this.examineAtStartup();
    let hasMore = claimSize === 0;
    for (const [receiver, progress] of [...this.unfinished]) {
      const limit = progress.occasion === 'startup' ? claimSize : RETRIES_PER_PASS;
      if (limit === 0) continue;
      const request = { ...progress, destination: destination.name, receiver, limit };
      const lastId = await log.withAvailability('claim', () => store.retryEarly(request)).catch(() => progress.afterId);
      // A concurrent pass or another recovery may have replaced the entry meanwhile.
      if (lastId === progress.afterId || this.unfinished.get(receiver) !== progress) continue;
      if (lastId === undefined) this.unfinished.delete(receiver);
      else this.unfinished.set(receiver, { ...progress, afterId: lastId });
      hasMore ||= lastId !== undefined;
    }
    return hasMore;
  }

  private async examineAtStartup(): Promise<void> {
    const { store, destination, log } = this.parts;
    const attemptTimesMs = this.attemptTimesAtStartup();
    this.isStarting = false;
    const waiting = await log
      .withAvailability('claim', () => store.countWaitingRetries(destination.name, attemptTimesMs))
      .catch(() => undefined);
    if (waiting === undefined) {
      this.isStarting = true;
      return;
    }
    if (waiting.left > 0) log.retriesWait(waiting);
    if (waiting.examined === 0 || attemptTimesMs.length === 0) return;
    const { key } = destinationReceiver(destination.name);
    this.unfinished.set(key, { occasion: 'startup', afterId: '0', attemptTimesMs });
  }

  /** The times of the attempts after which a startup brings the next one forward. */
  private attemptTimesAtStartup(): readonly number[] {
    const { destination } = this.parts;
    if (!isListener(destination) || !hasDefaultSchedule(destination)) return [];
    if (destination.maxAttempts > DEFAULT_ATTEMPT_TIMES_MS.length) return DEFAULT_ATTEMPT_TIMES_MS;
    return earlyAttemptTimes(destination.maxAttempts);
  }
}

/** Without evidence of a fix, a schedule keeps its long delays and its last one. */
function earlyAttemptTimes(maxAttempts: number): readonly number[] {
  return DEFAULT_ATTEMPT_TIMES_MS.slice(0, Math.min(SHORT_DELAYS, Math.max(0, maxAttempts - 2)));
}
