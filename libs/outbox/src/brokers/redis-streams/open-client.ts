import type { Cluster, Redis } from 'ioredis';
import { ConnectionError } from '../../core/support/errors/runtime-errors.js';
import { withDeadline } from '../../core/support/runtime/with-deadline.js';

/**
 * Waits until a client is ready, then turns off its reconnection: ioredis would resend unanswered and queued commands on
 * the new connection, long after their deadline. The caller replaces a client that has closed.
 *
 * @throws the client's last error; ioredis itself often rejects only with "Connection is closed".
 */
export async function openClient<T extends Redis | Cluster>(client: T, timeoutMs = 10_000): Promise<T> {
  let reason: unknown;
  // Without a listener, ioredis prints every error.
  client.on('error', (error) => {
    reason = error;
  });
  try {
    await withDeadline('Redis', timeoutMs, untilReady(client));
  } catch (error) {
    await closeClient(client);
    throw reason ?? error;
  }
  disableReconnection(client);
  return client;
}

export async function closeClient(client: Redis | Cluster): Promise<void> {
  disableReconnection(client);
  if (client.status !== 'end') client.disconnect();
}

function disableReconnection(client: Redis | Cluster): void {
  Object.assign(client.options, { [client.isCluster ? 'clusterRetryStrategy' : 'retryStrategy']: () => null });
}

async function untilReady(client: Redis | Cluster): Promise<void> {
  if (client.status === 'wait' || client.status === 'end') await client.connect();
  if (client.status === 'ready') return;
  await new Promise((resolve, reject) => {
    client.once('ready', resolve);
    client.once('end', () => reject(new ConnectionError('The connection to Redis was closed.')));
  });
}
