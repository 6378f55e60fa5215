import { resolvesWithin } from '../../support/deadline.js';
import { ConnectionError } from '../../support/errors.js';
import { ConnectionState } from './connection-state.js';
import { bytesSentOn, type PgClient } from './pg-client.js';

const CHECK_INTERVAL_MS = 1000;

interface PooledClient extends PgClient {
  /** pg-pool passes a callback. */
  connect(callback?: (error?: unknown) => void): unknown;
  end(): Promise<void>;
}

export type ClientClass = new (options: object) => PooledClient;

/**
 * Derives a client whose login ends only when a statement has been answered. PgBouncer accepts a login for which it has no
 * session. The pool's listeners must not hear of such a connection, because their statements would fail when it is closed.
 *
 * @param isNeeded a login that is still waiting is given up once this returns false.
 */
export function withTestedLogin(Client: ClientClass, isNeeded: () => boolean): ClientClass {
  class TestedClient extends Client {
    override connect(callback?: (error?: unknown) => void): unknown {
      if (callback === undefined) return super.connect();
      // Adds an error listener, without which an error during the test would end the process.
      ConnectionState.of(this);
      return super.connect((error) =>
        error ? callback(error) : void test(this, isNeeded).then(() => callback(), callback),
      );
    }
  }
  // Other clients are created from this property, to inspect or cancel a statement. They must not wait for a session.
  TestedClient.prototype.constructor = Client;
  return TestedClient;
}

/** A client class may send nothing before the pool's hooks have set it up. Its connection is then only tested afterwards. */
async function test(client: PooledClient, isNeeded: () => boolean): Promise<void> {
  const bytes = bytesSentOn(client);
  const isUnsent = (): boolean =>
    bytes !== undefined && bytes === bytesSentOn(client) && !ConnectionState.of(client).isLost;
  try {
    const answer = Promise.resolve(client.query('select 1'));
    while (!(await resolvesWithin(CHECK_INTERVAL_MS, answer)) && !isUnsent()) {
      if (!isNeeded()) throw new ConnectionError('the new connection did not respond while it was needed.');
    }
  } catch (error) {
    if (isUnsent()) return;
    await client.end();
    throw error;
  }
}
