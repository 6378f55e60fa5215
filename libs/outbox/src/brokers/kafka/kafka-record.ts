import { inspect } from 'node:util';
import { groupBy } from '../../core/support/group-by.js';
import { wallClockMs } from '../../core/support/timing.js';
import type { Dead } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';
import { isDead, prefixedHeaders, toCloudEventMessage } from '../../formats/cloud-event-message.js';
import type { KafkaBatch, KafkaMessage } from './kafka-producer.js';
import type { ResolvedKafkaOptions } from './kafka-transport-options.js';

/** Upper bounds for the framing of a record, including a batch header, and for the length of each field. */
const RECORD_OVERHEAD_BYTES = 82;
const FIELD_OVERHEAD_BYTES = 5;

export interface KafkaRecord extends Omit<KafkaMessage, 'timestamp'> {
  readonly topic: string;
}

/** Encodes an event in the binary mode of the CloudEvents Kafka binding. */
export function toKafkaRecord(event: OutgoingEvent, options: ResolvedKafkaOptions): KafkaRecord | Dead {
  const message = toCloudEventMessage(event, options.source);
  if (isDead(message)) return message;
  const { contentType, body } = message;
  if (body.length > options.maxMessageBytes) {
    return {
      kind: 'dead',
      error: `its payload has ${body.length} bytes, but the limit is ${options.maxMessageBytes}.`,
    };
  }
  const topic = options.topic(event);
  const headers = { 'content-type': contentType, ...prefixedHeaders(message, 'ce_') };
  return rejectInvalidTopic(topic) ?? { topic, key: event.envelope.aggregateId, value: body, headers };
}

/** An upper bound of the record's size on the wire. */
export function bytesOf({ key, value, headers }: KafkaRecord): number {
  const fields = [key, value, ...Object.entries(headers).flat()];
  return fields.reduce((sum, field) => sum + Buffer.byteLength(field) + FIELD_OVERHEAD_BYTES, RECORD_OVERHEAD_BYTES);
}

/** Groups records by topic and key, so that each group goes to a single partition. */
export function groupByKey(records: readonly KafkaRecord[]): (readonly KafkaRecord[])[] {
  return [...groupBy(records, ({ topic, key }) => `${topic} ${key}`).values()];
}

/** Returns new objects on each call, because Confluent's client modifies the messages that it is given. */
export function toTopicMessages(records: readonly KafkaRecord[]): KafkaBatch['topicMessages'] {
  // Retention counts from this timestamp. With the event's own time, Kafka could delete a replayed event at once.
  const timestamp = String(Math.floor(wallClockMs()));
  return [...groupBy(records, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
    topic,
    messages: ofTopic.map(({ key, value, headers }) => ({ key, value, headers, timestamp })),
  }));
}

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
