import type { KafkaBatch } from './kafka-producer.js';

/**
 * Counts KafkaJS's internal attempts to send a batch, which it does not report. It calls `messages.reduce()` once per
 * attempt, to assign partitions (producer/groupMessagesPerPartition.js). The count stays 0 if the array is copied or
 * another client is used; the caller must treat that as unknown.
 */
export function countAttempts({ topicMessages: [first] }: KafkaBatch): () => number {
  let attempts = 0;
  Object.defineProperty(first?.messages ?? [], 'reduce', {
    get() {
      attempts += 1;
      return Array.prototype.reduce;
    },
  });
  return () => attempts;
}
