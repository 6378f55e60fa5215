import { isDeepStrictEqual } from 'node:util';
import { InexactJsonError, memberText, parseExactJson, peekJson } from '../../../core/event/json.js';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { isClassNamed } from '../../../core/support/class-name.js';
import { bodyOf, headerTexts, type RawMessage } from '../../../formats/message.js';
import type { BrokerAdapter, BrokerMessage } from '../../shared/broker-message.js';
import { withDeserialize } from '../../shared/nest-servers/wrap-deserializer.js';

/** Members that identify the servers which provide raw message bytes: the library's, RabbitMQ's and Kafka's. */
const OTHER_SERVERS = ['health', 'setupChannel', 'groupId'];

/** The members of `NatsContext`, `RedisContext` and `TcpContext` that are used here. */
interface Context {
  getSubject(): string;
  getHeaders?(): { keys(): Iterable<string>; get(name: string): string } | undefined;
  getChannel(): string;
  getPattern(): string;
}

/** Nest's NATS, Redis and TCP servers. They have no acknowledgements, so a message that is not processed or parked is gone. */
export const atMostOnceAdapter: BrokerAdapter = {
  messageOf(untyped, data) {
    const context = untyped as Context; // each branch uses the members of one class
    if ('getSubject' in untyped) {
      return message('NATS', `NATS subject "${context.getSubject()}"`, data, natsHeaders(context));
    }
    if ('getChannel' in untyped) return message('Redis', `Redis channel "${context.getChannel()}"`, data);
    if ('getSocketRef' in untyped) return message('TCP', `TCP pattern "${context.getPattern()}"`, data);
    return undefined;
  },

  attach(server) {
    if (!OTHER_SERVERS.some((member) => member in server)) keepPacketTexts(server);
  },
};

function message(broker: string, source: string, data: unknown, headers: RawMessage['headers'] = {}): BrokerMessage {
  return {
    broker,
    redelivers: false,
    canWait: true,
    raw: () => ({ source, contentType: headers['content-type'] ?? '', headers, body: bodyOfPacket(data) }),
  };
}

function natsHeaders(context: Context): RawMessage['headers'] {
  const headers = context.getHeaders?.();
  const names = [...(headers?.keys() ?? [])];
  return headerTexts(Object.fromEntries(names.map((name) => [name.toLowerCase(), headers?.get(name) ?? ''])));
}

/** The members of Nest's TCP, Redis and NATS servers that parse a packet. */
export interface ParsingServer {
  deserializer?: { deserialize(...args: unknown[]): { readonly data?: unknown } | undefined };
  parseMessage?(text: string): unknown;
  handleMessage?(channel: string, message: { readonly headers?: { get(name: string): string } }): unknown;
  getSocketInstance?(socket: unknown): { emitMessage(text: string): void };
}

/** A custom deserializer may read another format, or handle large numbers itself. */
const JSON_DESERIALIZERS = ['IncomingRequestDeserializer', 'NatsRequestJSONDeserializer', 'CloudEventDeserializer'];

/** Maps the parsed data of a packet to the packet's original text or bytes. */
const PACKETS = new WeakMap<object, unknown>();

/** Records each packet's text. Nest passes on only parsed data, in which a rounded number cannot be detected. */
function keepPacketTexts(server: ParsingServer): void {
  const { deserializer } = server;
  if (deserializer === undefined || !JSON_DESERIALIZERS.some((name) => isClassNamed(deserializer.constructor, name)))
    return;
  // Nest deserializes a packet in the same tick in which it parses it.
  let current: string | undefined;
  const noting =
    (parse: (text: string) => unknown) =>
    (...args: [text: string]): unknown => {
      [current] = args;
      return parse(...args);
    };
  // The Redis server has `parseMessage`, and the TCP server has `getSocketInstance`.
  if (server.parseMessage) wrapRequiredMethod(server, 'parseMessage', noting);
  if (server.getSocketInstance) {
    wrapRequiredMethod(server, 'getSocketInstance', (getSocketInstance) => (...args) => {
      const socket = getSocketInstance(...args);
      wrapRequiredMethod(socket, 'emitMessage', noting);
      return socket;
    });
  }
  // The body of a CloudEvent is its payload. Nest's NATS server would misread or drop one that resembles its own packets.
  let isCloudEvent = false;
  if ('createNatsClient' in server) {
    wrapRequiredMethod(server, 'handleMessage', (handleMessage) => (...args) => {
      isCloudEvent = Boolean(args[1]?.headers?.get('ce-specversion'));
      return handleMessage(...args);
    });
  }
  server.deserializer = withDeserialize(deserializer, (...args) => {
    const [value, options] = args;
    // NATS passes the bytes, or since Nest 12 the message that holds them.
    const sent = current ?? [value, Object(value).data].find(ArrayBuffer.isView);
    current = undefined;
    const payload = isCloudEvent && sent !== undefined ? peekJson(bodyOf(sent).toString()) : undefined;
    const packet =
      payload === undefined ? deserializer.deserialize(...args) : { pattern: Object(options).channel, data: payload };
    PACKETS.set(Object(packet?.data), sent);
    return packet;
  });
}

/** Serializes the data. If parsing changed a value, returns the original text, so it is read or parked intact. */
function bodyOfPacket(data: unknown): Buffer {
  const sent = PACKETS.get(Object(data));
  try {
    if (sent !== undefined) parseExactJson(bodyOf(sent).toString());
  } catch (error) {
    if (error instanceof InexactJsonError) return dataAsSent(bodyOf(sent), data);
  }
  return bodyOf(data);
}

/** Returns the original bytes of `data`: the member `data` of a Nest packet, or the whole of any other message. */
function dataAsSent(message: Buffer, data: unknown): Buffer {
  const text = message.toString();
  try {
    const member = memberText(text, 'data');
    return member === undefined || isDeepStrictEqual(peekJson(text), data) ? message : Buffer.from(member);
  } catch {
    return message; // It is nested too deeply, and will be parked for that reason.
  }
}
