import { describe, expect, it } from 'vitest';
import {
  DestinationUnavailableError,
  NonRetryableError,
  RetryLaterError,
} from '../../../libs/outbox/src/core/support/errors.js';
import { outcomeOfThrown } from '../../../libs/outbox/src/core/transport/publish-outcome.js';

describe('the outcome of a thrown error', () => {
  it.each([
    [new NonRetryableError('deleted'), { kind: 'dead', error: 'f threw: NonRetryableError [NON_RETRYABLE]: deleted' }],
    [
      new RetryLaterError('soon', 250),
      { kind: 'defer', reason: 'f threw: RetryLaterError [RETRY_LATER]: soon', delayMs: 250 },
    ],
    [
      new DestinationUnavailableError('down'),
      { kind: 'unreachable', error: 'f threw: DestinationUnavailableError [DESTINATION_UNAVAILABLE]: down' },
    ],
    [new TypeError('a bug'), { kind: 'retry', error: 'f threw: TypeError: a bug' }],
    ['text', { kind: 'retry', error: 'f threw: thrown string: text' }],
  ])('depends on the class of %s, and keeps the error as a non-enumerable cause', (error, expected) => {
    const outcome = outcomeOfThrown(error, 'f threw');

    expect({ ...outcome }).toEqual(expected);
    expect(outcome).toHaveProperty('cause', error);
  });
});
