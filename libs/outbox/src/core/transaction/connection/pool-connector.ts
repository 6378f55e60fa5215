import { ConnectionError } from '../../support/errors.js';
import type { PgClient, PgPool } from './pg-client.js';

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
 * on it during its checkout.
 */
export class Connector {
  private readonly bytesAtCheckOut = new WeakMap<PgClient, number | undefined>();

  /** @param events emits `acquire` for every pool that is passed to `connect()`. */
  constructor(events: PgPool) {
    events.prependListener('acquire', (client: PgClient) => this.bytesAtCheckOut.set(client, bytesSentOn(client)));
  }

  /** Passes a callback as TypeORM does, because an application's wrapper may expect one. */
  connect(pool: PgPool): Promise<Obtained> {
    const connectable = pool as PgPool & { connect(callback: ConnectCallback): void }; // a pool of node-postgres
    return new Promise((resolve, reject) => {
      connectable.connect((error, client, release) => {
        if (error || client === undefined || release === undefined) return reject(error);
        const isPrepared = this.bytesAtCheckOut.get(client) !== bytesSentOn(client);
        const discard = (): void =>
          release(isPrepared ? new ConnectionError('the connection was prepared, but not used.') : undefined);
        return resolve({ connection: [client, release], discard });
      });
    });
  }
}

function bytesSentOn(client: PgClient): number | undefined {
  return client.connection?.stream?.bytesWritten;
}
