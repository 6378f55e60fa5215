import { connect, type NatsConnection, type NodeConnectionOptions } from '@nats-io/transport-node';
import { ConfigurationError } from '../../core/support/errors.js';
import { explainInvalidUrl } from '../../core/support/invalid-url.js';
import { checkOptions, type OptionNames, requireWhole } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type EventEncoder, toCustomMessage } from '../../formats/custom-message.js';
import { resolveEncoding } from '../../formats/encode-batch.js';
import { expandAddresses } from './nats-addresses.js';

/** The connection and subjects of NatsTransport. */
export interface NatsTransportOptions {
  /**
   * One or more server addresses, the options of `connect()` of `@nats-io/transport-node`, or a function that connects.
   * The transport closes the connection, so it must not be shared.
   */
  readonly nats: string | readonly string[] | NodeConnectionOptions | (() => Promise<NatsConnection>);
  /** The subject, which a stream must capture. Default: `outbox.event.` and the aggregate type. */
  readonly subject?: (event: OutgoingEvent) => string;
  /** Milliseconds to wait for the acknowledgement of the stream; default 5,000. */
  readonly ackTimeoutMs?: number;
  /** Also publishes to a stream with interest retention, which drops an event that no consumer selects; default false. */
  readonly allowInterestRetention?: boolean;
  /** Returns the body, content type and headers to send instead of a CloudEvent. The transport adds the event id. */
  readonly encode?: EventEncoder;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<NatsTransportOptions> = {
  nats: 'opaque',
  subject: true,
  ackTimeoutMs: true,
  allowInterestRetention: 'boolean',
  encode: true,
  source: true,
};

export type ResolvedNatsOptions = Readonly<ReturnType<typeof resolveNatsOptions>>;

export function resolveNatsOptions(options: NatsTransportOptions) {
  checkOptions('NatsTransport', options, OPTION_NAMES);
  return {
    connect: connector('NatsTransport', options.nats),
    subject: options.subject ?? (({ envelope }) => `outbox.event.${envelope.aggregateType}`),
    ackTimeoutMs: requireWhole('NatsTransport', 'ackTimeoutMs', options.ackTimeoutMs ?? 5000),
    allowInterestRetention: options.allowInterestRetention ?? false,
    encoding: resolveEncoding('NatsTransport', options.encode, toCustomMessage),
    source: requireSource('NatsTransport', options.source),
  };
}

export function connector(user: string, nats: NatsTransportOptions['nats']): () => Promise<NatsConnection> {
  if (typeof nats === 'function') return nats;
  if (typeof nats === 'string' || Array.isArray(nats)) return () => connectToAny(user, { servers: nats as string[] });
  if (typeof nats === 'object' && nats !== null) return () => connectToAny(user, nats as NodeConnectionOptions);
  throw new ConfigurationError(
    `${user}: "nats" must be an address such as "127.0.0.1:4222", a list of addresses, connect() options, or a function that connects.`,
  );
}

async function connectToAny(user: string, options: NodeConnectionOptions): Promise<NatsConnection> {
  let failure: unknown;
  for (const expanded of expandAddresses(options)) {
    try {
      // Reconnecting is off, because buffered messages would be sent after their timeout. The dispatcher retries instead.
      return await connect({ ...expanded, reconnect: false });
    } catch (error) {
      failure = error;
    }
  }
  throw explainInvalidUrl(user, 'nats', failure);
}
