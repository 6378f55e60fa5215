import { DAY_MS } from '../../core/support/runtime/clock.js';
import { wholeNumber } from '../../core/support/runtime/whole-number.js';
import type { ConsumerBacklog, InboxBacklogStore } from './inbox-backlog-store.js';

const FIVE_MINUTES_MS = 300_000;

/** Reports the throughput, failures and parked messages of each consumer. */
export class InboxBacklogService {
  constructor(private readonly store: InboxBacklogStore) {}

  /**
   * Returns one entry for each consumer with recently processed events or failed messages.
   *
   * @param options.windowMs how far back processed events are counted, in ms; 1 to a day, default 5 minutes.
   */
  async read(options: { readonly windowMs?: number } = {}): Promise<readonly ConsumerBacklog[]> {
    return this.store.read(wholeNumber('windowMs', options.windowMs, FIVE_MINUTES_MS, 1, DAY_MS));
  }
}
