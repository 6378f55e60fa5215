import { inspect } from 'node:util';
import type { Dead } from '../publish-outcome.js';

const TOPIC_NAME = /^(?!\.{1,2}$)[\w.-]{1,249}$/;

/** The outcome for a topic name that Kafka never accepts; undefined for a valid one. */
export function rejectInvalidTopic(topic: unknown): Dead | undefined {
  if (typeof topic === 'string' && TOPIC_NAME.test(topic)) return undefined;
  return {
    kind: 'dead',
    error: `${inspect(topic, { maxStringLength: 260 })} is not a valid Kafka topic. Use 1 to 249 ASCII letters, digits, ".", "_" or "-".`,
  };
}
