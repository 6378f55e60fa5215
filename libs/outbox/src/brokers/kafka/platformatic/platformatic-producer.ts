import {
  murmur2,
  Producer,
  type ProducerOptions,
  ProtocolError,
  stringSerializer,
  UserError,
} from '@platformatic/kafka';
import { ConfigurationError } from '../../../core/support/errors.js';
import { warnAboutVersions } from '../../../core/support/optional-packages.js';
import { isStaleMetadata, rethrowWithAdvice } from '../kafka-failure.js';
import { followLeaders, type KafkaBatch, type KafkaProducer, rotateBrokers, usableBrokers } from '../kafka-producer.js';

type Client = Producer<string, Buffer, string, string>;

/** Producer options of `@platformatic/kafka`, without those that the delivery guarantee depends on. */
export type PlatformaticProducerOptions = Omit<
  ProducerOptions<string, Buffer, string, string>,
  | 'acks'
  | 'idempotent'
  | 'retries'
  | 'repeatOnStaleMetadata'
  | 'serializers'
  | 'registry'
  | 'transactionalId'
  | 'producerId'
  | 'producerEpoch'
>;

/**
 * Returns a value for the `kafka` option of KafkaTransport that publishes with `@platformatic/kafka`.
 *
 * @throws ConfigurationError when `clientId` or `bootstrapBrokers` is missing.
 */
export function platformaticProducer(options: PlatformaticProducerOptions): () => KafkaProducer {
  warnAboutVersions('@platformatic/kafka');
  if (!options?.clientId || !Array.isArray(options.bootstrapBrokers) || options.bootstrapBrokers.length === 0) {
    throw new ConfigurationError('platformaticProducer() needs a "clientId" and a non-empty array "bootstrapBrokers".');
  }
  let created = 0;
  return () => {
    const client: Client = new Producer({
      autocreateTopics: true,
      ...options,
      // The Java client's partitioning, as in KafkaJS. This client's default would move aggregates to other partitions.
      partitioner: options.partitioner ?? (({ key = '' }) => murmur2(Buffer.from(key)) & 0x7fff_ffff),
      // The cast is safe, because both functions keep the type of the elements.
      bootstrapBrokers: rotateBrokers(
        usableBrokers<unknown>(options.bootstrapBrokers),
        created++,
      ) as typeof options.bootstrapBrokers,
      serializers: { key: stringSerializer, headerKey: stringSerializer, headerValue: stringSerializer },
      idempotent: false,
      // The client's own retry would send the whole request to the new leader of the first record.
      retries: 0,
      repeatOnStaleMetadata: false,
    });
    return {
      acknowledgesEveryRecord: true,
      connect: async () => void (await client.metadata({ topics: [] }).catch(rethrowWithAdvice)),
      disconnect: () => client.close(),
      sendBatch: (batch) => followLeaders(() => sendBatch(client, batch)),
    };
  };
}

async function sendBatch(client: Client, { topicMessages, acks }: KafkaBatch): Promise<void> {
  const messages = topicMessages.flatMap(({ topic, messages: ofTopic }) =>
    ofTopic.map((message) => ({ ...message, topic, timestamp: BigInt(message.timestamp) })),
  );
  const topics = topicMessages.map(({ topic }) => topic);
  await client.metadata({ topics }).catch((cause: unknown) => {
    // The client reports an unknown topic without the protocol's error code.
    throw cause instanceof UserError ? new ProtocolError('UNKNOWN_TOPIC_OR_PARTITION', null, { cause }) : cause;
  });
  try {
    await client.send({ messages, acks });
  } catch (error) {
    // Avoid clearMetadata(), because concurrent sends rely on the cached entries of their topics.
    if (isStaleMetadata(error)) await client.metadata({ topics, forceUpdate: true });
    throw error;
  }
}
