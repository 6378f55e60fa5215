import type { ParkedMessage } from '../../brokers/shared/parking/failed-message-store.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import { type RawMessage, toAmqpMessage } from '../../formats/message.js';

/**
 * The `@Ctx()` value for a parked message that is redriven.
 *
 * If a guard, or a global or class interceptor, throws a TypeError for a message from RabbitMQ, the redrive tries once more
 * with the methods of `RmqContext`. The message then has only its id, its content type and its headers as strings, and the channel
 * has only the methods that settle a message, which do nothing.
 */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/**
 * Calls the handler of a parked message, with its guards and interceptors, and returns the message with its outcome.
 *
 * The first call lacks the methods of `RmqContext`, because code that looks for them would expect more than was parked.
 */
export async function callInContext(
  parked: ParkedMessage,
  handler: GuardedHandler,
  sender: Sender,
  call: (message: InboundMessage, context: ParkedMessageContext) => Promise<unknown>,
): Promise<InboundMessage> {
  const first = new InboundMessage(handler, sender);
  try {
    await call(first, new ParkedMessageContext(parked));
    return first;
  } catch (error) {
    const methods = rmqMethods(parked);
    if (methods === undefined || !(error instanceof TypeError)) throw error;
    // A failed handler must not run again. One that has committed is skipped, because its event is now a duplicate.
    if (first.hasReachedInbox && first.outcome === undefined) return first;
    const second = new InboundMessage(handler, sender);
    await call(second, Object.assign(new ParkedMessageContext(parked), methods));
    return second;
  }
}

/** Undefined for a message from another broker. */
function rmqMethods(parked: ParkedMessage): object | undefined {
  const message = toAmqpMessage(parked);
  if (message === undefined) return undefined;
  // The message was acknowledged when it was parked, so there is nothing to settle.
  const settle = (): void => undefined;
  const channel = { ack: settle, nack: settle, reject: settle, ackAll: settle, nackAll: settle };
  const pattern = parked.eventType ?? message.fields.routingKey;
  const args = [message, channel, pattern];
  return {
    getArgs: () => args,
    getArgByIndex: (index: number) => args[index],
    getMessage: () => message,
    getChannelRef: () => channel,
    getPattern: () => pattern,
    getMetadata: () => message.properties.headers,
  };
}
