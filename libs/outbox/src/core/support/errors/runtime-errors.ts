import { OutboxError } from './outbox-error.js';

/**
 * A connection to a broker, a proxy or PostgreSQL timed out, was closed or is unusable.
 *
 * What to do: dispatchers and servers reconnect automatically. If the error persists, check the server that the message
 * names and the network. A request that received no response may have succeeded.
 */
export class ConnectionError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_CONNECTION', retryable: true, cause });
  }
}

/**
 * An attempt to deliver or handle an event failed or was interrupted. Hooks receive it when the transport reported no
 * error object, and transports receive it as an abort reason.
 *
 * What to do: read the message for the reason. The library retries the event or stores it as a dead letter or parked
 * message; `retryable` does not affect that decision.
 */
export class DeliveryError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_DELIVERY', cause });
  }
}

/**
 * A database object, a stored row or a result of application code is not what the library requires.
 *
 * What to do: fix what the message names. Run `npx outbox doctor` if the tables or the publication were changed manually.
 */
export class UnexpectedStateError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_UNEXPECTED_STATE', cause });
  }
}

/**
 * A numeric argument is out of range. This class extends `RangeError`, not `OutboxError`.
 *
 * What to do: pass a value in the range that the message states.
 */
export class OutOfRangeError extends RangeError {
  /** Stable within a major version. */
  readonly code = 'OUTBOX_OUT_OF_RANGE';
  /** Always false. */
  readonly retryable = false;
}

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
