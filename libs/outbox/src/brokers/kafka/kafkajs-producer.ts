import { ConfigurationError } from '../../core/support/errors.js';
import { followLeaders, type KafkaProducer, rotateBrokers } from './kafka-producer.js';

// biome-ignore lint/suspicious/noTsIgnore: the error exists only in applications without kafkajs
/** @ts-ignore Written as a doc comment so that it reaches the declarations, which must compile without kafkajs. */
export type KafkaJsConfig = import('kafkajs').KafkaConfig;

/**
 * Creates KafkaJS producers without retries and without idempotence. Its retry skips brokers that have already responded,
 * even if a partition has moved to one of them. Its idempotent producer reuses sequence numbers after an error, so that the
 * broker discards new records as duplicates. Both report success.
 */
export function kafkaJsProducers(config: KafkaJsConfig): () => Promise<KafkaProducer> {
  let created = 0;
  return async () => {
    const { Kafka, logLevel, Partitioners } = await import('kafkajs').catch((cause: unknown) => {
      throw new ConfigurationError(
        'KafkaTransport could not load "kafkajs". Install it, or set "kafka" to a function that creates a producer.',
        { cause },
      );
    });
    const brokers = Array.isArray(config.brokers) ? rotateBrokers(config.brokers, created++) : config.brokers;
    // For connecting only. KafkaJS's default delays outlast a publish, so an outage would look like a timeout.
    const retry = { initialRetryTime: 50, maxRetryTime: 200, ...config.retry };
    const producer = new Kafka({ logLevel: logLevel.NOTHING, ...config, brokers, retry }).producer({
      idempotent: false,
      retry: { retries: 0 },
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    return {
      acknowledgesEveryRecord: true,
      connect: () => producer.connect(),
      disconnect: () => producer.disconnect(),
      sendBatch: (batch) => followLeaders(() => producer.sendBatch(batch)),
    };
  };
}
