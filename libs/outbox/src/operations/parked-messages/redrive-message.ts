import { Logger } from '@nestjs/common';
import { readBrokerMessage } from '../../brokers/shared/broker-message.js';
import { brokerServicesOf } from '../../brokers/shared/broker-services.js';
import type { ParkedMessage } from '../../brokers/shared/parking/failed-message-store.js';
import { peekJson, quoteRoundedNumbers } from '../../core/event/exact-json.js';
import type { InboxHandlers, RegisteredHandler } from '../../core/inbox/discovery/inbox-handlers.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import type { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { isRealType } from '../../core/inbox/unreadable-message.js';
import { ConfigurationError } from '../../core/support/errors.js';
import type { RawMessage } from '../../formats/raw-message.js';
import { isNestPacket } from '../../formats/sources/nest-client-source.js';
import { peekMessage } from '../../formats/sources/read-message.js';

/** The `@Ctx()` value for a parked message that is redriven. */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/**
 * Takes a parked message through its handler. If that fails, the message is parked again with the new reason.
 *
 * @returns whether it is done: processed, a duplicate, or of a type that its consumer ignores.
 * @throws ConfigurationError if the application has no handler for it; the error of a guard or interceptor.
 */
export async function redriveMessage(
  parked: ParkedMessage,
  handlers: InboxHandlers,
  caller: HandlerCaller,
): Promise<boolean> {
  const candidates = candidatesFor(parked, handlers);
  if (candidates.length === 0) throw noHandlerError(parked);
  let isIgnoredByAll = true;
  for (const { method, handler } of candidates) {
    const instance = handlers.instanceOf(method.controller);
    if (instance === undefined) throw noHandlerError(parked);
    const message = new InboundMessage(handler, parkedAsSender(parked, handler, caller));
    try {
      await caller.prepare(instance, method)(message, payloadOf(parked), new ParkedMessageContext(parked));
    } catch (error) {
      throw caller.watch.explain(error, handler.where) ?? error;
    }
    const isAdmitted = message.event !== undefined;
    if (isAdmitted) return message.outcome !== undefined;
    isIgnoredByAll &&= message.outcome === 'ignored';
  }
  return isIgnoredByAll;
}

/** A message that was parked without a type may be readable now, so each event handler of its consumer gets to see it. */
function candidatesFor({ consumer, eventType }: ParkedMessage, handlers: InboxHandlers): readonly RegisteredHandler[] {
  const own = handlers.all.filter(({ method, handler }) => method.subscription && handler.consumer === consumer);
  const takers = own.filter(({ handler }) => handler.types?.has(eventType ?? '') ?? true);
  if (takers.length > 0 || isRealType(eventType)) return takers;
  return own.filter(({ method }) => !method.subscription?.isRequest);
}

function noHandlerError({ id, source, consumer, eventType }: ParkedMessage): ConfigurationError {
  return new ConfigurationError(
    `parked message ${id} (${source}) is for consumer "${consumer}", for which this application has no handler for the type ${JSON.stringify(eventType ?? '')}. Redrive it in the application that has the handler, or discard it.`,
  );
}

function parkedAsSender(parked: ParkedMessage, { inbox, where }: GuardedHandler, caller: HandlerCaller): Sender {
  return {
    read: (source) => readBrokerMessage(parked, source),
    attemptOf: async ({ consumer }, event, manager) => ({
      number: await brokerServicesOf(inbox).failures.attemptNumber(manager(), consumer, event.id),
      signal: inbox.shutdown.signal,
    }),
    fail(failure) {
      const explanation = caller.watch.explain(failure.error, where);
      if (explanation !== undefined) new Logger('Inbox').warn(explanation.message);
      return brokerServicesOf(inbox).failures.decide(failure, parked, false);
    },
  };
}

/** What a handler gets as `@Payload()`; for a format that needs a source, what the server would have passed. */
function payloadOf(message: ParkedMessage): unknown {
  const event = peekMessage(message);
  if (event !== undefined) return event.payload;
  const text = message.body.toString('utf8');
  const body = peekJson(quoteRoundedNumbers(text)) ?? text;
  return isNestPacket(body) ? body.data : body;
}
