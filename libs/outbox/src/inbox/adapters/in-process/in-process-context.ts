import type { HandlerAttempt, ReceivedEvent } from '../../../event/index.js';
import type { MessageSource } from '../../core/message-source.js';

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

/** Events of the outbox of the same application. Whoever calls hears of a failure, so that nothing is parked here. */
export const inProcessSource: MessageSource = {
  name: 'the outbox of the same application',
  redelivers: true,
  isSourceOf: (context) => context instanceof InProcessContext,
  event: (context) => (context as InProcessContext).event,
  attempt: (context) => (context as InProcessContext).attempt,
  raw: (context) => ({
    source: 'the outbox of the same application',
    contentType: 'application/json',
    headers: {},
    body: Buffer.from(JSON.stringify((context as InProcessContext).event.payload ?? null)),
  }),
  settled(context, outcome) {
    (context as InProcessContext).outcome = outcome;
  },
};
