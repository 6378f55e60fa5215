import { headerTexts } from '../../../formats/header-texts.js';
import type { RawMessage } from '../../../formats/raw-message.js';
import type { BrokerMessage } from '../../shared/broker-message.js';
import type { BrokerAdapter } from '../../shared/nest-servers/broker-adapter.js';
import { bodyOfPacket, keepPacketTexts } from './packet-text.js';

/** A member of each kind of server that provides the bytes of its messages itself: the library's, RabbitMQ's and Kafka's. */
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
