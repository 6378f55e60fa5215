import type { ParkedMessage } from '../../brokers/shared/parking/failed-message-store.js';
import { type AmqpMessage, type RawMessage, toAmqpMessage } from '../../formats/message.js';

/** The `@Ctx()` value for a parked message that is redriven. For one from RabbitMQ, it has the methods of `RmqContext`. */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/** Makes the call with a context that suits the message. If it is repeated, the inbox skips a handler that has committed. */
export async function withContext<T>(
  parked: ParkedMessage,
  call: (context: ParkedMessageContext) => Promise<T>,
): Promise<T> {
  const message = toAmqpMessage(parked);
  if (message === undefined) return call(new ParkedMessageContext(parked));
  try {
    return await call(Object.assign(new ParkedMessageContext(parked), rmqMethods(message, parked.eventType)));
  } catch (error) {
    // Compatibility: a guard or interceptor that looks for these methods may then need more than a parked message has.
    return call(new ParkedMessageContext(parked)).catch(() => Promise.reject(error));
  }
}

function rmqMethods(message: AmqpMessage, eventType: string | undefined): object {
  // The message was acknowledged when it was parked, so there is nothing to settle.
  const settle = (): void => undefined;
  const channel = { ack: settle, nack: settle, reject: settle, ackAll: settle, nackAll: settle };
  const args = [message, channel, eventType ?? message.fields.routingKey];
  return {
    getMessage: () => message,
    getChannelRef: () => channel,
    getPattern: () => args[2],
    getMetadata: () => message.properties.headers,
    getArgs: () => args,
    getArgByIndex: (index: number) => args[index],
  };
}
