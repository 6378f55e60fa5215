import { HARD_LIMIT_FACTOR } from '../../config/retry-schedule.js';
import { describeError } from '../../support/errors/describe-error.js';
import { DeliveryError } from '../../support/errors/runtime-errors.js';
import { abandon } from '../../support/runtime/abandonment.js';
import { outcomeOfThrown } from '../../transport/outcome-of-thrown.js';
import { held, type PublishOutcome } from '../../transport/publish-outcome.js';
import type { OutgoingEvent, Transport } from '../../transport/transport.js';
import { LeaseLost } from '../claim/lease-keeper.js';

/** An outcome, and whether the transport classified it or just threw. */
export interface CallOutcome {
  readonly outcome: PublishOutcome;
  readonly isUnclassified: boolean;
}

/** How long a transport may take at shutdown to say what became of its events. */
const LAST_WAIT_MS = 100;

/**
 * One call of a transport. Its signal aborts after `timeoutMs`, with a TimeoutError, or when the lease's signal aborts. A call
 * that continues is awaited, so that it is not repeated beside itself, until the hard limit or the shutdown. Never rejects.
 */
export async function callTransport(
  transport: Transport,
  events: readonly OutgoingEvent[],
  timeoutMs: number,
  { lease, cutOff }: { readonly lease: AbortSignal; readonly cutOff: AbortSignal },
): Promise<readonly CallOutcome[]> {
  const call = new AbortController();
  const timers: NodeJS.Timeout[] = [];
  let hasTimedOut = false;
  let end: (answers: readonly CallOutcome[]) => void = () => undefined;
  const ended = new Promise<readonly CallOutcome[]>((resolve) => {
    end = resolve;
  });
  const giveUp = (error: string): void => end(sameForAll(events, { kind: 'retry', error }, false));
  const onHardLimit = (): void => {
    giveUp(`no response within ${HARD_LIMIT_FACTOR * timeoutMs} ms`);
    abandon(call.signal);
  };
  const onTimeout = (): void => {
    hasTimedOut = !call.signal.aborted;
    call.abort(new DOMException(`no response within ${timeoutMs} ms`, 'TimeoutError'));
    timers.push(setTimeout(onHardLimit, (HARD_LIMIT_FACTOR - 1) * timeoutMs));
  };
  const onCutOff = (): void => {
    timers.push(setTimeout(() => giveUp(describeReason(call.signal.reason)), LAST_WAIT_MS));
  };
  const onInterruption = (): void => {
    call.abort(new DeliveryError(`interrupted, outcome unknown: ${describeReason(lease.reason)}`));
    if (cutOff.aborted) onCutOff();
    else cutOff.addEventListener('abort', onCutOff, { once: true });
  };
  timers.push(setTimeout(onTimeout, timeoutMs));
  lease.addEventListener('abort', onInterruption, { once: true });
  if (lease.aborted) onInterruption();
  void publish(transport, events, call.signal).then(end);
  const answers = await ended;
  for (const timer of timers) clearTimeout(timer);
  lease.removeEventListener('abort', onInterruption);
  cutOff.removeEventListener('abort', onCutOff);
  if (hasTimedOut) return answers.map(timedOut);
  return lease.aborted && !(lease.reason instanceof LeaseLost) ? answers.map(withoutAttempt) : answers;
}

async function publish(
  transport: Transport,
  events: readonly OutgoingEvent[],
  signal: AbortSignal,
): Promise<readonly CallOutcome[]> {
  try {
    const outcomes = await transport.publish(events, signal);
    if (outcomes.length === events.length) return outcomes.map(checked);
    const error = `the transport returned ${outcomes.length} outcomes for ${events.length} events`;
    return sameForAll(events, { kind: 'retry', error }, true);
  } catch (error) {
    // An interrupted call may well reject; that says nothing about the event, and nothing new about the transport.
    if (signal.aborted) return sameForAll(events, { kind: 'retry', error: describeReason(signal.reason) }, false);
    const chosen = outcomeOfThrown(error, 'the publish failed');
    // With several events, nobody knows which of them the error is about.
    if (events.length === 1 && chosen.kind !== 'retry') return sameForAll(events, chosen, false);
    return sameForAll(events, { kind: 'retry', error: describeError(error), cause: error }, true);
  }
}

function timedOut(answer: CallOutcome): CallOutcome {
  const { outcome } = answer;
  return outcome.kind === 'retry'
    ? { ...answer, outcome: { mayBeOutage: true, ...outcome, cause: outcome.cause } }
    : answer;
}

/** That this process ends is no failure of the event. (After a lost lease the attempt counts: it may have cost the lease.) */
function withoutAttempt(answer: CallOutcome): CallOutcome {
  return answer.outcome.kind === 'retry' ? { outcome: held, isUnclassified: answer.isUnclassified } : answer;
}

/** A transport may be written in JavaScript: what is no outcome must not spoil the batch. */
function checked(outcome: PublishOutcome): CallOutcome {
  if (isOutcome(outcome)) return { outcome, isUnclassified: false };
  return {
    outcome: { kind: 'retry', error: 'the transport returned no outcome for this event' },
    isUnclassified: true,
  };
}

function isOutcome(outcome: Partial<Record<'kind' | 'error' | 'reason', unknown>> | null | undefined): boolean {
  switch (outcome?.kind) {
    case 'delivered':
    case 'held':
      return true;
    case 'defer':
      return typeof outcome.reason === 'string';
    case 'retry':
    case 'dead':
    case 'unreachable':
      return typeof outcome.error === 'string';
    default:
      return false;
  }
}

function sameForAll(events: readonly OutgoingEvent[], outcome: PublishOutcome, isUnclassified: boolean): CallOutcome[] {
  return events.map(() => ({ outcome, isUnclassified }));
}

function describeReason(reason: unknown): string {
  return reason instanceof Error ? reason.message : 'aborted';
}
