import { describeError } from '../../core/support/log-text.js';
import { held, type PublishOutcome, withCause } from '../../core/transport/publish-outcome.js';
import { TargetRefusedError } from './address-policy.js';
import type { Ending, ExchangeResult } from './exchange.js';
import type { ResolvedHttpOptions } from './http-transport-options.js';
import { classifyResponse } from './response-outcome.js';

type OutcomeOptions = Pick<ResolvedHttpOptions, 'classify' | 'maxRetryAfterMs'>;

/**
 * Maps the result of a request to the outcome of its event.
 *
 * @param origin Scheme, host and port: the only parts of the URL that an error may show, because paths and queries
 *   carry tokens.
 */
export function exchangeOutcome(result: ExchangeResult, origin: string, options: OutcomeOptions): PublishOutcome {
  const outcome = classify(result, origin, options);
  return result.ending.kind === 'failed' ? withCause(outcome, result.ending.error) : outcome;
}

function classify(result: ExchangeResult, origin: string, options: OutcomeOptions): PublishOutcome {
  const { head, ending } = result;
  if (!result.wasSent) return unsentOutcome(ending, origin);
  if (head === undefined) {
    return {
      kind: 'retry',
      error: `${origin} may have received the event, but did not respond: ${describe(ending)}`,
      mayBeOutage: true,
    };
  }
  const outcome = options.classify(head) ?? classifyResponse(head, origin, options.maxRetryAfterMs);
  // A response that breaks off may come from a receiver that crashed. One that this side cut short does not.
  if (outcome.kind === 'delivered' && ending.kind !== 'complete' && ending.kind !== 'too-long') {
    return {
      kind: 'retry',
      error: `${origin} responded ${head.status}, but the response was incomplete: ${describe(ending)}`,
      mayBeOutage: true,
    };
  }
  return outcome;
}

/** The outcome of a request that was never sent. Trying again costs the event no attempt. */
function unsentOutcome(ending: Ending, origin: string): PublishOutcome {
  if (ending.kind === 'aborted') return held;
  if (ending.kind === 'failed' && ending.error instanceof TargetRefusedError) {
    return { kind: 'dead', error: `${origin}: ${ending.error.message}` };
  }
  return { kind: 'unreachable', error: `${origin} cannot be reached: ${describe(ending)}`, scope: 'host' };
}

function describe(ending: Ending): string {
  switch (ending.kind) {
    case 'timeout':
      return 'the request timed out.';
    case 'aborted':
      return 'the request was aborted.';
    case 'too-long':
      return 'the body is longer than maxResponseBytes.';
    case 'failed':
      return describeError(ending.error);
    case 'complete':
      return 'the response was complete.';
  }
}
