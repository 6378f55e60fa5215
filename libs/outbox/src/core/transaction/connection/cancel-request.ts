import { UnfinishedWork } from '../../support/background.js';
import { resolvesWithin } from '../../support/deadline.js';
import { clientBeside, type PgClient, type PgPool } from './pg-client.js';

const LONGEST_WAIT_MS = 5000;
/** The server should be the one to close the connection. PgBouncer before 1.19.1 can crash if the client does so first. */
const CLOSE_AFTER_MS = 120_000;

const openRequests = new WeakMap<PgPool, UnfinishedWork>();

/**
 * Sends the protocol's cancel request for the client's statement. It carries the client's secret key, so a pooler can find
 * the backend. Resolves when the server has handled it, or after five seconds. The server does not tell whether it worked.
 */
export async function requestCancel(pool: PgPool, client: PgClient): Promise<void> {
  try {
    const sender = clientBeside(pool, client, CLOSE_AFTER_MS);
    const { connection } = sender;
    if (connection?.cancel === undefined) return;
    // Send it in place of the startup message, because `Client.cancel()` does not negotiate TLS.
    connection.startup = () => connection.cancel?.(client.processID, client.secretKey);
    connection.stream?.unref?.();
    const request = sender.connect();
    openCancelRequests(pool).add(request);
    await resolvesWithin(LONGEST_WAIT_MS, request);
  } catch {
    // connect() rejects on success too, because the server closes the connection without a response.
  }
}

/** The pool's cancel requests that the server has not closed yet. */
export function openCancelRequests(pool: PgPool): UnfinishedWork {
  const requests = openRequests.get(pool) ?? new UnfinishedWork();
  openRequests.set(pool, requests);
  return requests;
}

/**
 * Cancels the client's statement and then closes its connection, which fails its statements with `error`. In the other
 * order, a pooler would forget the client's key, and the statement would run on with its locks.
 */
export async function cancelAndClose(pool: PgPool, client: PgClient, error: Error): Promise<void> {
  const socket = client.connection?.stream;
  // Keep the client busy meanwhile, so that it neither sends another statement nor returns to the pool.
  socket?.pause?.();
  socket?.cork?.();
  await requestCancel(pool, client);
  socket?.destroy(error);
}
