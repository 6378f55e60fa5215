import { Logger } from '@nestjs/common';
import { pause } from '../../../runtime/index.js';
import type { KafkaServer } from './kafka-server.js';

const TOPIC_CREATION_DELAYS_MS = [100, 400, 1500, 4000];

/**
 * Reads the inbox's topics from their start wherever the group has no committed offset. KafkaJS's default is the end, looked
 * up again after each restart or rebalance, which skips everything that arrives before a partition's first commit.
 *
 * @param patterns of the guarded event handlers, as JSON. Other topics keep the default: nothing deduplicates them.
 */
export function subscribeWithoutGaps(server: KafkaServer, patterns: readonly string[]): void {
  const { fromBeginning } = server.options.subscribe ?? {};
  if (fromBeginning === false) commitStartOffsets(server);
  const bindEvents = server.bindEvents.bind(server);
  server.bindEvents = (consumer) => {
    const { subscribe } = consumer;
    consumer.subscribe = async (subscription) => {
      await untilTopicsExist(() => subscribe.call(consumer, subscription));
      const topics = subscription.topics.filter((topic) => patterns.includes(JSON.stringify(topic)));
      if (fromBeginning === undefined) await subscribe.call(consumer, { topics, fromBeginning: true });
    };
    return bindEvents(consumer).finally(() => {
      consumer.subscribe = subscribe;
    });
  };
}

/** An explicit `false` is respected, but a partition's position is committed before its first message is handled. */
function commitStartOffsets(server: KafkaServer): void {
  new Logger('Inbox').warn(
    `Kafka group "${server.groupId}" has "fromBeginning: false". Until it has received a first message from a partition, it skips events that arrive there while it is not running. Remove the option to receive every event.`,
  );
  const committed = new Set<string>();
  const handleMessage = server.handleMessage.bind(server);
  server.handleMessage = async (delivery) => {
    const { topic, partition, message } = delivery;
    const name = `${topic} ${partition}`;
    if (!committed.has(name)) await server.consumer?.commitOffsets([{ topic, partition, offset: message.offset }]);
    committed.add(name);
    return handleMessage(delivery);
  };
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
