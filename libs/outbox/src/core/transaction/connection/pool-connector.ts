import { type EventEmitter, once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { ConnectionError } from '../../support/errors.js';
import { bytesSentOn, type PgClient, type PgPool } from './pg-client.js';

/** Releasing it with an error closes it. */
export type Connection = [client: PgClient, release: (error?: unknown) => void];

export type ConnectCallback = (error: unknown, client?: PgClient, release?: Connection[1]) => void;

export interface Obtained {
  readonly connection: Connection;
  /** Gives the connection back unused. */
  discard(): void;
}

/**
 * Requests connections that may turn out not to be needed. A listener of the pool or a patch of its class can set a tenant
 * at each checkout, which only a query runner would reset. An unused connection is therefore closed if anything was sent
 * on it during its checkout. Such statements may finish first, because the application may not handle their rejection.
 */
export class Connector {
  private readonly bytesAtCheckOut = new WeakMap<PgClient, number | undefined>();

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
    // A client that is not ready may have a statement that it has not sent yet.
    const isClean = (): boolean =>
      client.readyForQuery !== false && this.bytesAtCheckOut.get(client) === bytesSentOn(client);
    const arrivedClean = isClean();
    const discard = (): void => {
      if (arrivedClean) release();
      else {
        void this.untilReady(client).then(() =>
          release(isClean() ? undefined : new ConnectionError('the connection was prepared, but not used.')),
        );
      }
    };
    return { connection, discard };
  }

  private async untilReady(client: PgClient): Promise<void> {
    const signal = AbortSignal.timeout(this.timeoutMs);
    const emitter = client as PgClient & EventEmitter; // a client of node-postgres
    try {
      while (client.readyForQuery === false) {
        await once(emitter, 'drain', { signal });
        await setImmediate(); // lets a listener send its next statement
      }
    } catch {
      // The connection is lost or silent. It is not ready, so the caller closes it.
    }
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
