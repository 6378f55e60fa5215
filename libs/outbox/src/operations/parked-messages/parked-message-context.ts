import type { ParkedMessage } from '../../brokers/shared/parking/failed-message-store.js';
import { type AmqpMessage, type RawMessage, toAmqpMessage } from '../../formats/message.js';

/** The `@Ctx()` value for a parked message that is redriven. For one from RabbitMQ, it has the methods of `RmqContext`. */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

export function contextOf(parked: ParkedMessage): ParkedMessageContext {
  const context = new ParkedMessageContext(parked);
  const message = toAmqpMessage(parked);
  return message ? Object.assign(context, rmqMethods(message, parked.eventType)) : context;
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
