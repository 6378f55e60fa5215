import { ConfigurationError } from '../../core/support/errors.js';
import { warnAboutVersions } from '../../core/support/optional-packages.js';
import { checkOptions, type OptionNames, requireWhole } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type EventEncoder, toCustomMessage } from '../../formats/custom-message.js';
import { resolveEncoding } from '../../formats/encode-batch.js';
import { rethrowWithAdvice } from './kafka-failure.js';
import { followLeaders, type KafkaProducer, rotateBrokers, usableBrokers } from './kafka-producer.js';

/** The connection, topics and limits of KafkaTransport. */
export interface KafkaTransportOptions {
  /**
   * KafkaJS client options (`{ brokers: [...] }`), or a function that creates a producer, such as the result of
   * `platformaticProducer()`. The function is called again after a failure and should return a new producer each time.
   */
  readonly kafka: KafkaJsConfig | (() => KafkaProducer);
  /**
   * The topic. All events of an aggregate must use the same one, and its ordered events are then sent one at a time. If
   * unset, it is `outbox.event.` and the aggregate type.
   */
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

export type ResolvedKafkaOptions = Readonly<ReturnType<typeof resolveKafkaOptions>>;

export function resolveKafkaOptions(options: KafkaTransportOptions) {
  checkOptions('KafkaTransport', options, OPTION_NAMES);
  return {
    createProducer: producerFactory(options.kafka),
    topic: options.topic ?? (({ envelope }) => `outbox.event.${envelope.aggregateType}`),
    maxMessageBytes: requireWhole('KafkaTransport', 'maxMessageBytes', options.maxMessageBytes ?? 1_000_000),
    ackTimeoutMs: requireWhole('KafkaTransport', 'ackTimeoutMs', options.ackTimeoutMs ?? 30_000),
    encoding: resolveEncoding('KafkaTransport', options.encode, toCustomMessage),
    source: requireSource('KafkaTransport', options.source),
  };
}

function producerFactory(kafka: KafkaTransportOptions['kafka']): () => KafkaProducer | Promise<KafkaProducer> {
  if (typeof kafka === 'function') return kafka;
  if (typeof kafka === 'object' && kafka !== null && 'brokers' in kafka) return kafkaJsProducers(kafka);
  throw new ConfigurationError(
    'KafkaTransport: "kafka" must be KafkaJS options with "brokers", or a function that creates a producer.',
  );
}

// biome-ignore lint/suspicious/noTsIgnore: the error exists only in applications without kafkajs
/** @ts-ignore Written as a doc comment so that it reaches the declarations, which must compile without kafkajs. */
export type KafkaJsConfig = import('kafkajs').KafkaConfig;

/**
 * Creates KafkaJS producers without retries and without idempotence. Its retry skips brokers that have already responded,
 * even if a partition has moved to one of them. Its idempotent producer reuses sequence numbers after an error, so that the
 * broker discards new records as duplicates. Both report success.
 */
export function kafkaJsProducers(config: KafkaJsConfig): () => Promise<KafkaProducer> {
  warnAboutVersions('kafkajs');
  let created = 0;
  return async () => {
    const { Kafka, logLevel, Partitioners } = await importKafkaJs();
    const brokers = brokersOf(config, created++);
    // These retries apply only to connecting. KafkaJS's default delays outlast a publish, so an outage would look like
    // a timeout.
    const retry = { initialRetryTime: 50, maxRetryTime: 200, ...config.retry };
    const producer = new Kafka({ logLevel: logLevel.NOTHING, ...config, brokers, retry }).producer({
      idempotent: false,
      retry: { retries: 0 },
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    return {
      acknowledgesEveryRecord: true,
      connect: () => producer.connect().catch(rethrowWithAdvice),
      disconnect: () => producer.disconnect(),
      sendBatch: (batch) => followLeaders(() => producer.sendBatch(batch)).catch(rethrowWithAdvice),
    };
  };
}

function brokersOf({ brokers, socketFactory }: KafkaJsConfig, nth: number): KafkaJsConfig['brokers'] {
  if (!Array.isArray(brokers)) return brokers;
  const hasPort = (address: string): boolean => !address.startsWith('[') && Number(address.split(':')[1]) > 0;
  // A socket factory can give any text a meaning.
  return rotateBrokers(socketFactory === undefined ? usableBrokers(brokers, hasPort) : brokers, nth);
}

/** Uses a try block, because webpack otherwise fails to bundle an application that has another client. */
async function importKafkaJs(): Promise<typeof import('kafkajs')> {
  try {
    return await import('kafkajs');
  } catch (cause) {
    throw new ConfigurationError(
      'KafkaTransport could not load "kafkajs". Install it, or set "kafka" to a function that creates a producer.',
      { cause },
    );
  }
}
