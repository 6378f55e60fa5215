import { setMaxListeners } from 'node:events';
import { Logger } from '@nestjs/common';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { waitFor } from '../../../core/support/timing.js';
import type { GuardedServer } from '../../shared/nest-servers/broker-adapter.js';

const OUTAGE_POLL_MS = 250;

/** The members of an amqplib channel that are used here. */
export interface Channel extends Record<'ack' | 'nack' | 'reject', (message: object, ...flags: unknown[]) => void> {
  on(event: 'error' | 'close' | 'cancel', listener: (detail: unknown) => void): unknown;
  checkQueue(queue: string): Promise<unknown>;
}

/** The members of Nest's `ServerRMQ` that set up its subscription. */
export interface SubscribingServer {
  readonly queue: string;
  readonly options: { readonly noAssert?: boolean; readonly queueOptions?: { readonly noAssert?: boolean } };
  readonly server: { readonly connection?: { close(): Promise<void> } } | null;
  setupChannel(channel: Channel, onReady: () => void): Promise<void>;
}

const CLOSING = new WeakMap<object, AbortSignal>();

/** Aborts when the channel closes, which returns its messages to the queue. */
export function closingOf(channel: object): AbortSignal | undefined {
  return CLOSING.get(channel);
}

/**
 * Keeps Nest's RabbitMQ server subscribed. Nest subscribes once per connection and does not notice when RabbitMQ cancels
 * the consumer or closes only the channel, as it does for a deleted queue or after `consumer_timeout`.
 */
export function keepSubscribed(server: SubscribingServer, guarded: GuardedServer): void {
  const logger = new Logger('Inbox');
  let problem: string | undefined = 'not subscribed yet';
  let hasSubscribed = false;
  guarded.reportHealth(`RabbitMQ queue "${server.queue}"`, () => ({ state: problem ? 'down' : 'up', reason: problem }));

  wrapMethod(server, 'setupChannel', (setUp) => async (channel, onReady) => {
    settleOnce(channel);
    const connection = server.server?.connection;
    const closed = new AbortController();
    setMaxListeners(0, closed.signal);
    CLOSING.set(channel, closed.signal);
    const reconnect = (reason: string): void => {
      problem = reason;
      logger.error(logLine('RabbitMQ subscription lost, reconnecting', { queue: server.queue, reason }));
      connection?.close().catch(() => undefined); // Already closed; the connection manager reconnects either way.
    };
    channel.on('cancel', () => reconnect('the broker cancelled the consumer'));
    channel.on('close', () => {
      closed.abort();
      problem ??= 'the channel was closed';
    });
    const onError = (error: unknown): void => reconnect(describeError(error));
    if (!hasSubscribed) {
      await setUp(channel, onReady);
      channel.on('error', onError);
      hasSubscribed = true;
      problem = undefined;
      return;
    }
    channel.on('error', onError);
    if (!(await untilDatabaseIsBack(guarded, closed.signal))) return;
    try {
      // Nest does not await `consume()`; on a missing queue it would be an unhandled rejection.
      const { noAssert = server.options.queueOptions?.noAssert } = server.options;
      if (noAssert && server.queue !== '') await channel.checkQueue(server.queue);
      await setUp(channel, onReady);
      problem = undefined;
    } catch (error) {
      if (!closed.signal.aborted) onError(error);
    }
  });
}

/**
 * Each lost channel counts as a delivery, so a long outage would reach the delivery limit by `consumer_timeout` alone.
 * Resolves with false if the application closes first.
 */
async function untilDatabaseIsBack({ inboxes }: GuardedServer, channelClosed: AbortSignal): Promise<boolean> {
  for (const { health, shutdown } of inboxes) {
    while (health.isWaitingForDatabase && !channelClosed.aborted) {
      await waitFor(OUTAGE_POLL_MS, shutdown.signal);
      if (shutdown.signal.aborted) return false;
    }
  }
  return true;
}

/** Ignores a second settlement, for which RabbitMQ would close the channel. A guard may settle a message before the inbox. */
function settleOnce(channel: Channel): void {
  const settled = new WeakSet<object>();
  for (const method of ['ack', 'nack', 'reject'] as const) {
    wrapMethod(channel, method, (settle) => (message, ...flags) => {
      if (!settled.has(message)) settle(message, ...flags);
      settled.add(message);
    });
  }
}
