import { peekJson } from '../../core/event/json.js';
import { type RawMessage, toAmqpMessage } from '../../formats/message.js';

/**
 * The `@Ctx()` value for a parked message that is redriven.
 *
 * It also has the methods with which a handler reads and settles a message of the original broker. An acknowledgement does
 * nothing, and a rejection fails the redrive. The message has only what was parked, and nothing can be published.
 */
export class ParkedMessageContext {
  constructor(readonly message: RawMessage) {}
}

/** @param reject is called when application code rejects the message. */
export function contextOf(parked: RawMessage, reject: () => void, extras?: object): ParkedMessageContext {
  const methods =
    rmqMethods(parked, reject, extras) ?? kafkaMethods(parked, reject, extras) ?? settlingMethods(parked, reject);
  return Object.assign(new ParkedMessageContext(parked), methods);
}

/** The message was acknowledged when it was parked. */
function ignore(): Promise<void> {
  return Promise.resolve();
}

function rmqMethods(
  parked: RawMessage & { readonly eventType?: string },
  reject: () => void,
  extras?: object,
): object | undefined {
  const restored = toAmqpMessage(parked);
  if (restored === undefined) return undefined;
  // A handler may skip work for a redelivery.
  const message = { ...restored, ...extras, fields: { ...restored.fields, redelivered: false } };
  const channel = { ack: ignore, ackAll: ignore, nack: reject, reject, nackAll: reject };
  const pattern = parked.eventType ?? message.fields.routingKey;
  const args = [message, channel, pattern];
  return {
    // golevelup passes the message itself.
    ...message,
    getArgs: () => args,
    getArgByIndex: (index: number) => args[index],
    getMessage: () => message,
    getChannelRef: () => channel,
    getPattern: () => pattern,
    getMetadata: () => message.properties.headers,
  };
}

function kafkaMethods({ source, headers, body }: RawMessage, reject: () => void, extras?: object): object | undefined {
  const [, topic, partition, offset] = /^Kafka topic "(.*)", partition (\d+), offset (\d+)$/.exec(source) ?? [];
  if (topic === undefined) return undefined;
  return {
    getMessage: () => ({ ...extras, offset, headers, value: peekJson(body.toString()) ?? body }),
    getTopic: () => topic,
    getPartition: () => Number(partition),
    getConsumer: () => ({ commitOffsets: ignore, seek: reject }),
    getHeartbeat: () => ignore,
  };
}

function settlingMethods(parked: RawMessage, reject: () => void): object {
  return { getMessage: () => parked, accept: ignore, deliverAgain: async () => reject() };
}
