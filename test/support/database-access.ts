import pg from 'pg';
import { inject } from 'vitest';
import type { TestDatabase } from './database.js';

/** Simulates an outage: rejects new connections and terminates every session. */
export function shutOut(database: TestDatabase, adminUrl = inject('adminDatabaseUrl')): Promise<void> {
  return onServer(adminUrl, database, async (admin, name) => {
    await admin.query(`alter database ${name} allow_connections false`);
    await admin.query('select pg_terminate_backend(pid) from pg_stat_activity where datname = $1', [name]);
  });
}

export function letInAgain(database: TestDatabase, adminUrl = inject('adminDatabaseUrl')): Promise<void> {
  return onServer(adminUrl, database, async (admin, name) => {
    await admin.query(`alter database ${name} allow_connections true`);
  });
}

async function onServer(
  adminUrl: string,
  database: TestDatabase,
  work: (admin: pg.Client, name: string) => Promise<void>,
): Promise<void> {
  const admin = new pg.Client(adminUrl);
  await admin.connect();
  try {
    await work(admin, new URL(database.url).pathname.slice(1));
  } finally {
    await admin.end();
  }
}
