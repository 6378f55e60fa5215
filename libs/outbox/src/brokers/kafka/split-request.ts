import { groupBy } from '../../core/support/runtime/group-by.js';
import type { EncodedEvent } from '../../formats/encoding/encode-batch.js';
import { isAboutTopic, kafkaFailure } from './kafka-failure.js';
import { bytesOf, type KafkaRecord } from './kafka-record.js';

/** The events of one call to the producer. */
export type KafkaRequest = readonly EncodedEvent<KafkaRecord>[];

/** Below the default limits of brokers and clients, in case only some topics accept more. */
const MAX_REQUEST_BYTES = 1_000_000;

/** Each rejection costs a new producer, so more parts per step are cheaper than bisection. */
const PARTS_AFTER_REJECTION = 4;

/** Keeps the order. A record above the limit is sent alone. */
export function splitBySize(entries: KafkaRequest, maxBytes: number): KafkaRequest[] {
  const requests: EncodedEvent<KafkaRecord>[][] = [];
  let freeBytes = 0;
  for (const entry of entries) {
    const bytes = bytesOf(entry.message);
    if (bytes > freeBytes) {
      requests.push([]);
      freeBytes = Math.min(maxBytes, MAX_REQUEST_BYTES);
    }
    requests.at(-1)?.push(entry);
    freeBytes -= bytes;
  }
  return requests;
}

/** Smaller requests that isolate the topic or record which caused the error; none if it applies to the whole request. */
export function splitAfterError(request: KafkaRequest, error: unknown): KafkaRequest[] {
  const isAboutRecord = ['dead', 'defer'].includes(kafkaFailure(error).kind);
  const byTopic = [...groupBy(request, ({ message }) => message.topic).values()];
  if (byTopic.length > 1 && (isAboutRecord || isAboutTopic(error))) return byTopic;
  if (!isAboutRecord || request.length === 1) return [];
  const size = Math.ceil(request.length / PARTS_AFTER_REJECTION);
  return Array.from({ length: Math.ceil(request.length / size) }, (_, part) =>
    request.slice(part * size, (part + 1) * size),
  );
}
