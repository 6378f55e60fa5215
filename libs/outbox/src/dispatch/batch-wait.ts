import type { ResolvedDestination } from '../config/index.js';
import type { Claim } from '../store/queue/index.js';
import { Alarm } from './alarm.js';

/** The `waitMs` of a batch listener. A wake-up starts the wait, during which nothing is claimed. A backlog does not wait. */
export class BatchWait {
  private readonly alarm: Alarm;
  /** Whether the last claim that found anything was full. */
  private wasFull = false;

  constructor(
    private readonly destination: ResolvedDestination,
    onEnd: () => void,
  ) {
    this.alarm = new Alarm(onEnd);
  }

  get isRunning(): boolean {
    return this.alarm.isSet;
  }

  /** @param run.isBusy whether it is still working on what it has claimed, or is about to claim again. */
  begin(run: { readonly isBusy: boolean }): void {
    const waitMs = this.destination.listenerBatch?.waitMs ?? 0;
    if (waitMs > 0 && !(this.wasFull && run.isBusy)) this.alarm.within(waitMs);
  }

  /** A full claim ends the wait. Returns whether this one did. */
  noteClaim({ deliveries, lastUs }: Claim): boolean {
    this.wasFull = lastUs !== undefined || deliveries.length >= this.destination.batchSize;
    const ends = this.wasFull && this.isRunning;
    if (ends) this.clear();
    return ends;
  }

  clear(): void {
    this.alarm.clear();
  }
}
