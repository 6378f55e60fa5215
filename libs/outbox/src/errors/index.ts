export { describeError, MAX_ERROR_CHARACTERS, storableText } from './describe-error.js';
export {
  EventNotStoredError,
  InvalidEventError,
  LimitExceededError,
  UnroutedEventError,
  UnserializablePayloadError,
} from './event-errors.js';
export { InboxConflictError, InboxRefusedError, InboxUnavailableError, type RefusalStatus } from './inbox-errors.js';
export type { OptionNames } from './option-names.js';
export { OutboxError, type OutboxErrorDetails } from './outbox-error.js';
export { DestinationUnavailableError, NonRetryableError, RetryLaterError } from './retry-control.js';
export { ConnectionError, DeliveryError, OutOfRangeError, UnexpectedStateError } from './runtime-errors.js';
export { ConfigurationError, DatabaseUnreachableError, SchemaVersionError } from './startup-errors.js';
export {
  ForeignDataSourceError,
  NoActiveTransactionError,
  TransactionEndedError,
  TransactionNotCommittedError,
} from './transaction-errors.js';
export { UnknownOptions, warnAboutUnknownOptions } from './unknown-options.js';
export { RelayNotChangedError, UpkeepPostponedError } from './upkeep-errors.js';
