import { Logger } from '@nestjs/common';
import { ConfigurationError } from '../../../errors/index.js';
import { peekJson } from '../../../event/index.js';
import type { ParkedMessage, RawMessage } from '../../../store/inbox/index.js';
import { readBrokerMessage } from '../../core/broker-message.js';
import type { GuardedHandler } from '../../core/guarded-handler.js';
import { InboundMessage, type Sender } from '../../core/inbound-message.js';
import type { InboxHandlers, RegisteredHandler } from '../../nest/discovery/inbox-handlers.js';
import type { HandlerCaller } from '../../nest/handler-caller.js';
import { isNestPacket } from '../../sources/nest-client-source.js';
import { isRealType, readMessage } from '../../sources/read-message.js';

/** The `@Ctx()` value for a parked message that is redriven. */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/**
 * Takes a parked message through its handler. If that fails, the message is parked again with the new reason.
 *
 * @returns whether it was processed, is a duplicate or is of a type that the handler ignores.
 * @throws ConfigurationError if the application has no handler for it; the error of a guard or interceptor.
 */
export async function redriveMessage(
  parked: ParkedMessage,
  handlers: InboxHandlers,
  caller: HandlerCaller,
): Promise<boolean> {
  const found = findHandler(handlers, parked);
  const instance = found && handlers.instanceOf(found.method.controller);
  if (found === undefined || instance === undefined) {
    throw new ConfigurationError(
      `parked message ${parked.id} (${parked.source}) is for consumer "${parked.consumer}", for which this application has no handler for the type ${JSON.stringify(parked.eventType ?? '')}. Redrive it in the application that has the handler, or discard it.`,
    );
  }
  const { method, handler } = found;
  const message = new InboundMessage(handler, parkedAsSender(parked, handler, caller));
  try {
    await caller.prepare(instance, method)(message, payloadOf(parked), new ParkedMessageContext(parked));
  } catch (error) {
    throw caller.watch.explain(error, handler.where) ?? error;
  }
  return message.outcome !== undefined;
}

function findHandler(handlers: InboxHandlers, { consumer, eventType }: ParkedMessage): RegisteredHandler | undefined {
  const own = handlers.all.filter(({ method, handler }) => method.subscription && handler.consumer === consumer);
  const taker = own.find(({ handler }) => handler.types?.has(eventType ?? '') ?? true);
  if (taker !== undefined || isRealType(eventType)) return taker;
  // Any event handler of the consumer parks a message without a type again.
  return own.find(({ method }) => !method.subscription?.isRequest);
}

function parkedAsSender(parked: ParkedMessage, { inbox, where }: GuardedHandler, caller: HandlerCaller): Sender {
  return {
    read: (source) => readBrokerMessage(parked, source),
    attemptOf: async ({ consumer }, event, manager) => ({
      number: await inbox.failures.attemptNumber(manager, consumer, event.id),
      signal: inbox.shutdown.signal,
    }),
    fail(failure) {
      const explanation = caller.watch.explain(failure.error, where);
      if (explanation !== undefined) new Logger('Inbox').warn(explanation.message);
      return inbox.failures.decide(failure, parked, false);
    },
  };
}

/** What a handler gets as `@Payload()`; for a format that needs a source, what the server would have passed. */
function payloadOf(message: ParkedMessage): unknown {
  try {
    return readMessage(message).payload;
  } catch {
    const text = message.body.toString('utf8');
    const body = peekJson(text) ?? text;
    return isNestPacket(body) ? body.data : body;
  }
}
