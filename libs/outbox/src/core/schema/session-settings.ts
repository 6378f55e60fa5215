import type { QueryRunner } from 'typeorm';
import { clientOf } from '../transaction/connection/pg-client.js';

/** PostgreSQL parameters by name, in the order in which they are set. */
export type Settings = Readonly<Record<string, string>>;

/** The role comes last, because it may lack the right to set the others. */
const READ_CHANGED_SQL = `select name, setting from (
  select name, setting from pg_settings where source = 'session' and name not like 'transaction%'
  union all select 'role', current_setting('role')
) as changed order by name = 'role'`;

const APPLY_SQL = 'select set_config(name, value, $3) from unnest($1::text[], $2::text[]) as given(name, value)';

/** No rows behind a pooler, which reports a process id of its own. */
const READ_IF_DIRECT_SQL = `select name, current_setting(name) as setting from unnest($1::text[]) as name
where pg_backend_pid() = $2`;

/** What `set` and `set local` have changed. PostgreSQL does not list custom parameters. */
export async function changedSettings(runner: QueryRunner): Promise<Settings> {
  return settingsOf(await runner.query(READ_CHANGED_SQL));
}

export async function setForTransaction(runner: QueryRunner, settings: Settings): Promise<void> {
  await runner.query(APPLY_SQL, [Object.keys(settings), Object.values(settings), true]);
}

/** For statements that cannot run in a transaction. Sets nothing behind a pooler, which would pass it on to other clients. */
export async function withSessionSettings(
  runner: QueryRunner,
  settings: Settings,
  work: () => Promise<void>,
): Promise<void> {
  const before = await runner.query(READ_IF_DIRECT_SQL, [Object.keys(settings), clientOf(runner)?.processID ?? null]);
  if (before.length === 0) return work();
  const apply = (values: Settings) => runner.query(APPLY_SQL, [Object.keys(values), Object.values(values), false]);
  await apply(settings);
  try {
    await work();
  } finally {
    // This fails only if the connection is lost, and the settings with it.
    await apply(settingsOf(before.reverse())).catch(() => undefined);
  }
}

function settingsOf(rows: readonly Record<'name' | 'setting', string>[]): Settings {
  return Object.fromEntries(rows.map(({ name, setting }) => [name, setting]));
}
