import { Cluster, Redis, type RedisOptions } from 'ioredis';
import { ConfigurationError } from '../../core/support/errors.js';
import { explainInvalidUrl } from '../../core/support/invalid-url.js';
import { checkOptions, type OptionNames, requireWhole } from '../../core/support/options.js';
import { type OutgoingEvent, requireSource } from '../../core/transport/transport.js';
import { type EventEncoder, toCustomMessage } from '../../formats/custom-message.js';
import { resolveEncoding } from '../../formats/encode-batch.js';

/** The connection and streams of RedisStreamsTransport. */
export interface RedisStreamsTransportOptions {
  /**
   * A `redis://` or `rediss://` URL, ioredis options (Sentinel and TLS included), or a function that creates a client,
   * such as a cluster. The transport connects, reconnects and disconnects it, so it must not be shared.
   */
  readonly redis: string | RedisOptions | (() => Redis | Cluster);
  /**
   * Name of the stream. All events of an aggregate must use the same one, and its ordered events are then sent one at a
   * time. If unset, it is `outbox.event.` and the aggregate type.
   */
  readonly stream?: (event: OutgoingEvent) => string;
  /** Approximate maximum stream length (`MAXLEN ~`). Older entries are trimmed even if unread. Default: no limit. */
  readonly maxLength?: number;
  /** Replicas that must confirm an entry (`WAIT`) before its event is delivered. Required if Redis has replicas. */
  readonly minReplicas?: number;
  /** Returns the body, content type and headers to send instead of a CloudEvent. The transport adds the event id. */
  readonly encode?: EventEncoder;
  /** CloudEvents `source`: a URI reference of the producing application; default `/nestjs-transactional-outbox`. */
  readonly source?: string;
}

const OPTION_NAMES: OptionNames<RedisStreamsTransportOptions> = {
  redis: 'opaque',
  stream: true,
  maxLength: true,
  minReplicas: true,
  encode: true,
  source: true,
};

export type ResolvedRedisStreamsOptions = Readonly<ReturnType<typeof resolveRedisStreamsOptions>>;

export function resolveRedisStreamsOptions(options: RedisStreamsTransportOptions) {
  checkOptions('RedisStreamsTransport', options, OPTION_NAMES);
  return {
    createClient: clientFactory('RedisStreamsTransport', options.redis),
    stream: options.stream ?? (({ envelope }) => `outbox.event.${envelope.aggregateType}`),
    /** 0: streams are not trimmed. */
    maxLength:
      options.maxLength === undefined ? 0 : requireWhole('RedisStreamsTransport', 'maxLength', options.maxLength),
    minReplicas: resolveMinReplicas('RedisStreamsTransport', options.minReplicas),
    encoding: resolveEncoding('RedisStreamsTransport', options.encode, toCustomMessage),
    source: requireSource('RedisStreamsTransport', options.source),
  };
}

export function resolveMinReplicas(user: string, minReplicas: number | undefined): number | undefined {
  return minReplicas == null ? undefined : requireWhole(user, 'minReplicas', minReplicas, { min: 0 });
}

type RedisConnection = RedisStreamsTransportOptions['redis'];

/** @param url the address, if `redis` has only the other options. */
export function clientFactory(user: string, redis: RedisConnection, url?: string): () => Redis | Cluster {
  const create = toFactory(user, redis, url);
  return () => {
    try {
      return create();
    } catch (error) {
      throw explainInvalidUrl(user, 'redis', error);
    }
  };
}

function isAddressOf(
  { host = 'localhost', port = 6379, db = 0, tls, path, sentinels }: RedisOptions,
  text: string,
): boolean {
  if (path || sentinels || !URL.canParse(text)) return false;
  const url = new URL(text);
  const isSameServer = url.hostname === host && Number(url.port || 6379) === Number(port);
  return isSameServer && Number(url.pathname.slice(1)) === Number(db) && (url.protocol === 'redis:' || Boolean(tls));
}

function toFactory(user: string, redis: RedisConnection, url: string | undefined): () => Redis | Cluster {
  if (typeof redis === 'function') return redis;
  if (typeof redis === 'object' && redis !== null) {
    if (url) return () => new Redis(url, { ...redis, ...WITHOUT_RETRIES });
    if ('url' in redis && redis.url && !isAddressOf(redis, String(redis.url)))
      throw new ConfigurationError(
        `${user}: "redis.url" differs from the address in the other options of "redis", whose defaults are localhost and port 6379. Give one address: pass the URL itself as "redis", or remove "url".`,
      );
    return () => new Redis({ ...redis, ...WITHOUT_RETRIES });
  }
  if (typeof redis === 'string' && /^rediss?:\/\//.test(redis)) return () => new Redis(redis, WITHOUT_RETRIES);
  throw new ConfigurationError(
    `${user}: "redis" must be a URL (redis:// or rediss://), ioredis options, or a function that creates a client.`,
  );
}

/** Turns off ioredis's retries and offline queue, which would send commands after their timeout. */
const WITHOUT_RETRIES: RedisOptions = {
  lazyConnect: true,
  enableOfflineQueue: false,
  retryStrategy: () => null,
  maxRetriesPerRequest: 0,
};
