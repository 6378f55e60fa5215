import { Logger } from '@nestjs/common';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { describeError, logLine } from '../../../core/support/log-text.js';
import { waitFor } from '../../../core/support/timing.js';
import type { GuardedServer } from '../../shared/broker-message.js';
import type { Channel } from './inbox-channel.js';
import { prepareChannel } from './rabbitmq-message.js';

const OUTAGE_POLL_MS = 250;

/** The members of Nest's `ServerRMQ` that set up its subscription. */
export interface SubscribingServer {
  readonly queue: string;
  readonly options: {
    readonly noAssert?: boolean;
    readonly queueOptions?: { readonly noAssert?: boolean };
    readonly prefetchCount?: number;
  };
  readonly server: { readonly connection?: { close(): Promise<void> } } | null;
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
  guarded.reportHealth(`RabbitMQ queue "${server.queue}"`, () => ({ state: problem ? 'down' : 'up', reason: problem }));

  wrapRequiredMethod(server, 'setupChannel', (setUp) => async (...args) => {
    const [channel] = args;
    const [{ health } = guarded.firstHandler().inbox] = guarded.inboxes;
    const closed = prepareChannel(channel, health, Number(server.options.prefetchCount));
    const connection = server.server?.connection;
    const reconnect = (reason: string): void => {
      problem = reason;
      logger.error(logLine('RabbitMQ subscription lost, reconnecting', { queue: server.queue, reason }));
      connection?.close().catch(() => undefined); // Already closed; the connection manager reconnects either way.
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
      const { noAssert = server.options.queueOptions?.noAssert } = server.options;
      if (noAssert && server.queue !== '') await channel.checkQueue(server.queue);
      const result = await setUp(...args);
      problem = undefined;
      return result;
    } catch (error) {
      if (!closed.aborted) onError(error);
      return undefined;
    }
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
