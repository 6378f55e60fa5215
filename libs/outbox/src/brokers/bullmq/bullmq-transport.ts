import { type JobsOptions, Queue } from 'bullmq';
import { isolated } from '../../core/support/background.js';
import { withDeadline } from '../../core/support/deadline.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { checkOptions, type OptionNames } from '../../core/support/options.js';
import { untilAborted } from '../../core/support/timing.js';
import {
  type Dead,
  delivered,
  type PublishOutcome,
  type Unreachable,
  withCause,
} from '../../core/transport/publish-outcome.js';
import {
  type OutgoingEvent,
  requireSource,
  type Transport,
  type TransportCapabilities,
} from '../../core/transport/transport.js';
import { isDead, toCloudEventJson } from '../../formats/cloud-event-message.js';
import { type CustomValue, invalidEncoding, type PreparedEvent } from '../../formats/custom-message.js';
import { encodeBatch, resolveEncoding } from '../../formats/encode-batch.js';
import {
  closeClient,
  errorOutcome,
  needsNewConnection,
  openSender,
  waitForReplicas,
} from '../redis-streams/redis-client.js';
import {
  clientFactory,
  type RedisStreamsTransportOptions,
  resolveMinReplicas,
} from '../redis-streams/redis-streams-transport-options.js';
import { LazyConnection, unanswered } from '../shared/sending/lazy-connection.js';
import { computedName, dedupeId } from '../shared/sending/message-names.js';

/** BullMQ's job options, except those that replace the job id. */
export type BullmqJobOptions = Omit<JobsOptions, 'jobId' | 'repeat'>;

/** The queue that receives events, and the form of their jobs. */
export interface BullmqTransportOptions {
  /**
   * A Redis URL, ioredis options, or a function that creates a client. Options without an address of their own can have
   * BullMQ's `url`. The transport owns the client; do not share it.
   */
  readonly redis: RedisStreamsTransportOptions['redis'] & { readonly url?: string | undefined };
  /** Name of the queue. */
  readonly queue: string;
  /** BullMQ's key prefix; default `bull`. On Redis Cluster, it or `queue` must contain a hash tag, such as `{emails}`. */
  readonly prefix?: string;
  /** Returns the job name. Default: the event's type. */
  readonly jobName?: (event: OutgoingEvent) => string;
  /** Options such as `attempts` and `priority`, or a function that returns them for an event. */
  readonly jobOptions?: BullmqJobOptions | ((event: OutgoingEvent) => BullmqJobOptions);
  /** Returns the job's data, as a JSON value or a promise of one. Default: the CloudEvent. */
  readonly encode?: (event: OutgoingEvent) => unknown;
  /** Replicas that must confirm a job (`WAIT`) before its event is delivered. Required if Redis has replicas. */
  readonly minReplicas?: number;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<BullmqTransportOptions> = {
  redis: 'opaque',
  queue: true,
  prefix: true,
  jobName: true,
  jobOptions: 'opaque',
  encode: true,
  minReplicas: true,
  source: true,
};

type ResolvedBullmqOptions = Readonly<ReturnType<typeof resolveBullmqOptions>>;

export function resolveBullmqOptions(options: BullmqTransportOptions) {
  checkOptions('BullmqTransport', options, OPTION_NAMES);
  const { redis, queue, prefix = 'bull', jobOptions = {} } = options;
  if (typeof queue !== 'string' || !/^[^:]+$/.test(queue)) {
    throw new ConfigurationError('BullmqTransport: "queue" must be a non-empty name without a colon.');
  }
  if (typeof redis === 'object' && redis?.keyPrefix) {
    throw new ConfigurationError('BullmqTransport: BullMQ does not support "redis.keyPrefix". Use "prefix".');
  }
  if (options.jobName !== undefined && typeof options.jobName !== 'function') {
    throw new ConfigurationError('BullmqTransport: "jobName" must be a function that returns the name.');
  }
  return {
    createClient: clientFactory('BullmqTransport', redis, urlOf(redis)),
    queue,
    prefix,
    jobName: options.jobName ? isolated(options.jobName) : ({ envelope }: OutgoingEvent) => envelope.type,
    jobOptions: typeof jobOptions === 'function' ? jobOptions : () => jobOptions,
    encoding: resolveEncoding<CustomValue>('BullmqTransport', options.encode, (value) =>
      JSON.stringify(value) === undefined ? invalidEncoding('a JSON value') : { value },
    ),
    minReplicas: resolveMinReplicas('BullmqTransport', options.minReplicas),
    source: requireSource('BullmqTransport', options.source),
  };
}

/** Undefined if the other options have an address. `clientFactory` then refuses a `url` that differs from it. */
function urlOf(redis: BullmqTransportOptions['redis']): string | undefined {
  if (typeof redis !== 'object' || redis === null) return undefined;
  return redis.host || redis.port || redis.path || redis.sentinels ? undefined : redis.url;
}

const READY_TIMEOUT_MS = 10_000;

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
  readonly #lazyConnection: LazyConnection<Connection>;

  /** @throws ConfigurationError if an option is missing or invalid. */
  constructor(options: BullmqTransportOptions) {
    this.#options = resolveBullmqOptions(options);
    this.#lazyConnection = new LazyConnection({
      open: () => this.#open(),
      close: ({ client, queue }) => closeClient(client).then(() => queue.close()),
    });
  }

  async connect(): Promise<void> {
    await this.#lazyConnection.get();
  }

  publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    return this.#options.encoding(batch, signal, (events) =>
      this.#lazyConnection.publish(events, signal, async (connection) => {
        const outcomes = await untilAborted(this.#addAll(connection, events), signal, () => undefined);
        if (outcomes === undefined || outcomes.some(needsNewConnection)) this.#lazyConnection.discard(connection);
        return outcomes ?? events.map(() => unanswered);
      }),
    );
  }

  close(): Promise<void> {
    return this.#lazyConnection.close();
  }

  async #open(): Promise<Connection> {
    const { createClient, queue: name, prefix, minReplicas } = this.#options;
    const client = await openSender(createClient(), minReplicas);
    try {
      // skipMetasUpdate keeps the queue settings that the application's own Queue has stored.
      const queue = new Queue(name, { connection: client, prefix, skipMetasUpdate: true });
      queue.on('error', () => undefined); // the affected commands reject as well
      const connection: Connection = { client, queue };
      client.on('close', () => this.#lazyConnection.discard(connection));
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
    const unconfirmed = connection.client.isCluster ? await this.#waitForReplicas(connection) : undefined;
    if (unconfirmed !== undefined) return events.map((event) => outcomes.get(event) ?? unconfirmed);
    await Promise.all(
      encoded.map(({ event, message: { name, data, options } }) =>
        connection.queue.add(name, data, options).catch((error: unknown) => {
          outcomes.set(event, missingHashTag(error, this.#options) ?? outcomeOfError(error, connection));
        }),
      ),
    );
    const added = outcomes.size < events.length ? ((await this.#waitForReplicas(connection)) ?? delivered) : unanswered;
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

  /** Undefined if enough replicas have confirmed, or none has to. */
  async #waitForReplicas(connection: Connection): Promise<Unreachable | undefined> {
    const { minReplicas } = this.#options;
    if (!minReplicas) return undefined;
    const unconfirmed = await waitForReplicas(connection.client, minReplicas, connection.queue.toKey('id'));
    if (unconfirmed !== undefined) this.#lazyConnection.discard(connection); // the replicas may be following a new primary
    return unconfirmed;
  }
}

function outcomeOfError(error: unknown, { client }: Connection): PublishOutcome {
  const outcome = errorOutcome(error);
  if (outcome.kind === 'unreachable') return outcome;
  const kind = client.status === 'ready' ? 'retry' : 'unreachable';
  return withCause({ kind, error: `BullMQ did not confirm the job: ${describeError(error)}` }, error);
}

/** Redis hashes the text between the first `{` and the next `}`, unless it is empty. */
const HASH_TAG = /^[^{]*\{[^}]+\}/;

/** Matches Redis's cross-slot reply and the error of ioredis's automatic pipelining. Neither has an error code. */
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
