import type { KafkaConsumer, KafkaPosition } from './kafka-server.js';

/** By consumer: the error of a commit that ran out of retries since it last joined its group. */
const FAILURES = new WeakMap<KafkaConsumer, Error | undefined>();

export async function commitOffset(consumer: KafkaConsumer, position: KafkaPosition): Promise<void> {
  try {
    await consumer.commitOffsets([position]);
  } catch (error) {
    if (error instanceof Error && error.name === 'KafkaJSNumberOfRetriesExceeded') {
      if (!FAILURES.has(consumer)) consumer.on('consumer.group_join', () => FAILURES.set(consumer, undefined));
      FAILURES.set(consumer, error);
    }
    throw error;
  }
}

/**
 * After a join that fails halfway, KafkaJS sends heartbeats to the new coordinator but commits to the old one, and each
 * message waits for all retries of its commit. Only another join corrects that.
 */
export function failedCommitOf(consumer: KafkaConsumer | null): Error | undefined {
  return consumer === null ? undefined : FAILURES.get(consumer);
}
