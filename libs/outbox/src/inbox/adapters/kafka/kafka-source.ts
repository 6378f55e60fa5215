import type { RawMessage } from '../../../store/inbox/index.js';
import type { MessageSource } from '../../core/message-source.js';
import { commitOffset } from './kafka-commit.js';
import { contentOf, type KafkaRecord } from './kafka-record.js';
import type { KafkaConsumer, KafkaDelivery, KafkaPosition } from './kafka-server.js';

/** What is used of `KafkaContext`. */
interface KafkaContext {
  getMessage(): KafkaRecord & { readonly offset: string };
  getTopic(): string;
  getPartition(): number;
  getConsumer(): KafkaConsumer;
  getHeartbeat?(): KafkaDelivery['heartbeat'];
}

/** Keyed by the message's `heartbeat` function, the one object that Nest passes on unchanged from KafkaJS. */
const SEEKS = new WeakMap<object, () => void>();

/** Messages of Nest's Kafka server with `run: { autoCommit: false }`. */
export const kafkaSource: MessageSource = {
  name: 'Kafka',
  redelivers: true,
  isSourceOf: (context) => 'getPartition' in context && 'getConsumer' in context,
  raw(context): RawMessage {
    const kafka = context as KafkaContext;
    const { offset } = kafka.getMessage();
    const { headers, body } = contentOf(kafka.getMessage());
    return {
      source: `Kafka topic "${kafka.getTopic()}", partition ${kafka.getPartition()}, offset ${offset}`,
      contentType: headers['content-type'] ?? '',
      headers,
      body,
    };
  },
  async accept(context) {
    const { topic, partition, offset } = positionOf(context as KafkaContext);
    const next = String(BigInt(offset) + 1n);
    await commitOffset((context as KafkaContext).getConsumer(), { topic, partition, offset: next });
  },
  /**
   * An error would make KafkaJS try again on its own and then stop the consumer. So the partition is put back to this
   * message and rests; the others go on. What comes behind it waits, because offsets are committed in order.
   */
  deliverAgain(context, delayMs) {
    const consumer = (context as KafkaContext).getConsumer();
    const position = positionOf(context as KafkaContext);
    const partitions = [{ topic: position.topic, partitions: [position.partition] }];
    const seek = (): void => consumer.seek(position);
    SEEKS.set((context as KafkaContext).getHeartbeat?.() ?? context, seek);
    seek();
    consumer.pause(partitions);
    setTimeout(() => {
      try {
        consumer.resume(partitions);
      } catch {
        // The consumer has ended or left the group; whoever gets the partition starts at the committed offset.
      }
    }, delayMs).unref();
  },
};

/**
 * Call it when all handlers and interceptors have returned, because KafkaJS then advances past the message. If the leader
 * has moved, the new leader's fetcher may have used up the first seek by then, and the failed message would be skipped.
 */
export function repeatSeek({ heartbeat }: KafkaDelivery): void {
  SEEKS.get(heartbeat)?.();
}

function positionOf(kafka: KafkaContext): KafkaPosition {
  return { topic: kafka.getTopic(), partition: kafka.getPartition(), offset: kafka.getMessage().offset };
}
