import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { ConfigurationError } from '../../../core/support/errors.js';
import { checkOptions, type OptionNames, requireWhole } from '../../../core/support/options.js';
import { requireActiveConsumer } from '../../shared/message-server/active-consumer.js';
import { type MessageServerOptions, SERVER_OPTION_NAMES } from '../../shared/message-server/message-server-options.js';
import { clientFactory, type RedisStreamsTransportOptions } from '../redis-streams-transport-options.js';

/** The streams and consumer group of RedisStreamsServer. */
export interface RedisStreamsServerOptions extends MessageServerOptions {
  /** As for RedisStreamsTransport. */
  readonly redis: RedisStreamsTransportOptions['redis'];
  /** Names of the streams to read, for example `outbox.event.order`. */
  readonly streams: readonly string[];
  /** Consumer group: each group gets every entry, and each entry goes to one of its consumers. Created if it is missing. */
  readonly group: string;
  /** Name within the group; default host, process and a random part. A name must not be used by two processes at once. */
  readonly consumer?: string;
  /** Where a new group starts: `0` (default) reads existing entries, and `$` reads only new ones. */
  readonly startAt?: '0' | '$';
  /** Entries processed at once; default 1. */
  readonly concurrency?: number;
  /** Idle time in ms after which another consumer claims a pending entry; default 60,000. */
  readonly takeOverAfterMs?: number;
  /** True: only one process reads each stream, which keeps order across processes and restarts. False: all do, in any order. */
  readonly activeConsumer: boolean;
}

const OPTION_NAMES: OptionNames<RedisStreamsServerOptions> = {
  ...SERVER_OPTION_NAMES,
  redis: 'opaque',
  streams: 'opaque',
  group: true,
  consumer: true,
  startAt: true,
  concurrency: true,
  takeOverAfterMs: true,
  activeConsumer: 'boolean',
};

export type ResolvedRedisStreamsServerOptions = Readonly<ReturnType<typeof resolveRedisStreamsServerOptions>>;

export function resolveRedisStreamsServerOptions(options: RedisStreamsServerOptions) {
  checkOptions('RedisStreamsServer', options, OPTION_NAMES);
  const { streams, group, startAt = '0' } = options;
  if (!Array.isArray(streams) || streams.length === 0 || streams.some((one) => typeof one !== 'string' || one === '')) {
    throw new ConfigurationError('RedisStreamsServer: "streams" must be a list of at least one name.');
  }
  if (typeof group !== 'string' || group === '') {
    throw new ConfigurationError('RedisStreamsServer: "group" must be a name, for example that of the application.');
  }
  if (startAt !== '0' && startAt !== '$') {
    throw new ConfigurationError(`RedisStreamsServer: "startAt" is ${JSON.stringify(startAt)}; use '0' or '$'.`);
  }
  return {
    createClient: clientFactory('RedisStreamsServer', options.redis),
    streams,
    group,
    consumer: options.consumer ?? `${hostname()}-${process.pid}-${randomUUID().slice(0, 8)}`,
    startAt,
    activeConsumer: requireActiveConsumer('RedisStreamsServer', options.activeConsumer),
    takeOverAfterMs: requireWhole('RedisStreamsServer', 'takeOverAfterMs', options.takeOverAfterMs ?? 60_000, {
      min: 100,
    }),
  };
}
