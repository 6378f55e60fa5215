import { inspect } from 'node:util';
import type { Dead } from '../../core/transport/publish-outcome.js';

const TOPIC_NAME = /^(?!\.{1,2}$)[\w.-]{1,249}$/;

/** Only brokers write to these. */
const INTERNAL_TOPICS = new Set<unknown>([
  '__consumer_offsets',
  '__transaction_state',
  '__share_group_state',
  '__cluster_metadata',
]);

/** The outcome for a topic name that Kafka never accepts; undefined for a valid one. */
export function rejectInvalidTopic(topic: unknown): Dead | undefined {
  if (INTERNAL_TOPICS.has(topic)) return { kind: 'dead', error: `the topic ${inspect(topic)} is reserved by Kafka.` };
  if (typeof topic === 'string' && TOPIC_NAME.test(topic)) return undefined;
  return {
    kind: 'dead',
    error: `${inspect(topic, { maxStringLength: 260 })} is not a valid Kafka topic. Use 1 to 249 ASCII letters, digits, ".", "_" or "-".`,
  };
}
