import { OutboxError } from './outbox-error.js';

/**
 * Table maintenance could not acquire its locks in time.
 *
 * What to do: follow any instruction in the message, and retry under lower load. If the error persists, check for
 * long-running transactions.
 */
export class UpkeepPostponedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_UPKEEP_POSTPONED', retryable: true, cause });
  }
}

/**
 * The relay mode was not changed. The server or role does not allow logical replication, no WAL reader has started, or
 * open transactions blocked the switch.
 *
 * What to do: fix the setting, privilege or process that the message names, then switch again.
 */
export class RelayNotChangedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_RELAY_NOT_CHANGED', retryable: true, cause });
  }
}
