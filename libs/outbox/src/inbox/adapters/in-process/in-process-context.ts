import type { HandlerAttempt, ReceivedEvent } from '../../../event/index.js';
import type { Sender } from '../../core/inbound-message.js';

/** The `@Ctx()` value for an event that is delivered in process. */
export class InProcessContext {
  /** The inbox's outcome; undefined until the commit. */
  outcome: 'processed' | 'duplicate' | undefined;

  constructor(
    readonly event: ReceivedEvent,
    /** What `@InboxAttempt()` provides. */
    readonly attempt: HandlerAttempt = { number: 1, signal: new AbortController().signal },
  ) {}
}

/** The dispatcher as a sender. It gets every failure and decides about a retry, so nothing is parked. */
export function dispatcherAsSender(context: InProcessContext): Sender {
  return {
    read: () => context.event,
    attemptOf: async () => context.attempt,
    succeed(outcome) {
      if (outcome !== 'ignored') context.outcome = outcome;
    },
    fail: ({ error }) => Promise.reject(error),
  };
}
