import pg from 'pg';
import { expect } from 'vitest';
import { AGGREGATES_PER_PATH } from './endurance-emitter.js';
import { type Databases, PATHS, PATIENT } from './endurance-paths.js';

// The paths differ in speed, so a fault at an arbitrary moment would find the fast ones idle. A closed gate blocks the
// insert of one aggregate in each wave and path, on an advisory lock. The other aggregates pass it.

const LOCK_CLASS = 4242;

export async function installGate(databases: Databases): Promise<void> {
  for (const [key, { database, table }] of PATHS.entries()) {
    await databases[database].query(`
      create function ${table}_gate() returns trigger language plpgsql
        as 'begin perform pg_advisory_xact_lock_shared(${LOCK_CLASS}, ${key}); return null; end';
      create trigger gate after insert on ${table} for each row
        when (new.order_id like '%-${AGGREGATES_PER_PATH - 1}') execute function ${table}_gate()`);
  }
}

export async function closeGate(databases: Databases) {
  const locks = await Promise.all(
    PATHS.map(async ({ name, database }, key) => {
      // Some faults end this session.
      const client = new pg.Client(databases[database].url).on('error', () => undefined);
      await client.connect();
      await client.query('select pg_advisory_lock($1, $2)', [LOCK_CLASS, key]);
      return { name, client };
    }),
  );
  const idlePaths = async () => {
    const waiters = await Promise.all(
      locks.map(({ client }) =>
        client.query('select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))'),
      ),
    );
    return locks.filter((_, index) => waiters[index]?.rowCount === 0).map(({ name }) => name);
  };
  return {
    untilEveryPathIsInAHandler: () => expect.poll(idlePaths, PATIENT).toEqual([]),
    open: () => Promise.all(locks.map(({ client }) => client.end())),
  };
}
