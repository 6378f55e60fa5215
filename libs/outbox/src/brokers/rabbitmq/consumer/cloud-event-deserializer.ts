import { UNREADABLE } from '../../shared/routing/routing.js';

/** A deserialized message: the pattern that selects its handler, and the handler's data. */
interface IncomingPacket {
  readonly pattern: unknown;
  readonly data: unknown;
  readonly id?: string;
}

interface DeserializerOptions {
  /** Set by the Kafka, NATS and Redis servers. */
  readonly channel?: string;
  /** Set by the RabbitMQ server, which passes the properties of the message. */
  readonly headers?: Readonly<Record<string, unknown>>;
}

/**
 * Routes CloudEvents to handlers by event type. Set it as the `deserializer` of Nest's RabbitMQ server, which drops
 * messages that have no pattern in their body. Other messages are deserialized as in Nest.
 */
export class CloudEventDeserializer {
  /** Routes an unreadable message to the handler of the channel or of the pattern `unreadable`, and never throws. */
  deserialize(value: unknown, options: DeserializerOptions = {}): IncomingPacket {
    const { headers = {}, channel } = options;
    const type = headers.cloudEvents_type ?? headers['cloudEvents:type'] ?? typeOf(value);
    if (typeof type === 'string') return { pattern: type, data: value };
    if (isPacket(value)) return value;
    // An unreadable message must still reach a handler, so that the inbox can park it.
    return { pattern: channel ?? UNREADABLE, data: value };
  }
}

/** The type of a CloudEvent in structured mode. */
function typeOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('specversion' in value)) return undefined;
  return (value as { type?: unknown }).type;
}

function isPacket(value: unknown): value is IncomingPacket {
  return typeof value === 'object' && value !== null && ('pattern' in value || 'data' in value);
}
