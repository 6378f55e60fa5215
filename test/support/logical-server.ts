import { startEmbeddedPostgres } from 'embedded-postgres-server';
import pg from 'pg';
import { createTestDatabase, type TestDatabase } from './database.js';

export interface LogicalServer {
  createDatabase(): Promise<TestDatabase>;
  stop(): Promise<void>;
}

/**
 * A server of its own with `wal_level = logical`. A slot waits for every open transaction of its server, and holds the WAL
 * of all databases: neither is anything for the one that the other files share.
 */
export async function startLogicalServer(settings: Readonly<Record<string, string>> = {}): Promise<LogicalServer> {
  const server = await startEmbeddedPostgres({ settings: { wal_level: 'logical', ...settings } });
  return {
    createDatabase: () => createTestDatabase(server.url),
    stop: () => server.stop(),
  };
}

/** Drops the inactive slots of a database, so that they cannot prevent its `drop`. */
export async function dropSlots(database: TestDatabase): Promise<void> {
  await database.query(
    `select pg_drop_replication_slot(slot_name) from pg_replication_slots
     where slot_type = 'physical' or database = current_database()`,
  );
}

/** A connection on which commands of the replication protocol can be given. */
export async function connectWalSender(database: TestDatabase): Promise<pg.Client> {
  // The driver hands it over as a parameter of the connection; its declarations do not know it.
  const options: pg.ClientConfig & { replication: string } = {
    connectionString: database.url,
    replication: 'database',
  };
  const client = new pg.Client(options);
  await client.connect();
  return client;
}
