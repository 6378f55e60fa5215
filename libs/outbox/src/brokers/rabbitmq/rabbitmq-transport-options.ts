import type { Channel, Options, SocketOptions } from 'amqplib';
import { ConfigurationError } from '../../core/support/errors.js';
import { checkOptions, type OptionNames, requireWhole } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type EventEncoder, toCustomMessage } from '../../formats/custom-message.js';
import { resolveEncoding } from '../../formats/encode-batch.js';
import { nestPacketEncoder } from '../../formats/nest-packet.js';

/** The connection, exchange and routing of RabbitmqTransport. */
export interface RabbitmqTransportOptions {
  /** An `amqp://` or `amqps://` URL, or amqplib connection options. */
  readonly url: string | Options.Connect;
  /** Socket options for amqplib, such as TLS settings. `noDelay` is on by default. */
  readonly socketOptions?: SocketOptions;
  /** Exchange that events are published to; default `outbox`. It must exist, or `topology` must declare it. `''` needs `routingKey`. */
  readonly exchange?: string;
  /** The routing key. Default: the event's type. */
  readonly routingKey?: (event: OutgoingEvent) => string;
  /** Declares exchanges, queues and bindings; called on each new connection, before the first publish. */
  readonly topology?: (channel: Channel) => Promise<unknown>;
  /**
   * The outcome if no queue is bound to the routing key: `retry` (default) until the attempts are spent, or `dead`
   * immediately.
   */
  readonly unroutable?: 'retry' | 'dead';
  /**
   * The broker's payload limit; default 16 MiB. A larger event becomes a dead letter without being sent, because
   * RabbitMQ would close the channel.
   */
  readonly maxMessageBytes?: number;
  /**
   * Required without `encode`. `nest` sends the body of `client.emit()`, which a Nest consumer reads with or without the
   * inbox. `cloudevents` sends a CloudEvent in binary mode, which a Nest consumer without the inbox discards.
   */
  readonly format?: 'nest' | 'cloudevents';
  /** Returns the body, content type and headers to send instead of a `format`. The transport adds the event id. */
  readonly encode?: EventEncoder;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<RabbitmqTransportOptions> = {
  url: 'opaque',
  socketOptions: 'opaque',
  exchange: true,
  routingKey: true,
  topology: true,
  unroutable: true,
  maxMessageBytes: true,
  format: true,
  encode: true,
  source: true,
};

export type ResolvedRabbitmqOptions = Readonly<ReturnType<typeof resolveRabbitmqOptions>>;

/** Longest name of an exchange or routing key: a short string of AMQP 0-9-1. */
export const MAX_SHORT_STRING_BYTES = 255;
export const CONNECT_TIMEOUT_MS = 10_000;

/** RabbitMQ's own default. Older versions of amqplib ask for 4,096 bytes, which RabbitMQ 4.1 and later reject. */
const FRAME_MAX = 131_072;

export function resolveRabbitmqOptions(options: RabbitmqTransportOptions) {
  checkOptions('RabbitmqTransport', options, OPTION_NAMES);
  const { url, exchange = 'outbox', unroutable = 'retry' } = options;
  if (typeof url === 'string' ? !/^amqps?:\/\//.test(url) : typeof url !== 'object' || url === null) {
    throw new ConfigurationError(
      'RabbitmqTransport: "url" must be a URL (amqp:// or amqps://), or amqplib connection options.',
    );
  }
  // Without `routingKey`, an empty name is more likely an unset variable, and would bypass the subscribers of an exchange.
  const isUnnamed = exchange === '' && typeof options.routingKey !== 'function';
  if (typeof exchange !== 'string' || isUnnamed || Buffer.byteLength(exchange) > MAX_SHORT_STRING_BYTES) {
    throw new ConfigurationError(
      `RabbitmqTransport: "exchange" is ${JSON.stringify(exchange)}; a name must have 1 to ${MAX_SHORT_STRING_BYTES} bytes. The default exchange, "", needs a "routingKey" that names a queue.`,
    );
  }
  if (unroutable !== 'retry' && unroutable !== 'dead') {
    throw new ConfigurationError(
      `RabbitmqTransport: "unroutable" is ${JSON.stringify(unroutable)}; use 'retry' or 'dead'.`,
    );
  }
  const source = requireSource('RabbitmqTransport', options.source);
  return {
    url: withFrameMax(url),
    // amqplib sends a larger message in two writes. Nagle's algorithm would hold the second until TCP acknowledges the first.
    socketOptions: { timeout: CONNECT_TIMEOUT_MS, noDelay: true, ...options.socketOptions } as SocketOptions,
    exchange,
    routingKey: options.routingKey ?? (({ envelope }) => envelope.type),
    topology: options.topology ?? (async () => undefined),
    unroutable,
    maxMessageBytes: requireWhole('RabbitmqTransport', 'maxMessageBytes', options.maxMessageBytes ?? 16_777_216),
    encoding: resolveEncoding('RabbitmqTransport', encoderOf(options, source), toCustomMessage),
    source,
  };
}

/** There is no default, because the sender cannot see that a consumer discards its format. */
function encoderOf({ format, encode }: RabbitmqTransportOptions, source: string): EventEncoder | undefined {
  if (encode !== undefined) {
    if (format === undefined) return encode;
    throw new ConfigurationError('RabbitmqTransport: "encode" replaces "format". Remove "format".');
  }
  if (format === 'nest') return nestPacketEncoder(source);
  if (format === 'cloudevents') return undefined;
  throw new ConfigurationError(
    `RabbitmqTransport: set "format": 'cloudevents' if every consumer has an inbox or reads CloudEvents, and 'nest' if one is a Nest service without the inbox, which discards CloudEvents.`,
  );
}

function withFrameMax(url: string | Options.Connect): string | Options.Connect {
  if (typeof url !== 'string') return { ...url, frameMax: url.frameMax ?? FRAME_MAX };
  return /[?&]frameMax=/.test(url) ? url : `${url}${url.includes('?') ? '&' : '?'}frameMax=${FRAME_MAX}`;
}
