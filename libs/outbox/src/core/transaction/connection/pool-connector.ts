import { type EventEmitter, once } from 'node:events';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { ConnectionError } from '../../support/errors.js';
import { ConnectionState } from './connection-state.js';
import { bytesSentOn, type PgClient, type PgPool } from './pg-client.js';

/** Releasing it with an error closes it. */
export type Connection = [client: PgClient, release: (error?: unknown) => void];

export type ConnectCallback = (error: unknown, client?: PgClient, release?: Connection[1]) => void;

export interface Obtained {
  readonly connection: Connection;
  /** The application has sent a statement on it during the checkout, or may be about to. */
  readonly isPrepared: boolean;
  /** Gives the connection back unused. */
  discard(): void;
}

/** How long a listener of the pool may pause between two statements on an unused connection. */
const LISTENER_PAUSE_MS = 500;

/**
 * Requests connections that may turn out not to be needed. A listener of the pool or a patch of its class can set a tenant
 * at each checkout, which only a query runner would reset. An unused connection therefore ends in one of three ways:
 *
 *   released   Nothing was sent on it during its checkout.
 *   passed on  Something was sent, and the pool's next request will not use its connection either. A burst of such requests
 *              then costs one login.
 *   closed     In every other case, once it has gone quiet: the application may not handle the rejection of a statement.
 */
export class Connector {
  private readonly bytesAtCheckOut = new WeakMap<PgClient, number | undefined>();
  private readonly passedOn = new WeakSet<PgClient>();
  /** The requests that are no longer needed and have not been answered, by their entries in the pool's queue. */
  private readonly unneeded = new Set<unknown>();

  /**
   * @param events emits `acquire` for every pool that is passed to `connect()`.
   * @param timeoutMs how long the statements of a checkout may keep an unused connection.
   */
  constructor(
    events: PgPool,
    private readonly timeoutMs: number,
  ) {
    events.prependListener('acquire', (client: PgClient) => this.bytesAtCheckOut.set(client, bytesSentOn(client)));
  }

  /** @param signal aborts when the connection is no longer needed. The caller must discard it then. */
  async connect(pool: PgPool, signal?: AbortSignal): Promise<Obtained> {
    const waitingBefore = pool.waitingCount;
    const request = requestFrom(pool);
    // A pool class that awaits something first has no entry yet.
    const entry = (pool.waitingCount === waitingBefore + 1 && queueOf(pool).at(-1)) || request;
    const noteUnneeded = (): void => void this.unneeded.add(entry);
    signal?.addEventListener('abort', noteUnneeded);
    const connection = await request.finally(() => {
      signal?.removeEventListener('abort', noteUnneeded);
      this.unneeded.delete(entry);
    });
    const [client, release] = connection;
    // The pool does not listen for errors while the connection is checked out.
    ConnectionState.of(client);
    const isPrepared = !this.isClean(client);
    return { connection, isPrepared, discard: () => (isPrepared ? void this.dispose(pool, connection) : release()) };
  }

  /** A client that is not ready may have a statement that it has not sent yet. */
  private isClean(client: PgClient): boolean {
    const hasSent = this.bytesAtCheckOut.get(client) !== bytesSentOn(client);
    return client.readyForQuery !== false && !hasSent && !this.passedOn.has(client);
  }

  private async dispose(pool: PgPool, [client, release]: Connection): Promise<void> {
    const deadline = AbortSignal.timeout(this.timeoutMs);
    for (let bytes: number | undefined = -1; await becomesReady(client, deadline); ) {
      if (this.isClean(client)) return release();
      if (this.unneeded.has(queueOf(pool)[0])) {
        this.passedOn.add(client);
        return release();
      }
      if (bytes === bytesSentOn(client) || deadline.aborted) break;
      bytes = bytesSentOn(client);
      // Many pauses in a row would hold up the application's requests.
      await setTimeout(LISTENER_PAUSE_MS / Math.ceil((this.unneeded.size + 1) / Number(pool.options.max)));
    }
    release(new ConnectionError('the connection was prepared, but not used.'));
  }
}

/** False if the connection is lost or silent. */
async function becomesReady(client: PgClient, signal: AbortSignal): Promise<boolean> {
  const emitter = client as PgClient & EventEmitter; // a client of node-postgres
  try {
    while (client.readyForQuery === false) {
      await once(emitter, 'drain', { signal });
      await setImmediate(); // lets a listener send its next statement
    }
    return true;
  } catch {
    return false;
  }
}

/** The private queue of pg-pool, oldest first. It is only read. Without it, no connection is passed on. */
function queueOf(pool: PgPool): readonly unknown[] {
  const queue: unknown = Reflect.get(pool, '_pendingQueue');
  return Array.isArray(queue) ? queue : [];
}

/** Passes a callback as TypeORM does, because an application's wrapper may expect one. */
function requestFrom(pool: PgPool): Promise<Connection> {
  const connectable = pool as PgPool & { connect(callback: ConnectCallback): void }; // a pool of node-postgres
  return new Promise((resolve, reject) => {
    connectable.connect((error, client, release) => {
      if (error || client === undefined || release === undefined) reject(error);
      else resolve([client, release]);
    });
  });
}
