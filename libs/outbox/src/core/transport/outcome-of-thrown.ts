import { describeError } from '../support/errors/describe-error.js';
import { DestinationUnavailableError, NonRetryableError, RetryLaterError } from '../support/errors/retry-control.js';
import { type PublishOutcome, withCause } from './publish-outcome.js';

/**
 * The outcome of an event for which the application's code threw. The retry control errors choose it; any other error may
 * be transient, so the event is retried.
 *
 * @param description says which function threw, and precedes the error's text.
 */
export function outcomeOfThrown(error: unknown, description: string): PublishOutcome {
  return withCause(classify(error, `${description}: ${describeError(error)}`), error);
}

/** Whether the error chooses an outcome other than a retry. */
export function isRetryControl(error: unknown): boolean {
  return classify(error, '').kind !== 'retry';
}

function classify(error: unknown, text: string): PublishOutcome {
  if (error instanceof NonRetryableError) return { kind: 'dead', error: text };
  if (error instanceof RetryLaterError) return { kind: 'defer', reason: text, delayMs: error.delayMs };
  if (error instanceof DestinationUnavailableError) return { kind: 'unreachable', error: text };
  return { kind: 'retry', error: text };
}
