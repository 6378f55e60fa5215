import { Logger } from '@nestjs/common';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { waitFor } from '../../../core/support/timing.js';
import type { GuardedServer } from '../../shared/broker-message.js';
import type { UnorderedQueue } from '../../shared/unordered-queue.js';
import type { Channel } from './inbox-channel.js';
import { findUnorderedDeclaration, type QueueDeclaration } from './queue-declaration.js';
import { prepareChannel } from './rabbitmq-message.js';

const OUTAGE_POLL_MS = 250;

interface Connection {
  close(): Promise<void>;
  once(event: 'close', listener: () => void): unknown;
}

/** The members of Nest's `ServerRMQ` that set up its subscription. */
export interface SubscribingServer {
  readonly queue: string;
  readonly options: {
    readonly noAssert?: boolean;
    readonly queueOptions?: QueueDeclaration & { readonly noAssert?: boolean };
    readonly prefetchCount?: number;
  };
  readonly server: { readonly connection?: Connection } | null;
  close(): unknown;
  setupChannel(channel: Channel, onReady: () => void): Promise<unknown>;
}

/**
 * Keeps Nest's RabbitMQ server subscribed. Nest subscribes once per connection and does not notice when RabbitMQ cancels
 * the consumer or closes only the channel, as it does for a deleted queue or after `consumer_timeout`.
 */
export function keepSubscribed(server: SubscribingServer, guarded: GuardedServer): void {
  const logger = new Logger('Inbox');
  let problem: string | undefined = 'not subscribed yet';
  let hasSubscribed = false;
  let isClosing = false;
  let disconnecting: Promise<void> | undefined;
  guarded.reportHealth(`RabbitMQ queue "${server.queue}"`, () => ({ state: problem ? 'down' : 'up', reason: problem }));

  // Nest's `close` rejects while the connection is closing, which would end the application's shutdown.
  wrapRequiredMethod(server, 'close', (close) => (...args) => {
    isClosing = true;
    return disconnecting?.then(() => close(...args)) ?? close(...args);
  });

  wrapRequiredMethod(server, 'setupChannel', (setUp) => async (...args) => {
    const [channel] = args;
    const [{ health, shutdown } = guarded.firstHandler().inbox] = guarded.inboxes;
    isClosing = false;
    const defersCancel = (queue: string): boolean =>
      (isClosing || shutdown.signal.aborted) && queue === server.queue && mayKeepOrder(server, guarded);
    const closed = prepareChannel(channel, health, Number(server.options.prefetchCount), defersCancel);
    const connection = server.server?.connection;
    const reconnect = (reason: string): void => {
      problem = reason;
      logger.error(logLine('RabbitMQ subscription lost, reconnecting', { queue: server.queue, reason }));
      if (connection !== undefined) disconnecting = disconnect(connection, disconnecting);
    };
    channel.on('cancel', () => reconnect('the broker cancelled the consumer'));
    channel.on('close', () => {
      problem ??= 'the channel was closed';
    });
    const onError = (error: unknown): void => reconnect(describeError(error));
    if (!hasSubscribed) {
      const result = await setUp(...args);
      channel.on('error', onError);
      hasSubscribed = true;
      problem = undefined;
      return result;
    }
    channel.on('error', onError);
    if (!(await untilDatabaseIsBack(guarded, closed))) return undefined;
    try {
      // Nest does not await `consume()`; on a missing queue it would be an unhandled rejection.
      if (!declaresQueue(server)) await channel.checkQueue(server.queue);
      const result = await setUp(...args);
      problem = undefined;
      return result;
    } catch (error) {
      if (!closed.aborted) onError(error);
      return undefined;
    }
  });
}

/** Whether an inbox handler needs the order, and the queue may have a single active consumer. */
function mayKeepOrder(server: SubscribingServer, guarded: GuardedServer): boolean {
  return !findUnorderedQueue(server) && guarded.handlersFor().some(({ ordered }) => ordered !== false);
}

export function findUnorderedQueue(server: SubscribingServer): UnorderedQueue | undefined {
  return declaresQueue(server) ? findUnorderedDeclaration(server.queue, server.options.queueOptions ?? {}) : undefined;
}

function declaresQueue({ queue, options }: SubscribingServer): boolean {
  return queue === '' || !(options.noAssert ?? options.queueOptions?.noAssert);
}

/** The connection manager then reconnects. @param earlier a previous call, which may still be closing this connection. */
function disconnect(connection: Connection, earlier: Promise<void> | undefined): Promise<void> {
  return new Promise((resolve) => {
    // `close()` never settles if the socket breaks first, and rejects if the connection is closed or closing.
    connection.once('close', () => resolve());
    connection.close().catch(() => resolve(earlier));
  });
}

/**
 * Delays resubscribing during a database outage. Each channel that `consumer_timeout` closes counts as a delivery, so a
 * long outage would reach the delivery limit. Resolves with false if the application closes first.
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
