import { OutboxError } from '../../core/support/errors/outbox-error.js';

/**
 * `MemoryTransport.waitForCount()`: fewer events than expected were accepted in time.
 *
 * What to do: check that the transaction committed, a dispatcher is running and `respond` returns `delivered`, or
 * increase the timeout.
 */
export class MemoryWaitTimedOutError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_MEMORY_WAIT_TIMED_OUT' });
  }
}
