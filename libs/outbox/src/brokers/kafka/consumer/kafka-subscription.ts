import { Logger } from '@nestjs/common';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { pause } from '../../../core/support/runtime/wait.js';
import type { KafkaConsumer, KafkaDelivery, KafkaServer } from './kafka-server.js';

const TOPIC_CREATION_DELAYS_MS = [100, 400, 1500, 4000];

/**
 * Reads the inbox's topics from their start wherever the group has no committed offset. KafkaJS's default is the end, looked
 * up again after each restart or rebalance, which skips everything that arrives before a partition's first commit.
 */
export class KafkaSubscription {
  private readonly fromBeginning: boolean | undefined;
  private readonly committedPartitions = new Set<string>();

  /** @param topics of the guarded event handlers. Other topics keep the default, because nothing deduplicates them. */
  constructor(
    private readonly server: KafkaServer,
    private readonly topics: ReadonlySet<unknown>,
  ) {
    this.fromBeginning = server.options.subscribe?.fromBeginning;
    if (this.fromBeginning !== false) return;
    new Logger('Inbox').warn(
      `Kafka group "${server.groupId}" has "fromBeginning: false". Until it has received a first message from a partition, it skips events that arrive there while it is not running. Remove the option to receive every event.`,
    );
  }

  /** Replaces `consumer.subscribe` while `bindEvents` runs. */
  async subscribe(consumer: KafkaConsumer, bindEvents: () => Promise<void>): Promise<void> {
    const original = consumer.subscribe;
    wrapMethod(consumer, 'subscribe', (subscribe) => async (subscription) => {
      await untilTopicsExist(() => subscribe(subscription));
      const topics = subscription.topics.filter((topic) => this.topics.has(topic));
      if (this.fromBeginning === undefined) await subscribe({ topics, fromBeginning: true });
    });
    try {
      await bindEvents();
    } finally {
      consumer.subscribe = original;
    }
  }

  /** An explicit `false` is respected, but a partition's position is committed before its first message is handled. */
  async commitStartOffset({ topic, partition, message }: KafkaDelivery): Promise<void> {
    const name = `${topic} ${partition}`;
    if (this.fromBeginning !== false || this.committedPartitions.has(name)) return;
    await this.server.consumer?.commitOffsets([{ topic, partition, offset: message.offset }]);
    this.committedPartitions.add(name);
  }
}

/** While a KRaft cluster creates a topic automatically, it responds with an error that KafkaJS does not retry. */
async function untilTopicsExist(subscribe: () => Promise<void>): Promise<void> {
  for (const delayMs of TOPIC_CREATION_DELAYS_MS) {
    try {
      return await subscribe();
    } catch (error) {
      if (!(error instanceof Error && 'type' in error && error.type === 'UNKNOWN_TOPIC_OR_PARTITION')) throw error;
    }
    await pause(delayMs);
  }
  return subscribe();
}
