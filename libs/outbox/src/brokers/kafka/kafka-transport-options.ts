import { ConfigurationError } from '../../core/support/errors.js';
import { type OptionNames, requireWhole, warnAboutUnknownOptions } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type Encoding, resolveEncoding } from '../../formats/encoding/custom-encoding.js';
import { type CustomMessage, type EventEncoder, toCustomMessage } from '../../formats/encoding/custom-message.js';
import type { KafkaProducer } from './kafka-producer.js';
import { type KafkaJsConfig, kafkaJsProducers } from './kafkajs-producer.js';

/** The connection, topics and limits of KafkaTransport. */
export interface KafkaTransportOptions {
  /**
   * KafkaJS client options (`{ brokers: [...] }`), or a function that creates a producer, such as the result of
   * `platformaticProducer()`. The function is called again after a failure and should return a new producer each time.
   */
  readonly kafka: KafkaJsConfig | (() => KafkaProducer);
  /** The topic. All events of an aggregate must use the same one. Default: `outbox.event.` and the aggregate type. */
  readonly topic?: (event: OutgoingEvent) => string;
  /** Largest payload in bytes. A larger event becomes a dead letter without being sent. Default 1,000,000. */
  readonly maxMessageBytes?: number;
  /** Milliseconds that the broker may take to acknowledge a batch; default 30,000. */
  readonly ackTimeoutMs?: number;
  /** Returns the body, content type and headers to send instead of a CloudEvent. The transport adds the event id. */
  readonly encode?: EventEncoder;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<KafkaTransportOptions> = {
  kafka: 'opaque',
  topic: true,
  maxMessageBytes: true,
  ackTimeoutMs: true,
  encode: true,
  source: true,
};

export interface ResolvedKafkaOptions {
  readonly createProducer: () => KafkaProducer | Promise<KafkaProducer>;
  readonly topic: (event: OutgoingEvent) => string;
  readonly maxMessageBytes: number;
  readonly ackTimeoutMs: number;
  readonly encoding: Encoding<CustomMessage>;
  readonly source: string;
}

export function resolveKafkaOptions(options: KafkaTransportOptions): ResolvedKafkaOptions {
  warnAboutUnknownOptions('KafkaTransport', options, OPTION_NAMES);
  return {
    createProducer: producerFactory(options.kafka),
    topic: options.topic ?? (({ envelope }) => `outbox.event.${envelope.aggregateType}`),
    maxMessageBytes: requireWhole('KafkaTransport', 'maxMessageBytes', options.maxMessageBytes ?? 1_000_000),
    ackTimeoutMs: requireWhole('KafkaTransport', 'ackTimeoutMs', options.ackTimeoutMs ?? 30_000),
    encoding: resolveEncoding('KafkaTransport', options.encode, toCustomMessage),
    source: requireSource('KafkaTransport', options.source),
  };
}

function producerFactory(kafka: KafkaTransportOptions['kafka']): ResolvedKafkaOptions['createProducer'] {
  if (typeof kafka === 'function') return kafka;
  if (typeof kafka === 'object' && kafka !== null && 'brokers' in kafka) return kafkaJsProducers(kafka);
  throw new ConfigurationError(
    'KafkaTransport: "kafka" must be KafkaJS options with "brokers", or a function that creates a producer.',
  );
}
