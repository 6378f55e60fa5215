import { withDeadline } from '../../core/support/runtime/with-deadline.js';
import type { KafkaProducer } from './kafka-producer.js';
import type { KafkaRecord } from './kafka-record.js';
import { ProducerGuard } from './producer-guard.js';

const DISCONNECT_TIMEOUT_MS = 3000;

/** One producer from `connect()` to `disconnect()`. */
export class ProducerSession {
  readonly #ended = new AbortController();
  #ending: Promise<void> | undefined;

  constructor(readonly producer: KafkaProducer) {}

  async connect(): Promise<void> {
    try {
      await this.producer.connect();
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
      // No outcome depends on it, and the client closes its sockets when their requests time out.
    }
  }
}
