import type { EntityManager } from 'typeorm';
import type { ReceivedEvent } from '../event/envelope.js';
import { toEventInstance } from './event-instance.js';
import type { GuardedHandler } from './guarded-handler.js';
import { runInEventContext } from './handler-context.js';
import type { InboxResult } from './inbox-message.js';

/** What the parameter decorators give a handler. A batch listener gets arrays. */
export interface HandlerInput {
  /** Undefined for a listener without a transaction. */
  readonly manager: EntityManager | undefined;
  /** Undefined if the handler has no class for the event. */
  readonly instance: object | undefined;
  readonly envelope: ReceivedEvent | readonly ReceivedEvent[];
}

/** Decides whether and in which transaction the handler of an admitted event is called. */
export type ApplyEvent = (
  handler: GuardedHandler,
  event: ReceivedEvent,
  call: (input: HandlerInput) => Promise<unknown>,
  signal?: AbortSignal,
) => Promise<InboxResult<unknown>>;

/** The default: the record and the handler's writes commit together. */
export const applyInTransaction: ApplyEvent = (handler, event, call, signal) => {
  const { inbox, consumer, keepResult, onStale } = handler;
  // Validation follows the record, so that a duplicate stays one when the rules have become stricter.
  const work = async (manager: EntityManager): Promise<unknown> =>
    call({ manager, instance: await instanceFor(handler, event), envelope: event });
  return inbox.service.process({ consumer, event, keepResult, onStale }, work, { signal });
};

/** Records nothing and takes no connection, so a repeated delivery calls the handler again. */
export const applyWithoutTransaction: ApplyEvent = (handler, event, call) => {
  const { inbox, consumer } = handler;
  const message = { consumer, event };
  return inbox.telemetry.processing(message, async () => {
    const result = await runInEventContext(message, inbox.options.aroundHandler, async () =>
      call({ manager: undefined, instance: await instanceFor(handler, event), envelope: event }),
    );
    return { outcome: 'processed', result };
  });
};

/** Fails an event that is not a duplicate, before its upcast and validation. */
export function failUnlessDuplicate(error: Error): ApplyEvent {
  return ({ inbox, consumer, onStale }, event) =>
    inbox.service.process({ consumer, event, onStale }, () => Promise.reject(error));
}

export function instanceFor(handler: GuardedHandler, event: ReceivedEvent): Promise<object> | undefined {
  const classes = handler.classesOf(event.type);
  return classes && toEventInstance(classes, event);
}
