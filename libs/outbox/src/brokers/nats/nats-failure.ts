import { JetStreamApiError } from '@nats-io/jetstream';
import { errors } from '@nats-io/transport-node';
import { describeError } from '../../core/support/errors/describe-error.js';
import { type Dead, type Retry, type Unreachable, withCause } from '../../core/transport/publish-outcome.js';

/** JetStream error codes: the message, or its headers, exceed the limit. */
const TOO_LARGE = new Set([10054, 10097]);
/** JetStream error codes: the account's resources are exhausted, or the stream is sealed. */
const NOT_WRITABLE = new Set([10002, 10109]);
/** Overloaded, or unable to store, which includes a full stream. */
const OUTAGE_STATUSES = new Set([429, 503]);

/** What an error of a publish means for its event. */
export function natsFailure(error: unknown, subject: string): Dead | Retry | Unreachable {
  return withCause(classify(error, subject), error);
}

function classify(error: unknown, subject: string): Dead | Retry | Unreachable {
  const text = describeError(error);
  if (error instanceof JetStreamApiError && TOO_LARGE.has(error.code)) {
    return { kind: 'dead', error: `the stream rejected the message: ${text}` };
  }
  if (error instanceof JetStreamApiError && (OUTAGE_STATUSES.has(error.status) || NOT_WRITABLE.has(error.code))) {
    return { kind: 'unreachable', error: `the stream is not accepting messages: ${text}` };
  }
  if (deniedOperation(error) !== undefined) return { kind: 'unreachable', error: `NATS denied permission: ${text}` };
  // Refused by the client before anything is sent: larger than the server's limit, or no subject at all.
  if (error instanceof errors.InvalidArgumentError || error instanceof errors.InvalidSubjectError) {
    return { kind: 'dead', error: `it cannot be published to "${subject}": ${text}` };
  }
  if (error instanceof errors.ClosedConnectionError || error instanceof errors.DrainingConnectionError) {
    return { kind: 'unreachable', error: `the connection to NATS is closed: ${text}` };
  }
  if (hasNoResponders(error)) {
    return {
      kind: 'retry',
      error: `no stream captures the subject "${subject}", or JetStream is disabled. Create a stream for it: ${text}`,
      mayBeOutage: true,
    };
  }
  return {
    kind: 'retry',
    error: `the stream did not acknowledge: ${text}`,
    mayBeOutage: !(error instanceof JetStreamApiError),
  };
}

/** The operation that the user has no permission for, if that is the cause of the error. */
export function deniedOperation(error: unknown): 'publish' | 'subscription' | undefined {
  if (error instanceof errors.PermissionViolationError) return error.operation;
  return error instanceof Error ? deniedOperation(error.cause) : undefined;
}

/** Nobody answers for a subject: JetStream says so, with an error of its own around it. */
function hasNoResponders(error: unknown): boolean {
  for (let current = error; current instanceof Error; current = current.cause) {
    if (current instanceof errors.NoRespondersError || current.name === 'JetStreamNotEnabled') return true;
    if (current instanceof errors.RequestError && current.isNoResponders()) return true;
  }
  return false;
}
