import { ConnectionError } from '../../support/errors.js';
import type { PgClient, PgPool } from './pg-client.js';

/** Releasing it with an error closes it. */
export type Connection = [client: PgClient, release: (error?: unknown) => void];

export type ConnectCallback = (error: unknown, client?: PgClient, release?: Connection[1]) => void;

interface RequestablePool extends PgPool {
  connect(callback: ConnectCallback): void;
  /** Private in pg-pool, which has no other way to cancel a request. */
  readonly _pendingQueue?: { callback(error: unknown): void }[];
}

interface PoolRequest {
  readonly connection: Promise<Connection>;
  /** Rejects the request if it is still in the pool's queue. Otherwise its connection arrives as usual. */
  withdraw(): void;
}

/** Asks the pool for a connection, with a callback as TypeORM does, because an application's wrapper may expect one. */
export function requestFrom(given: PgPool): PoolRequest {
  const pool = given as RequestablePool; // a pool of node-postgres
  const position = pool.waitingCount;
  const connection = new Promise<Connection>((resolve, reject) => {
    pool.connect((error, client, release) =>
      client && release && !error ? resolve([client, release]) : reject(error),
    );
  });
  const queue = pool._pendingQueue ?? [];
  const queued = queue.length === position + 1 ? queue[position] : undefined;
  const withdraw = (): void => {
    const index = queued === undefined ? -1 : queue.indexOf(queued);
    if (index >= 0) queue.splice(index, 1)[0]?.callback(new ConnectionError('another connection has arrived first.'));
  };
  return { connection, withdraw };
}
