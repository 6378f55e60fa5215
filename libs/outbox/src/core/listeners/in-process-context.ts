import type { ReceivedEvent } from '../event/envelope.js';
import type { HandlerAttempt } from '../event/event-handlers.js';

/** The `@Ctx()` value for an event that is delivered in process. For a batch, it describes the first event. */
export class InProcessContext {
  /** The inbox's outcome; undefined until the commit. */
  outcome: 'processed' | 'duplicate' | undefined;

  constructor(
    readonly event: ReceivedEvent,
    /** The attempt number and the abort signal. */
    readonly attempt: HandlerAttempt = { number: 1, signal: new AbortController().signal },
  ) {}
}
