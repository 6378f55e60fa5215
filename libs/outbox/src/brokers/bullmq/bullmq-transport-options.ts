import type { JobsOptions } from 'bullmq';
import { isolated } from '../../core/support/background.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { type OptionNames, requireWhole, warnAboutUnknownOptions } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type Encoding, resolveEncoding } from '../../formats/encoding/custom-encoding.js';
import { type CustomValue, invalidEncoding } from '../../formats/encoding/custom-message.js';
import { clientFactory, type RedisStreamsTransportOptions } from '../redis-streams/redis-streams-transport-options.js';

/** BullMQ's job options, except those that replace the job id. */
export type BullmqJobOptions = Omit<JobsOptions, 'jobId' | 'repeat'>;

/** The queue that receives events, and the form of their jobs. */
export interface BullmqTransportOptions {
  /** A Redis URL, ioredis options, or a function that creates a client. The transport owns the client; do not share it. */
  readonly redis: RedisStreamsTransportOptions['redis'];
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
  /** Replicas that must confirm a job (`WAIT`) before its event is delivered; default 0. Set it if Redis can fail over. */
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

export interface ResolvedBullmqOptions {
  readonly createClient: ReturnType<typeof clientFactory>;
  readonly queue: string;
  readonly prefix: string;
  readonly jobName: (event: OutgoingEvent) => string;
  readonly jobOptions: (event: OutgoingEvent) => BullmqJobOptions;
  readonly encoding: Encoding<CustomValue>;
  readonly minReplicas: number;
  readonly source: string;
}

export function resolveBullmqOptions(options: BullmqTransportOptions): ResolvedBullmqOptions {
  warnAboutUnknownOptions('BullmqTransport', options, OPTION_NAMES);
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
    createClient: clientFactory('BullmqTransport', redis),
    queue,
    prefix,
    jobName: options.jobName ? isolated(options.jobName) : ({ envelope }) => envelope.type,
    jobOptions: typeof jobOptions === 'function' ? jobOptions : () => jobOptions,
    encoding: resolveEncoding<CustomValue>('BullmqTransport', options.encode, (value) =>
      JSON.stringify(value) === undefined ? invalidEncoding('a JSON value') : { value },
    ),
    minReplicas: requireWhole('BullmqTransport', 'minReplicas', options.minReplicas ?? 0, { min: 0 }),
    source: requireSource('BullmqTransport', options.source),
  };
}
