import { type Cluster, type Redis, ReplyError } from 'ioredis';
import { withDeadline } from '../../core/support/deadline.js';
import { ConfigurationError, ConnectionError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import {
  delivered,
  held,
  type PublishOutcome,
  type Unreachable,
  withCause,
} from '../../core/transport/publish-outcome.js';
import { unanswered } from '../shared/sending/lazy-connection.js';

const OPEN_TIMEOUT_MS = 10_000;
export const REPLICATION_TIMEOUT_MS = 2000;

/**
 * Waits until a client is ready, then turns off its reconnection: ioredis would resend unanswered and queued commands on
 * the new connection, long after their deadline. The caller replaces a client that has closed.
 *
 * @throws the client's last error; ioredis itself often rejects only with "Connection is closed".
 */
export async function openClient<T extends Redis | Cluster>(client: T, timeoutMs = OPEN_TIMEOUT_MS): Promise<T> {
  let reason: unknown;
  // Without a listener, ioredis prints every error.
  client.on('error', (error) => {
    if (!isRefusedSelect(error)) reason = error;
  });
  try {
    await withDeadline(
      'Redis',
      timeoutMs,
      untilReady(client).then(() => requireDatabase(client)),
    );
  } catch (error) {
    await closeClient(client);
    throw error instanceof ConfigurationError ? error : withoutLogin(reason ?? error);
  }
  disableReconnection(client);
  return client;
}

/** The properties that ioredis adds to its errors. */
interface ClientError {
  readonly command?: { readonly name: string; args: unknown[] };
  readonly lastNodeError?: unknown;
}

/** ioredis 5 attaches a failed login to its error, with the password. */
function withoutLogin(error: unknown): unknown {
  const { command, lastNodeError }: ClientError = Object(error);
  if (command?.name === 'auth' || command?.name === 'hello') command.args = [];
  if (lastNodeError) withoutLogin(lastNodeError);
  return error;
}

function isRefusedSelect(error: unknown): boolean {
  const { name, command }: Error & ClientError = Object(error);
  return name === 'ReplyError' && command?.name === 'select';
}

/** Repeats SELECT, because ioredis stays in database 0 if its own one fails. */
async function requireDatabase(client: Redis | Cluster): Promise<void> {
  const database = 'condition' in client ? client.condition?.select : undefined;
  if (!database) return;
  await client.select(database).catch((error: Error) => {
    if (!isRefusedSelect(error) || OTHER_THAN_SELECT.test(error.message)) throw error;
    throw new ConfigurationError(
      `Redis refused to select database ${database} (${error.message}). Remove the database number, to use database 0.`,
    );
  });
}

/** A failed login and a busy server fail every command. */
const OTHER_THAN_SELECT = /^(NOAUTH|BUSY|LOADING)\b/;

/**
 * Opens the client of a transport. An event that cannot be confirmed would be written again by every retry, so WAIT must
 * succeed before the first write. Each node of a cluster has its own replicas, so there the caller checks before each write.
 *
 * @throws ConfigurationError if Redis has replicas and `minReplicas` is not set: a failover would lose acknowledged events.
 * @throws ConnectionError if fewer than `minReplicas` respond.
 */
export async function openSender<T extends Redis | Cluster>(client: T, minReplicas: number | undefined): Promise<T> {
  await openClient(client);
  try {
    if (minReplicas === undefined) await withDeadline('Redis', OPEN_TIMEOUT_MS, refuseReplicas(client));
    if (!minReplicas || client.isCluster) return client;
    const unconfirmed = await withDeadline('Redis', OPEN_TIMEOUT_MS, waitForReplicas(client, minReplicas));
    if (unconfirmed !== undefined) throw new ConnectionError(unconfirmed.error);
    return client;
  } catch (error) {
    await closeClient(client);
    throw error;
  }
}

async function refuseReplicas(client: Redis | Cluster): Promise<void> {
  const replication = await client.info('replication').catch((error: unknown) => {
    // Redis may refuse INFO, for example to a user without that permission.
    if (Object(error).name === 'ReplyError') return '';
    throw error;
  });
  const replicas = /^connected_slaves:([1-9]\d*)/m.exec(replication)?.[1];
  if (replicas === undefined) return;
  throw new ConfigurationError(
    `Redis has replicas, and a failover can lose acknowledged events. Set "minReplicas" to ${replicas}, or to 0 to accept that.`,
  );
}

/**
 * Returns undefined when enough replicas have everything that the connection has written. Writes nothing, and never rejects.
 *
 * @param key selects the node of a cluster.
 */
export async function waitForReplicas(
  client: Redis | Cluster,
  minReplicas: number,
  key?: string,
): Promise<Unreachable | undefined> {
  // WAIT has no key, so it follows a command that has one. Senders already have the permission for EVAL.
  const pipeline =
    client.isCluster && key !== undefined ? client.pipeline().eval('return 0', 1, key) : client.pipeline();
  const replies = await pipeline
    .wait(minReplicas, REPLICATION_TIMEOUT_MS)
    .exec()
    .catch((error: Error): Reply[] => [[error, undefined]]);
  return unconfirmedOutcome(replies?.at(-1), minReplicas);
}

type Reply = readonly [error: Error | null, result: unknown];

/** Undefined if the reply to WAIT counts enough replicas. */
export function unconfirmedOutcome(reply: Reply | undefined, minReplicas: number): Unreachable | undefined {
  const [error, replicas = 0] = reply ?? [];
  if (Number(replicas) >= minReplicas) return undefined;
  return {
    kind: 'unreachable',
    error: `WAIT did not confirm ${minReplicas} replica(s) of Redis: ${error?.message.trim() ?? `${replicas} responded`}. If this Redis has no replicas or does not support WAIT, set "minReplicas: 0".`,
  };
}

export async function closeClient(client: Redis | Cluster): Promise<void> {
  disableReconnection(client);
  if (client.status !== 'end') client.disconnect();
}

/** The clients that must not reconnect, their options, and the strategies that prevent it. */
const DISABLED = new WeakSet<object>();

function disableReconnection(client: Redis | Cluster): void {
  if (client.isCluster && !DISABLED.has(client)) {
    // Each node gets `clusterNodeRetryStrategy` as its own strategy. The cluster replaces a node that has closed.
    const cluster = client as Cluster; // `isCluster` does not narrow the type
    for (const node of cluster.nodes()) disableStrategy(node);
    cluster.on('+node', disableStrategy);
  }
  disableStrategy(client);
}

/** `duplicate()` copies the options, so another client that has received this strategy gets the original one. */
function disableStrategy(client: Redis | Cluster): void {
  const option = client.isCluster ? 'clusterRetryStrategy' : 'retryStrategy';
  const original: unknown = Reflect.get(client.options, option);
  // ioredis calls a strategy as a method of the options, or of the cluster.
  DISABLED.add(client).add(client.options);
  if (DISABLED.has(Object(original))) return;
  function strategy(this: object | undefined, ...args: unknown[]): unknown {
    const isCopy = this !== undefined && !DISABLED.has(this);
    return isCopy && typeof original === 'function' ? original.apply(this, args) : null;
  }
  DISABLED.add(strategy);
  Reflect.set(client.options, option, strategy);
}

async function untilReady(client: Redis | Cluster): Promise<void> {
  if (client.status === 'wait' || client.status === 'end') await client.connect();
  if (client.status === 'ready') return;
  await new Promise((resolve, reject) => {
    client.once('ready', resolve);
    client.once('end', () => reject(new ConnectionError('The connection to Redis was closed.')));
  });
}

// Redis has no structured errors, and 6.2 puts the script's position before the error code.
/** Errors that persist for as long as the connection does, although a new one may succeed. */
const STALE_CONNECTION = /\b(READONLY|MASTERDOWN|MOVED|ASK|NOAUTH)\b/;
/** Other errors that concern the server or the account, not the event. */
const OUTAGE =
  /\b(WRONGPASS|NOPERM|LOADING|CLUSTERDOWN|OOM|MISCONF|NOREPLICAS|BUSY)\b|user executing the script|ACL failure/;

export function replyOutcome(reply: string | undefined): PublishOutcome {
  if (reply?.startsWith('+')) return delivered;
  if (reply === 'held') return held;
  return reply?.startsWith('-') ? rejection(reply.slice(1)) : unanswered;
}

/** The whole call failed: Redis rejected the script, or the connection was lost. */
export function errorOutcome(error: unknown): PublishOutcome {
  return withCause(classify(error), error);
}

function classify(error: unknown): PublishOutcome {
  const text = error instanceof Error ? error.message : '';
  if (error instanceof ReplyError) return rejection(text);
  // A plain Error, with which ioredis reports that no node serves the slot.
  if (text.startsWith('Too many Cluster redirections')) return { kind: 'unreachable', error: text };
  return {
    kind: 'retry',
    error: `Redis may have the event, but did not respond: ${describeError(error)}`,
    mayBeOutage: true,
  };
}

export function needsNewConnection(outcome: PublishOutcome): boolean {
  return outcome.kind === 'unreachable' && STALE_CONNECTION.test(outcome.error);
}

function rejection(reply: string): PublishOutcome {
  const isOutage = STALE_CONNECTION.test(reply) || OUTAGE.test(reply);
  return { kind: isOutage ? 'unreachable' : 'retry', error: `Redis rejected the command: ${reply}` };
}
