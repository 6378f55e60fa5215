import { Logger } from '@nestjs/common';
import { describeError } from '../support/errors/describe-error.js';
import { SchemaVersionError } from '../support/errors/startup-errors.js';
import { monotonicMs } from '../support/runtime/clock.js';
import { logLine } from '../support/runtime/log-line.js';
import { systemRandom } from '../support/runtime/random.js';
import { pause } from '../support/runtime/wait.js';
import { WAIT_LIMIT_MS } from './lock-tables.js';
import type { Queryable } from './schema-version.js';
import type { Settings } from './session-settings.js';

const REPORT_EVERY_MS = 10_000;

/** Receives a line for the operator. */
export type MigrationLog = (line: string) => void;

export const warnInNestLog: MigrationLog = (line) => new Logger('OutboxSchema').warn(line);

/** Bounds the time that one part of a migration waits for other sessions, and reports them. */
export class MigrationWait {
  private readonly startedAt = monotonicMs();
  private reportAt = 0;

  private constructor(
    private readonly migration: string,
    private readonly limitMs: number,
    private readonly log: MigrationLog,
    /** For the migration's own statements. A `statement_timeout` meant for the application would cancel waits and builds. */
    readonly settings: Settings,
  ) {}

  /** @param inherited the settings of the transaction that the migration has left. */
  static async begin(
    queryable: Queryable,
    migration: string,
    log: MigrationLog,
    inherited: Settings = {},
  ): Promise<MigrationWait> {
    const [row] = (await queryable.query(`select ${WAIT_LIMIT_MS}::text as ms`)) as { ms: string }[];
    const limitMs = Number(inherited.lock_timeout) || Number(row?.ms);
    const settings = { ...inherited, lock_timeout: String(limitMs), statement_timeout: '0' };
    return new MigrationWait(migration, limitMs, log, settings);
  }

  blocksOthers(sessions: string, cause: unknown): SchemaVersionError {
    return new SchemaVersionError(
      `migration ${this.migration} stopped because its transaction blocks ${sessions} while it waits: ${describeError(cause)}. Run \`outbox migrate\` first, or use the transaction mode "each".`,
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
    await pause(ms * (0.5 + systemRandom() / 2));
  }
}
