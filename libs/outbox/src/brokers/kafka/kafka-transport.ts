import { groupBy } from '../../core/support/group-by.js';
import { describeError } from '../../core/support/log-text.js';
import { untilAborted } from '../../core/support/timing.js';
import { delivered, held, type PublishOutcome, withCause } from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { type EncodedEvent, encodeBatch, orderedKey } from '../../formats/encode-batch.js';
import { LazyConnection, unanswered } from '../shared/sending/lazy-connection.js';
import { isAboutTopic, kafkaFailure } from './kafka-failure.js';
import { bytesOf, type KafkaRecord, toKafkaRecord } from './kafka-record.js';
import {
  type KafkaTransportOptions,
  type ResolvedKafkaOptions,
  resolveKafkaOptions,
} from './kafka-transport-options.js';
import { ProducerSession } from './producer-session.js';

/**
 * Publishes to Kafka with the aggregate's id as key, so that a partition holds each aggregate in order. `delivered`
 * means that all in-sync replicas have the record.
 *
 * The payload is the value; the CloudEvents attributes are headers with the prefix `ce_`.
 */
export class KafkaTransport implements Transport {
  readonly capabilities: TransportCapabilities;
  readonly #options: ResolvedKafkaOptions;
  readonly #lazyConnection: LazyConnection<ProducerSession>;
  #discarded: ProducerSession | undefined;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: KafkaTransportOptions) {
    this.#options = resolveKafkaOptions(options);
    // Kafka accepts or rejects a batch per partition. Only the default topic is sure to keep an aggregate in one
    // partition.
    this.capabilities = { batch: true, keepsOrderPerKey: options.topic === undefined, deduplicates: false };
    this.#lazyConnection = new LazyConnection({ open: () => this.#open(), close: (session) => session.end() });
  }

  async connect(): Promise<void> {
    await this.#lazyConnection.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) => this.#publish(events, signal));
  }

  #publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#lazyConnection.publish(batch, signal, async () => {
      const { encoded, outcomes } = encodeBatch(batch, (event) => toKafkaRecord(event, this.#options));
      const sending = this.#sendInOrder(splitBySize(encoded, this.#options.maxMessageBytes), outcomes, signal);
      await untilAborted(sending, signal, () => undefined);
      return batch.map((event) => outcomes.get(event) ?? unanswered);
    });
  }

  close(): Promise<void> {
    return this.#lazyConnection.close();
  }

  async #open(): Promise<ProducerSession> {
    const session = new ProducerSession(await this.#options.createProducer());
    // A user's function may return the same producer again, which has to finish disconnecting first.
    if (session.producer === this.#discarded?.producer) await this.#discarded.end();
    await session.connect();
    return session;
  }

  /** Records an outcome for each event. After a failed event, the later ones of its aggregate are held. */
  async #sendInOrder(
    requests: KafkaRequest[],
    outcomes: Map<OutgoingEvent, PublishOutcome>,
    signal: AbortSignal,
  ): Promise<void> {
    const stopped = new Set<string | undefined>();
    for (let next = requests.shift(); next !== undefined && !signal.aborted; next = requests.shift()) {
      for (const { event } of next) if (stopped.has(orderedKey(event))) outcomes.set(event, held);
      const request = next.filter(({ event }) => !outcomes.has(event));
      const result = request.length === 0 ? [] : await this.#send(request, signal);
      if (Array.isArray(result)) {
        requests.unshift(...result);
        continue;
      }
      for (const { event } of request) {
        outcomes.set(event, result);
        if (result !== delivered && orderedKey(event) !== undefined) stopped.add(orderedKey(event));
      }
    }
  }

  /** Resolves with the outcome of the whole request, or with the requests to send in its place. */
  async #send(request: KafkaRequest, signal: AbortSignal): Promise<PublishOutcome | KafkaRequest[]> {
    let session: ProducerSession;
    try {
      session = await this.#lazyConnection.get();
    } catch (error) {
      return withCause({ kind: 'unreachable', error: `Kafka cannot be reached: ${describeError(error)}` }, error);
    }
    if (signal.aborted) return [request];
    try {
      const records = request.map(({ message }) => message);
      const sending = session.send(records, this.#options.ackTimeoutMs);
      return (await untilAborted(sending, signal, () => this.#discard(session))) === 'stored' ? delivered : [request];
    } catch (error) {
      this.#discard(session);
      const parts = splitAfterError(request, error);
      return parts.length > 0 ? parts : kafkaFailure(error, request[0]?.message.topic);
    }
  }

  /** After an error or a timeout, the producer's connections, metadata and sequence numbers are all in doubt. */
  #discard(session: ProducerSession): void {
    this.#lazyConnection.drop(session);
    this.#discarded = session;
    void session.end();
  }
}

/** The events of one call to the producer. */
export type KafkaRequest = readonly EncodedEvent<KafkaRecord>[];

/** Stays below the default request limits of brokers and clients, because only some topics may accept more. */
const MAX_REQUEST_BYTES = 1_000_000;

/** How many parts a rejected request is split into. Halving causes more rejections, and each costs a producer. */
const PARTS_AFTER_REJECTION = 4;

/** Splits the records, in order, into requests within the size limit. A record above the limit is sent alone. */
function splitBySize(entries: KafkaRequest, maxBytes: number): KafkaRequest[] {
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

/** Splits a request to isolate the topic or record that caused the error. Empty if splitting cannot help. */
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
