import type { BatchResultErrorEntry } from '@aws-sdk/client-sqs';
import { describeError } from '../../core/support/errors/describe-error.js';
import { type Dead, type Retry, type Unreachable, withCause } from '../../core/transport/publish-outcome.js';

/** About the queue or the account as a whole. Some servers put the name of the service before it. */
const QUEUE_REFUSES =
  /(^|\.)(QueueDoesNotExist|NonExistentQueue|AccessDenied\w*|InvalidClientTokenId|UnrecognizedClientException|SignatureDoesNotMatch|ExpiredToken\w*|InvalidAddress|InvalidSecurity|CredentialsProviderError|Kms\w+)$/;

/** The service is throttling or unavailable, or cannot use the queue's key. */
const OUTAGE = /Throttl|ServiceUnavailable|^KMS\./;

/** Errors that the size or the content of a message causes. */
const INVALID_MESSAGE = /(^|\.)(BatchRequestTooLong|InvalidMessageContents)$/;

/** Errors that can have the same causes, among others. */
const INVALID_VALUE = /(^|\.)Invalid(Attribute|Parameter)Value$/;

/** No connection was made, so nothing can have been sent on it. */
const NO_CONNECTION = new Set(['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'EHOSTUNREACH', 'ENETUNREACH']);

/** What an error of a whole request means for its events. */
export function sqsFailure(error: unknown): Dead | Retry | Unreachable {
  return withCause(classify(error), error);
}

function classify(error: unknown): Dead | Retry | Unreachable {
  const { name, code } = (typeof error === 'object' && error !== null ? error : {}) as {
    name?: unknown;
    code?: unknown;
  };
  const text = describeError(error);
  if (isOutage(String(name))) return { kind: 'unreachable', error: `SQS rejected the request for this queue: ${text}` };
  if (INVALID_MESSAGE.test(String(name))) return { kind: 'dead', error: `SQS rejected the message: ${text}` };
  if (NO_CONNECTION.has(String(code))) return { kind: 'unreachable', error: `SQS cannot be reached: ${text}` };
  return {
    kind: 'retry',
    error: `SQS did not acknowledge the event: ${text}`,
    mayBeOutage: !INVALID_VALUE.test(String(name)),
  };
}

/** Whether messages of the rejected request may be accepted when they are sent individually. */
export function maySucceedIndividually(error: unknown): boolean {
  return error instanceof Error && (INVALID_MESSAGE.test(error.name) || INVALID_VALUE.test(error.name));
}

/** What the failure of one entry means for its event. */
export function entryFailure({
  Code = 'unknown',
  Message = '',
  SenderFault,
}: BatchResultErrorEntry): Dead | Retry | Unreachable {
  const error = `SQS rejected the message (${Code}): ${Message}`;
  if (isOutage(Code)) return { kind: 'unreachable', error };
  return { kind: SenderFault ? 'dead' : 'retry', error };
}

function isOutage(code: string): boolean {
  return QUEUE_REFUSES.test(code) || OUTAGE.test(code);
}
