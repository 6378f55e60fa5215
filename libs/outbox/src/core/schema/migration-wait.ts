import { Logger } from '@nestjs/common';
import type { QueryRunner } from 'typeorm';
import { SchemaVersionError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { halfJitterMs, monotonicMs, pause, systemRandom } from '../support/timing.js';
import { clientOf } from '../transaction/connection/pg-client.js';
import type { Queryable } from './component.js';
import { WAIT_LIMIT_MS } from './lock-tables.js';

const REPORT_EVERY_MS = 10_000;

export type MigrationLog = (line: string) => void;

export const warnInNestLog: MigrationLog = (line) => new Logger('OutboxSchema').warn(line);

/** Bounds the time that one part of a migration waits for other sessions, and reports them. */
export class MigrationWait {
  private readonly startedAt = monotonicMs();
  private reportAt = 0;

  private constructor(
    private readonly migration: string,
    /** The command that applies the migration in a transaction of its own. */
    private readonly command: string,
    private readonly limitMs: number,
    private readonly log: MigrationLog,
    /** Settings for the migration. They disable `statement_timeout`, which would cancel lock waits and index builds. */
    readonly settings: Settings,
  ) {}

  /** @param inherited the settings of the caller's transaction, if the migration runs outside it. */
  static async begin(
    queryable: Queryable,
    migration: string,
    command: string,
    log: MigrationLog,
    inherited: Settings = {},
  ): Promise<MigrationWait> {
    const [row] = (await queryable.query(`select ${WAIT_LIMIT_MS}::text as ms`)) as { ms: string }[];
    const limitMs = Number(inherited.lock_timeout) || Number(row?.ms);
    const settings = { ...inherited, lock_timeout: String(limitMs), statement_timeout: '0' };
    return new MigrationWait(migration, command, limitMs, log, settings);
  }

  blocksOthers(sessions: string, cause: unknown): SchemaVersionError {
    return new SchemaVersionError(
      `migration ${this.migration} stopped because its transaction blocks ${sessions} while it waits: ${describeError(cause)}. Run \`${this.command}\` first, or use the transaction mode "each".`,
      cause,
    );
  }

  /** Pauses for up to `ms` before the next attempt. @throws SchemaVersionError when the time is over. */
  async beforeRetry(reason: string, ms: number, cause?: unknown): Promise<void> {
    const { migration } = this;
    const waitedMs = monotonicMs() - this.startedAt;
    if (waitedMs >= this.limitMs) {
      throw new SchemaVersionError(
        `migration ${migration} stopped after waiting ${Math.round(waitedMs / 1000)} s: ${reason}. Running applications are not affected. Run the migration again when those sessions have finished, or raise lock_timeout to wait longer.`,
        cause,
      );
    }
    if (waitedMs >= this.reportAt) {
      this.log(logLine('migration is waiting', { migration, reason }));
      this.reportAt = waitedMs + REPORT_EVERY_MS;
    }
    await pause(halfJitterMs(ms, systemRandom));
  }
}

/** PostgreSQL parameters by name, in the order in which they are set. */
export type Settings = Readonly<Record<string, string>>;

/** The role comes last, because it may lack the right to set the others. */
const READ_CHANGED_SQL = `select name, setting from (
  select name, setting from pg_settings where source = 'session' and name not like 'transaction%'
  union all select 'role', current_setting('role')
) as changed order by name = 'role'`;

const APPLY_SQL = 'select set_config(name, value, $3) from unnest($1::text[], $2::text[]) as given(name, value)';

/** Reads the settings $1. Returns no rows behind a pooler, where the client's process id ($2) is not the backend's. */
const READ_IF_DIRECT_SQL = `select name, current_setting(name) as setting from unnest($1::text[]) as name
where pg_backend_pid() = $2`;

/** What `set` and `set local` have changed. PostgreSQL does not list custom parameters. */
export async function changedSettings(runner: QueryRunner): Promise<Settings> {
  return settingsOf(await runner.query(READ_CHANGED_SQL));
}

export async function setForTransaction(runner: QueryRunner, settings: Settings): Promise<void> {
  await runner.query(APPLY_SQL, [Object.keys(settings), Object.values(settings), true]);
}

/** Applies settings to the session during `work`, except behind a pooler, where other clients would inherit them. */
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
