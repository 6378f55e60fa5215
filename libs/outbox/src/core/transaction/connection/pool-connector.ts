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
const MAX_PAUSE_MS = 500;
const CHECK_INTERVAL_MS = 20;

/**
 * Requests connections that may turn out not to be needed. A listener of the pool or a patch of its class can set a tenant
 * at each checkout, which only a query runner would reset. An unused connection is therefore closed if anything was sent
 * on it during its checkout. It must go quiet first, because the application may not handle the rejection of a statement.
 */
export class Connector {
  private readonly bytesAtCheckOut = new WeakMap<PgClient, number | undefined>();
  private closedCount = 0;
  /** The longest pause after which a listener has sent another statement. */
  private longestPauseMs = 0;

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

  async connect(pool: PgPool): Promise<Obtained> {
    const connection = await requestFrom(pool);
    const [client, release] = connection;
    // The pool does not listen for errors while the connection is checked out.
    ConnectionState.of(client);
    const isPrepared = !this.isClean(client);
    return { connection, isPrepared, discard: () => (isPrepared ? void this.dispose(pool, connection) : release()) };
  }

  /** A client that is not ready may have a statement that it has not sent yet. */
  private isClean(client: PgClient): boolean {
    return client.readyForQuery !== false && this.bytesAtCheckOut.get(client) === bytesSentOn(client);
  }

  private async dispose(pool: PgPool, [client, release]: Connection): Promise<void> {
    const deadline = AbortSignal.timeout(this.timeoutMs);
    while (await becomesReady(client, deadline)) {
      if (this.isClean(client)) return release();
      if (deadline.aborted || !(await this.sendsAgain(pool, client))) break;
    }
    this.closedCount += 1;
    release(new ConnectionError('the connection was prepared, but not used.'));
  }

  private async sendsAgain(pool: PgPool, client: PgClient): Promise<boolean> {
    const bytes = bytesSentOn(client);
    for (let pauseMs = CHECK_INTERVAL_MS; pauseMs <= this.allowedPauseMs(pool); pauseMs += CHECK_INTERVAL_MS) {
      await setTimeout(CHECK_INTERVAL_MS);
      if (bytes === bytesSentOn(client)) continue;
      this.longestPauseMs = Math.max(this.longestPauseMs, pauseMs);
      return true;
    }
    return false;
  }

  /**
   * The full time for each connection of a burst would hold up the requests behind it. While any are waiting, a listener
   * therefore gets twice its longest pause, once it has been watched on the pool's connections and on their replacements.
   * A request can wait for several such connections, so each takes at most a tenth of the pool's timeout.
   */
  private allowedPauseMs(pool: PgPool): number {
    if (pool.waitingCount === 0) return MAX_PAUSE_MS;
    const limitMs = Math.min(MAX_PAUSE_MS, Number(pool.options.connectionTimeoutMillis) / 10 || MAX_PAUSE_MS);
    if (this.closedCount <= Number(pool.options.max)) return limitMs;
    return Math.min(limitMs, 2 * this.longestPauseMs + CHECK_INTERVAL_MS);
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
