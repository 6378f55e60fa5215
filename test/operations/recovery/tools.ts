import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import type { OutboxApp } from '../../support/outbox-app.js';

export const PATIENT = { timeoutMs: 45_000 };

export const stepsOf = ({ memory }: OutboxApp): number[] =>
  memory.accepted.map(({ envelope }) => (envelope.payload as { step: number }).step);

/** Dispatches until the application has delivered `count` events. */
export function untilDelivered(app: OutboxApp, count: number): Promise<void> {
  return eventually(async () => {
    await app.dispatcher.drain();
    if (stepsOf(app).length < count) throw new Error(`delivered so far: ${stepsOf(app)}`);
  }, PATIENT);
}

export async function tablesOf(database: TestDatabase): Promise<string[]> {
  const rows = await database.query<{ name: string }>(
    "select tablename as name from pg_tables where schemaname = 'public'",
  );
  return rows.map(({ name }) => name);
}

/** The folder of the server's own pg_dump and psql; undefined for a server that has none. */
export async function clientProgramsOf(database: TestDatabase): Promise<string | undefined> {
  const [row] = await database.query<{ folder: string }>(
    "select setting as folder from pg_config where name = 'BINDIR' and (pg_stat_file(setting || '/pg_dump', true)).size > 0",
  );
  return row?.folder;
}

/** Pipes pg_dump into psql. */
export async function dumpInto(
  folder: string,
  from: TestDatabase,
  to: TestDatabase,
  ...flags: string[]
): Promise<void> {
  const run = promisify(execFile);
  const { stdout } = await run(`${folder}/pg_dump`, [...flags, '--dbname', from.url], { maxBuffer: 2 ** 26 });
  const restore = run(`${folder}/psql`, ['--no-psqlrc', '--quiet', '--set', 'ON_ERROR_STOP=1', '--dbname', to.url]);
  restore.child.stdin?.end(stdout);
  await restore;
}
