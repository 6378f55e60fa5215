import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { withDeadline } from '../../core/support/deadline.js';
import { ConfigurationError, DeliveryError } from '../../core/support/errors.js';
import type { KafkaBatch, KafkaProducer } from './kafka-producer.js';
import { groupByKey, type KafkaRecord, toTopicMessages } from './kafka-record.js';

const DISCONNECT_TIMEOUT_MS = 3000;

/** One producer from `connect()` to `disconnect()`. */
export class ProducerSession {
  readonly #ended = new AbortController();
  #ending: Promise<void> | undefined;

  constructor(readonly producer: KafkaProducer) {}

  async connect(): Promise<void> {
    try {
      await this.producer.connect();
      refuseWeakAcks(this.producer);
    } catch (error) {
      await this.end(); // it may have connected to some brokers
      throw error;
    }
  }

  /** Resolves with `unsent` if the session ended before the records were handed to the producer. */
  async send(records: readonly KafkaRecord[], timeoutMs: number): Promise<'stored' | 'unsent'> {
    const { signal } = this.#ended;
    let result: 'stored' | 'unsent' | undefined;
    try {
      result = await ProducerGuard.of(this.producer).send(records, timeoutMs, signal);
      return result;
    } finally {
      // KafkaJS reconnects for a send that was in progress when the session ended.
      if (signal.aborted && result !== 'unsent') void this.#disconnect();
    }
  }

  /** Never rejects. */
  async end(): Promise<void> {
    this.#ended.abort();
    this.#ending ??= this.#disconnect();
    await this.#ending;
  }

  async #disconnect(): Promise<void> {
    try {
      await withDeadline('Kafka', DISCONNECT_TIMEOUT_MS, Promise.resolve(this.producer.disconnect()));
    } catch {
      // A failed disconnect changes no outcome, and the client closes its sockets when their requests time out.
    }
  }
}

/** All in-sync replicas. */
const ACKS_ALL = -1;

/** One guard per producer, which owns the sequence numbers. Several sessions and transports may share a producer. */
const GUARDS = new WeakMap<KafkaProducer, ProducerGuard>();

/**
 * Guarantees that a send succeeds only if each record's partition stored it, whatever retry and idempotence settings a
 * user's KafkaJS producer has (see `kafkaJsProducers` for the two defects). Records in doubt are sent again.
 */
class ProducerGuard {
  #queue: Promise<unknown> = Promise.resolve();
  #isConfluent = false;
  /** Send one key per request, because the last send may have skipped a partition without reporting it. */
  #sendsByKey = false;
  /** Partitions that have acknowledged since the last error; undefined before the first error. */
  #realigned: Set<string> | undefined;

  private constructor(private readonly producer: KafkaProducer & { isIdempotent?(): boolean }) {}

  static of(producer: KafkaProducer): ProducerGuard {
    const guard = GUARDS.get(producer) ?? new ProducerGuard(producer);
    GUARDS.set(producer, guard);
    return guard;
  }

  /** Resolves with `unsent` if `signal` aborts while the records wait for an earlier send. */
  send(records: readonly KafkaRecord[], timeoutMs: number, signal: AbortSignal): Promise<'stored' | 'unsent'> {
    const send = async (): Promise<'stored' | 'unsent'> => {
      if (signal.aborted) return 'unsent';
      await this.#sendNow(records, timeoutMs);
      return 'stored';
    };
    if (!this.#mayReuseSequences) return send();
    // Send one batch at a time: a concurrent batch would take the sequence numbers of a batch being retried.
    const sending = this.#queue.then(send);
    // After an error, the caller gets a turn of the event loop to abort the waiting sends.
    this.#queue = sending.catch(() => yieldToEventLoop());
    return sending;
  }

  get #mayReuseSequences(): boolean {
    return !this.producer.acknowledgesEveryRecord && !this.#isConfluent && this.producer.isIdempotent?.() !== false;
  }

  async #sendNow(records: readonly KafkaRecord[], timeoutMs: number): Promise<unknown> {
    if (this.#isConfluent) return sendThroughConfluent(this.producer, records);
    try {
      if (this.producer.acknowledgesEveryRecord) return await this.producer.sendBatch(toBatch(records, timeoutMs));
      return await this.#sendUntilProven(records, timeoutMs);
    } catch (error) {
      this.#realigned = new Set();
      if (!rejectsSendOptions(error)) throw error;
    }
    this.#isConfluent = true;
    return sendThroughConfluent(this.producer, records);
  }

  /** Resends records in doubt, one key per request if needed: a retry cannot skip a request's only partition. */
  async #sendUntilProven(records: readonly KafkaRecord[], timeoutMs: number): Promise<void> {
    const pending = groupByKey(records);
    const allKeys = pending.length;
    while (pending.length > 0) {
      const keys = this.#sendsByKey ? 1 : pending.length;
      const batch = toBatch(keys === allKeys ? records : pending.slice(0, keys).flat(), timeoutMs);
      const attempts = countAttempts(batch);
      const result = await this.producer.sendBatch(batch);
      const partitions = partitionsOf(result);
      const isOtherClient = attempts() === 0 && partitions.length === 0;
      this.#sendsByKey = attempts() !== 1 && !isOtherClient;
      // KafkaJS also skips a partition that does not exist, which a custom partitioner can return.
      if (attempts() > 0 && Array.isArray(result) && result.length === 0)
        throw new DeliveryError('No partition responded.');
      if (this.#sendsByKey && keys > Math.max(1, partitions.length)) this.#realigned = new Set();
      else if (this.#wereAligned(partitions)) pending.splice(0, keys);
    }
  }

  /**
   * After an error, the broker may be one request ahead of the producer's sequence number. It then acknowledges the
   * partition's next request without storing it, which aligns the two. So that first acknowledgement proves nothing.
   */
  #wereAligned(partitions: readonly string[]): boolean {
    const realigned = this.#realigned;
    if (realigned === undefined || !this.#mayReuseSequences) return true;
    const before = realigned.size;
    for (const partition of partitions) realigned.add(partition);
    return realigned.size === before;
  }
}

function toBatch(records: readonly KafkaRecord[], timeout: number): KafkaBatch {
  return { topicMessages: toTopicMessages(records), acks: ACKS_ALL, timeout };
}

/** The distinct partitions in KafkaJS's `RecordMetadata[]`; none for any other result. */
function partitionsOf(result: unknown): string[] {
  if (!Array.isArray(result)) return [];
  const entries: readonly ({ readonly topicName?: string; readonly partition?: number } | undefined)[] = result;
  if (entries.some((entry) => entry?.topicName === undefined)) return [];
  return [...new Set(entries.map((entry) => `${entry?.topicName} ${entry?.partition}`))];
}

/**
 * Counts KafkaJS's internal attempts to send a batch, which it does not report. It calls `messages.reduce()` once per
 * attempt, to assign partitions (producer/groupMessagesPerPartition.js). The count stays 0 if the array is copied or
 * another client is used; the caller must treat that as unknown.
 */
function countAttempts({ topicMessages: [first] }: KafkaBatch): () => number {
  let attempts = 0;
  Object.defineProperty(first?.messages ?? [], 'reduce', {
    get() {
      attempts += 1;
      return Array.prototype.reduce;
    },
  });
  return () => attempts;
}

/** librdkafka's `ERR__INVALID_ARG`. */
const INVALID_ARGUMENT = -186;

interface ConfluentProducer extends KafkaProducer {
  _getInternalClient?(): { readonly globalConfig?: Readonly<Record<string, unknown>> } | null;
}

/** Detects Confluent's client, even behind a wrapper, by the error that it throws before it sends anything. */
function rejectsSendOptions(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === INVALID_ARGUMENT;
}

/** The `acks` of Confluent's client are fixed when the producer is created, so the transport cannot raise them. */
function refuseWeakAcks(producer: ConfluentProducer): void {
  const config = producer._getInternalClient?.()?.globalConfig;
  const acks = String(config?.acks ?? config?.['request.required.acks']);
  if (acks !== '0' && acks !== '1') return;
  throw new ConfigurationError(`KafkaTransport: a producer with acks=${acks} can lose events. Set "acks" to -1.`);
}

/** librdkafka stores or rejects each record individually, so a record is sent only after its key's previous one is stored. */
async function sendThroughConfluent(producer: KafkaProducer, records: readonly KafkaRecord[]): Promise<void> {
  const groups = groupByKey(records);
  for (let position = 0; ; position += 1) {
    const wave = groups.flatMap((group) => group[position] ?? []);
    if (wave.length === 0) return;
    await producer.sendBatch({ topicMessages: toTopicMessages(wave) } as KafkaBatch); // without `acks` and `timeout`
  }
}
