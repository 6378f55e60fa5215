import { Logger } from '@nestjs/common';
import type { KafkaBatch, KafkaProducer } from './kafka-producer.js';
import { groupByKey, type KafkaRecord, toTopicMessages } from './kafka-record.js';

/** librdkafka's `ERR__INVALID_ARG`. */
const INVALID_ARGUMENT = -186;

interface ConfluentProducer extends KafkaProducer {
  _getInternalClient?(): { readonly globalConfig?: Readonly<Record<string, unknown>> } | null;
}

/** Confluent's client throws this before it sends anything. The error identifies it even behind a wrapper. */
export function rejectsSendOptions(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === INVALID_ARGUMENT;
}

/** Its `acks` are fixed when the producer is created, so the transport cannot raise them. */
export function warnAboutWeakAcks(producer: ConfluentProducer): void {
  const config = producer._getInternalClient?.()?.globalConfig;
  const acks = String(config?.acks ?? config?.['request.required.acks']);
  if (acks !== '0' && acks !== '1') return;
  new Logger('Outbox').warn(`KafkaTransport: a producer with acks=${acks} can lose events. Set "acks" to -1.`);
}

/** librdkafka stores or rejects each record individually, so a record is sent only after its key's previous one is stored. */
export async function sendThroughConfluent(producer: KafkaProducer, records: readonly KafkaRecord[]): Promise<void> {
  const groups = groupByKey(records);
  for (let position = 0; ; position += 1) {
    const wave = groups.flatMap((group) => group[position] ?? []);
    if (wave.length === 0) return;
    await producer.sendBatch({ topicMessages: toTopicMessages(wave) } as KafkaBatch); // without `acks` and `timeout`
  }
}
