import { setMaxListeners } from 'node:events';
import type { OnModuleDestroy } from '@nestjs/common';
import { waitFor } from '../../runtime/index.js';
import type { GuardedHandler } from '../discovery/guarded-handler.js';
import type { ConsumerHealth } from './consumer-health.js';

/** Returned by an attempt that left its message unsettled in order to be repeated. */
export const TRY_AGAIN = Symbol('try again');

/**
 * Retries a message inside this process. Brokers count every redelivery and drop or dead-letter a message at a limit,
 * so a message that is not at fault stays unacknowledged here instead. After a crash the broker delivers it again.
 */
export class MessageHold implements OnModuleDestroy {
  private readonly stopping = new AbortController();

  constructor(private readonly health: ConsumerHealth) {
    setMaxListeners(0, this.stopping.signal);
  }

  onModuleDestroy(): void {
    this.stopping.abort();
  }

  /** Repeats the attempt until it returns something other than TRY_AGAIN. */
  async repeat(handler: GuardedHandler, attempt: () => Promise<unknown>): Promise<unknown> {
    for (;;) {
      const answer = await this.health.timed(handler.where, attempt);
      if (answer !== TRY_AGAIN) return answer;
    }
  }

  /** Resolves with true after the delay, or with false as soon as the application or the server closes. */
  async wait(delayMs: number, closing?: AbortSignal): Promise<boolean> {
    const signal = closing === undefined ? this.stopping.signal : AbortSignal.any([this.stopping.signal, closing]);
    await waitFor(delayMs, signal);
    return !signal.aborted;
  }
}
