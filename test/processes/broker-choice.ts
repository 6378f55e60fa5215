import { connect } from 'node:net';
import { Kafka, type KafkaConfig, logLevel } from 'kafkajs';
import type { Transport } from 'nestjs-transactional-outbox';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';

/** A broker and the place in it that a test publishes to. */
export interface BrokerChoice {
  readonly kind: 'redis-streams' | 'rabbitmq' | 'kafka' | 'jetstream' | 'sqs';
  readonly url: string;
  /** Stream, exchange and queue, stream and subject, or address of the queue; with Kafka the topic is that of orders. */
  readonly place: string;
}

export const ACCOUNT = { region: 'eu-central-1', credentials: { accessKeyId: 'test', secretAccessKey: 'test' } };

export function transportOf({ kind, url, place }: BrokerChoice): Transport {
  switch (kind) {
    case 'redis-streams':
      return new RedisStreamsTransport({ redis: url, stream: () => place });
    case 'rabbitmq':
      return new RabbitmqTransport({ url, exchange: place, format: 'cloudevents' });
    case 'kafka': {
      // As long as a publish may take; a producer that is given up stays connected until its request is over.
      const client = new Kafka({ ...kafkaThrough(url), requestTimeout: 1500 });
      return new KafkaTransport({ kafka: () => client.producer({ retry: { retries: 1 } }) });
    }
    case 'jetstream':
      return new NatsTransport({ nats: url, subject: () => `${place}.order` });
    case 'sqs':
      return new SqsTransport({ queueUrl: place, sqs: { ...ACCOUNT, endpoint: url, useQueueUrlAsEndpoint: false } });
  }
}

/** Brokers tell their clients where else to connect; whatever that is, they connect to this address. */
function kafkaThrough(url: string): KafkaConfig {
  const { hostname, port, host } = new URL(url);
  return {
    brokers: [host],
    logLevel: logLevel.NOTHING,
    socketFactory: ({ onConnect }) => connect({ host: hostname, port: Number(port) }, onConnect),
  };
}
