import { ConfigurationError } from '../../core/support/errors.js';
import { pause } from '../../core/support/timing.js';
import { isStaleMetadata } from './kafka-failure.js';

/**
 * The producer methods that the transport uses, in the form that KafkaJS defines.
 *
 * A wrapper around a KafkaJS producer, for example for metrics, should pass the argument of `sendBatch` on unchanged and
 * return the result. The transport detects retries through the `messages` arrays in that argument. With copies of them it
 * has to send one request per key, which is slower. Also pass on `isIdempotent()`, or the transport runs one request
 * at a time.
 */
export interface KafkaProducer {
  /**
   * Set to true if `sendBatch` resolves only after every record was acknowledged, keeps the order of each key, and may be
   * called concurrently. Otherwise the transport checks each result, because KafkaJS's retries do not guarantee this.
   */
  readonly acknowledgesEveryRecord?: boolean;
  /** Resolves when a broker responds. */
  connect(): Promise<void>;
  /** Resolves when the connections are closed. */
  disconnect(): Promise<void>;
  /** Resolves when the brokers have acknowledged all messages. */
  sendBatch(batch: {
    readonly topicMessages: { topic: string; messages: KafkaMessage[] }[];
    /** -1 waits for all in-sync replicas. */
    readonly acks: number;
    /** Milliseconds that the broker may take. */
    readonly timeout: number;
  }): Promise<unknown>;
}

/** An event as a Kafka message. */
export interface KafkaMessage {
  readonly key: string;
  readonly value: Buffer;
  readonly headers: Record<string, string>;
  /** Time of publishing, in milliseconds since 1970. */
  readonly timestamp: string;
}

export type KafkaBatch = Parameters<KafkaProducer['sendBatch']>[0];

const LEADER_RETRY_DELAYS_MS = [50, 200, 500, 1000];

/** Repeats a whole request while a leader moves or a topic is being created, so that neither spends an attempt. */
export async function followLeaders(send: () => Promise<unknown>): Promise<unknown> {
  for (const delayMs of LEADER_RETRY_DELAYS_MS) {
    try {
      return await send();
    } catch (error) {
      if (!isStaleMetadata(error)) throw error;
    }
    await pause(delayMs);
  }
  return send();
}

/**
 * The bootstrap list for the nth producer. Clients start with the first broker and stay with it if it accepts the
 * connection, so a frozen first broker would otherwise block every new producer.
 */
export function rotateBrokers<Broker>(brokers: readonly Broker[], nth: number): Broker[] {
  const first = nth % brokers.length;
  return [...brokers.slice(first), ...brokers.slice(0, first)];
}

/**
 * Splits entries in the form of `bootstrap.servers`, and leaves out those that the client cannot connect to. It would take
 * a login for a host name, and quote it in its error.
 *
 * @throws ConfigurationError if none is left.
 */
export function usableBrokers<Broker>(
  brokers: readonly Broker[],
  isReadable: (address: string) => boolean = () => true,
): (Broker | string)[] {
  const usable = brokers.flatMap<Broker | string>((entry) => {
    if (typeof entry !== 'string') return [entry];
    const addresses = entry.includes('@') ? [] : entry.split(',').map((address) => address.trim());
    return addresses.filter((address) => address !== '' && !address.includes('://') && isReadable(address));
  });
  if (usable.length > 0) return usable;
  throw new ConfigurationError(
    'KafkaTransport: no broker has the form "host:port". Set TLS and the login in the options of the client, not in the address. KafkaJS needs a host name for an IPv6 address.',
  );
}
