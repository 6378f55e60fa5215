import { type JobsOptions, Queue } from 'bullmq';
import { describeError } from '../../core/support/log-text.js';
import { untilAborted, withDeadline } from '../../core/support/timing.js';
import {
  type Dead,
  delivered,
  type PublishOutcome,
  type Unreachable,
  withCause,
} from '../../core/transport/publish-outcome.js';
import type { OutgoingEvent, Transport, TransportCapabilities } from '../../core/transport/transport.js';
import { isDead, toCloudEventJson } from '../../formats/cloud-event-message.js';
import { encodeBatch } from '../../formats/encode-batch.js';
import type { CustomValue, PreparedEvent } from '../../formats/encoding/custom-message.js';
import { closeClient, errorOutcome, needsNewConnection, openClient } from '../redis-streams/redis-client.js';
import { Link, unanswered } from '../shared/sending/link.js';
import { computedName, dedupeId } from '../shared/sending/message-names.js';
import {
  type BullmqTransportOptions,
  type ResolvedBullmqOptions,
  resolveBullmqOptions,
} from './bullmq-transport-options.js';

const READY_TIMEOUT_MS = 10_000;
const REPLICATION_TIMEOUT_MS = 2000;

interface Connection {
  readonly client: ReturnType<ResolvedBullmqOptions['createClient']>;
  readonly queue: Queue;
}

interface NewJob {
  readonly name: string;
  readonly data: unknown;
  readonly options: JobsOptions;
}

/** Adds a BullMQ job for each event. A retry uses the same job id, so BullMQ ignores it while the first job exists. */
export class BullmqTransport implements Transport {
  readonly capabilities: TransportCapabilities = { batch: true, keepsOrderPerKey: false, deduplicates: true };
  readonly #options: ResolvedBullmqOptions;
  readonly #link: Link<Connection>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: BullmqTransportOptions) {
    this.#options = resolveBullmqOptions(options);
    this.#link = new Link({
      open: () => this.#open(),
      close: ({ client, queue }) => closeClient(client).then(() => queue.close()),
    });
  }

  async connect(): Promise<void> {
    await this.#link.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) =>
      this.#link.publish(events, signal, async (connection) => {
        const outcomes = await untilAborted(this.#addAll(connection, events), signal, () => undefined);
        if (outcomes === undefined || outcomes.some(needsNewConnection)) this.#link.discard(connection);
        return outcomes ?? events.map(() => unanswered);
      }),
    );
  }

  close(): Promise<void> {
    return this.#link.close();
  }

  async #open(): Promise<Connection> {
    const { createClient, queue: name, prefix } = this.#options;
    const client = await openClient(createClient());
    try {
      // The queue's settings belong to the application's own Queue.
      const queue = new Queue(name, { connection: client, prefix, skipMetasUpdate: true });
      queue.on('error', () => undefined); // the affected commands reject as well
      const connection: Connection = { client, queue };
      client.on('close', () => this.#link.discard(connection));
      await withDeadline('Redis', READY_TIMEOUT_MS, queue.waitUntilReady());
      return connection;
    } catch (error) {
      await closeClient(client);
      throw error;
    }
  }

  /** Avoids `addBulk()`, which rejects as a whole if one job is invalid. */
  async #addAll(connection: Connection, events: readonly OutgoingEvent[]): Promise<PublishOutcome[]> {
    const { encoded, outcomes } = encodeBatch(events, (event) => this.#jobOf(event));
    await Promise.all(
      encoded.map(({ event, message: { name, data, options } }) =>
        connection.queue.add(name, data, options).catch((error: unknown) => {
          outcomes.set(event, missingHashTag(error, this.#options) ?? failureOf(error, connection));
        }),
      ),
    );
    const added = outcomes.size < events.length ? await this.#replicate(connection) : unanswered;
    return events.map((event) => outcomes.get(event) ?? added);
  }

  #jobOf(event: PreparedEvent<CustomValue>): NewJob | Dead {
    const { jobName, jobOptions, source } = this.#options;
    const name = computedName('jobName', jobName(event));
    if (isDead(name)) return name;
    const options = { ...jobOptions(event), jobId: dedupeId(event) };
    if (event.custom !== undefined) return { name, data: event.custom.value, options };
    const data = toCloudEventJson(event, source);
    return isDead(data) ? data : { name, data, options };
  }

  async #replicate(connection: Connection): Promise<PublishOutcome> {
    const { minReplicas } = this.#options;
    if (minReplicas === 0) return delivered;
    // In a cluster, the key sends the pipeline to the node that has the queue.
    const pipeline = connection.client.pipeline().exists(connection.queue.toKey('id'));
    const replies = await pipeline
      .wait(minReplicas, REPLICATION_TIMEOUT_MS)
      .exec()
      .catch(() => null);
    if (Number(replies?.[1]?.[1]) >= minReplicas) return delivered;
    this.#link.discard(connection); // the replicas may be following a new primary
    return { kind: 'unreachable', error: `Redis did not confirm the job on ${minReplicas} replica(s).` };
  }
}

function failureOf(error: unknown, { client }: Connection): PublishOutcome {
  const outcome = errorOutcome(error);
  if (outcome.kind === 'unreachable') return outcome;
  const kind = client.status === 'ready' ? 'retry' : 'unreachable';
  return withCause({ kind, error: `BullMQ did not confirm the job: ${describeError(error)}` }, error);
}

/** Redis hashes the text between the first `{` and the next `}`, unless it is empty. */
const HASH_TAG = /^[^{]*\{[^}]+\}/;

/** Neither error is structured: Redis's reply, and the plain Error of ioredis with automatic pipelining. */
const CROSS_SLOT = /^(CROSSSLOT|All the keys in a pipeline command should belong to the same slot)/;

/**
 * The outcome if Redis rejected a job because the keys of its queue are in different slots, which fails every job. The
 * error decides, not the kind of client: a proxy can hide a cluster, and some servers only emulate one.
 */
function missingHashTag(
  error: unknown,
  { prefix, queue }: { readonly prefix: string; readonly queue: string },
): Unreachable | undefined {
  const isCrossSlot = error instanceof Error && CROSS_SLOT.test(error.message);
  if (!isCrossSlot || HASH_TAG.test(`${prefix}:${queue}`)) return undefined;
  const text = `on Redis Cluster, the queue "${queue}" needs a hash tag that keeps its keys in one slot. Set prefix: '{${queue}}' in BullmqTransport and in the queue's workers.`;
  return withCause({ kind: 'unreachable', error: text }, error);
}
