import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import type { RawMessage } from '../../../formats/message.js';
import type { BrokerMessage, Reservation } from '../../shared/broker-message.js';
import { contentOf, type KafkaConsumer, type KafkaPosition, type KafkaRecord } from './kafka-server.js';

/** The members of Nest's `KafkaContext` that are used here. */
export interface KafkaContext {
  getMessage(): KafkaRecord & { readonly offset: string };
  getTopic(): string;
  getPartition(): number;
  getConsumer(): KafkaConsumer;
}

/** By consumer: the partitions from which it has received a record since it last joined its group. */
const STARTED_PARTITIONS = new WeakMap<KafkaConsumer, Set<string>>();

/**
 * A record of Nest's Kafka server with `run: { autoCommit: false }`. The partition keeps records in order, so a record
 * never waits in this process.
 */
export class KafkaMessage implements BrokerMessage {
  readonly broker = 'Kafka';
  readonly redelivers = true;
  readonly canWait = false;
  /**
   * True for a partition's first record after a group join. Kafka does not count deliveries, but offsets are committed
   * one by one, so no later record can have been handled before.
   */
  readonly mayHaveRunBefore: boolean;
  private readonly position: KafkaPosition;

  constructor(private readonly context: KafkaContext) {
    this.position = {
      topic: context.getTopic(),
      partition: context.getPartition(),
      offset: context.getMessage().offset,
    };
    this.mayHaveRunBefore = startsPartition(context.getConsumer(), this.position);
  }

  get topic(): string {
    return this.position.topic;
  }

  raw(): RawMessage {
    const { topic, partition, offset } = this.position;
    const { headers, body } = contentOf(this.context.getMessage());
    return {
      source: `Kafka topic "${topic}", partition ${partition}, offset ${offset}`,
      contentType: headers['content-type'] ?? '',
      headers,
      body,
    };
  }

  extras(): object {
    const { key, timestamp } = Object(this.context.getMessage());
    return { key, timestamp };
  }

  reserve(reservation: Reservation): void {
    const { topic, partition, offset } = this.position;
    reserveTopic(this.context.getConsumer(), topic).set(partition, { offset, reservation });
  }

  accept(): Promise<void> {
    this.release();
    const next = String(BigInt(this.position.offset) + 1n);
    return commitOffset(this.context.getConsumer(), { ...this.position, offset: next });
  }

  /**
   * Rewinds the partition to this record and pauses it; the other partitions continue. An error would instead make KafkaJS
   * retry on its own and then stop the consumer.
   *
   * It is called after all handlers and interceptors have returned. KafkaJS then advances past the record, and an earlier
   * seek could already have been used up by the fetcher of a new leader.
   */
  deliverAgain(delayMs: number): void {
    const consumer = this.context.getConsumer();
    const partitions = [{ topic: this.position.topic, partitions: [this.position.partition] }];
    this.release();
    consumer.seek(this.position);
    consumer.pause(partitions);
    setTimeout(() => {
      try {
        consumer.resume(partitions);
      } catch {
        // The consumer has ended or left the group. The partition's next owner starts at the committed offset.
      }
    }, delayMs).unref();
  }

  private release(): void {
    const { topic, partition } = this.position;
    RESERVED_TOPICS.get(this.context.getConsumer())?.get(topic)?.delete(partition);
  }
}

/** By partition: the record that the inbox is working on. */
type RunningRecords = Map<number, { readonly offset: string; readonly reservation: Reservation }>;

const RESERVED_TOPICS = new WeakMap<KafkaConsumer, Map<string, RunningRecords>>();
const OWN_COMMITS = new WeakSet<KafkaPosition>();

/** From now on, only `commitOffset` commits this topic. A seek to a running record counts as a rejection of that record. */
export function reserveTopic(consumer: KafkaConsumer, topic: string): RunningRecords {
  const topics = RESERVED_TOPICS.get(consumer) ?? wrapConsumer(consumer);
  const running = topics.get(topic) ?? new Map();
  topics.set(topic, running);
  return running;
}

function wrapConsumer(consumer: KafkaConsumer): Map<string, RunningRecords> {
  const topics = new Map<string, RunningRecords>();
  RESERVED_TOPICS.set(consumer, topics);
  wrapRequiredMethod(consumer, 'commitOffsets', (commitOffsets) => async (positions = []) => {
    const allowed = positions.filter((one) => OWN_COMMITS.has(one) || !topics.has(one.topic));
    if (allowed.length > 0) await commitOffsets(allowed);
  });
  wrapRequiredMethod(consumer, 'seek', (seek) => (position) => {
    const running = topics.get(position.topic)?.get(position.partition);
    if (running?.offset === String(position.offset)) running.reservation.noteRequest('deliver-again');
    else seek(position);
  });
  return topics;
}

function startsPartition(consumer: KafkaConsumer, { topic, partition }: KafkaPosition): boolean {
  let started = STARTED_PARTITIONS.get(consumer);
  if (started === undefined) {
    started = new Set();
    STARTED_PARTITIONS.set(consumer, started);
    // A custom server may pass the consumer of another client, which has no such event.
    if ('events' in consumer) consumer.on('consumer.group_join', () => STARTED_PARTITIONS.get(consumer)?.clear());
  }
  const name = `${topic} ${partition}`;
  const isFirst = !started.has(name);
  started.add(name);
  return isFirst;
}

/** For each consumer, the error of a commit that ran out of retries since the consumer last joined its group. */
const FAILED_COMMITS = new WeakMap<KafkaConsumer, Error | undefined>();

export async function commitOffset(consumer: KafkaConsumer, position: KafkaPosition): Promise<void> {
  OWN_COMMITS.add(position);
  try {
    await consumer.commitOffsets([position]);
  } catch (error) {
    if (error instanceof Error && error.name === 'KafkaJSNumberOfRetriesExceeded') {
      if (!FAILED_COMMITS.has(consumer))
        consumer.on('consumer.group_join', () => FAILED_COMMITS.set(consumer, undefined));
      FAILED_COMMITS.set(consumer, error);
    }
    throw error;
  }
}

/**
 * After a join that fails halfway, KafkaJS sends heartbeats to the new coordinator but commits to the old one, and each
 * message waits for all retries of its commit. Only another join corrects that.
 */
export function failedCommitOf(consumer: KafkaConsumer | null): Error | undefined {
  return consumer === null ? undefined : FAILED_COMMITS.get(consumer);
}
