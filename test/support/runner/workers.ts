import pg from 'pg';
import { MAX_CONNECTIONS } from '../../../support/embedded-postgres/src/postgres-server.js';

/** Many tests wait for a lease, a poll or a process, so even one core keeps this many busy. */
const LEAST_WORKERS = 3;
/** A test file with several applications and processes holds up to this many connections to the shared server. */
const CONNECTIONS_PER_WORKER = 50;

/** Two workers more than there are cores, as far as the server's connections allow. */
export function countWorkers(cores: number, connections: number): number {
  return Math.max(LEAST_WORKERS, Math.min(cores + 2, Math.floor(connections / CONNECTIONS_PER_WORKER)));
}

/** @param url the server that the tests use instead of the embedded one. */
export async function readConnectionLimit(url: string | undefined): Promise<number> {
  if (!url) return MAX_CONNECTIONS;
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: 5000 });
  try {
    await client.connect();
    const { rows } = await client.query('show max_connections');
    return Number(rows[0].max_connections);
  } catch {
    return 0; // The global setup explains why the server cannot be reached.
  } finally {
    await client.end();
  }
}
