import { Logger } from '@nestjs/common';
import type { InboxServices } from '../../../core/inbox/guarded-handler.js';
import { runDetached } from '../../../core/support/background.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { waitFor } from '../../../core/support/timing.js';
import type { FailedMessageStore } from './failed-message-store.js';
import type { FailedMessageKey } from './parked-rows.js';

const RETRY_MS = 1000;
const CHECK_MS = 2000;

/**
 * Looks after messages that failed when their sender had already been told to forget them. Each stays in memory until it is
 * parked, and degrades health until an operator has redriven or discarded it, in any process.
 */
export class AcknowledgedMessages {
  /** One message is polled at a time, so that many of them cost no more than one. */
  private lastWatch: Promise<void> = Promise.resolve();

  constructor(private readonly store: FailedMessageStore) {}

  keep(key: FailedMessageKey, park: () => Promise<void>, { health, shutdown }: InboxServices): void {
    const endWarning = health.commitLost(key.consumer, key.messageId);
    runDetached(() => {
      const parked = this.untilParked(key, park, shutdown.signal);
      shutdown.unfinished.add(parked);
      this.lastWatch = Promise.all([parked, this.lastWatch])
        .then(() => this.untilRemoved(key, shutdown.signal))
        .then(endWarning);
    });
  }

  private async untilParked(key: FailedMessageKey, park: () => Promise<void>, stopping: AbortSignal): Promise<void> {
    for (;;) {
      try {
        return await park();
      } catch (error) {
        if (stopping.aborted) {
          const fields = { consumer: key.consumer, message: key.messageId, error: describeError(error) };
          new Logger('Inbox').error(logLine('message lost: it could not be parked, have it sent again', fields));
          return;
        }
      }
      await waitFor(RETRY_MS, stopping);
    }
  }

  private async untilRemoved(key: FailedMessageKey, stopping: AbortSignal): Promise<void> {
    // While the database is unavailable, the message counts as still parked.
    while (!stopping.aborted && (await this.store.attemptsOf(key).catch(() => 1)) > 0)
      await waitFor(CHECK_MS, stopping);
  }
}
