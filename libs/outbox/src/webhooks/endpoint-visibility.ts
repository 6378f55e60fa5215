import { ALLOW_ENDPOINTS, findHiddenEndpoints } from '../core/database/hidden-endpoints.js';
import { isInaccessible } from '../core/database/sql-state.js';
import { DestinationUnavailableError, type EventLogService, RetryLaterError } from '../index.js';
import { FIND_LOCK_WAITS_SQL, findVisibleEndpointSql, READ_POLICY_VERSION_SQL } from './endpoints.sql.js';

const RECHECK_DELAY_MS = 1000;
/** Less than the listener's timeout, after which further calls start. */
const SLOW_CHECK_MS = 5000;

/**
 * Keeps the fan-out from dropping events while row-level security hides every endpoint.
 *
 * The check runs before the listener's transaction, in which an `aroundHandler` may set a tenant. On a second connection during
 * that transaction, it would wait for a full pool, and deadlock with a `create policy`.
 */
export class EndpointVisibility {
  /** The policies with which the last check has passed. Undefined until then. */
  private passed: unknown;
  /** False for a table without row-level security, so that its events need no further statement. */
  private needsCheck = true;
  /** Set from the start of a check until any check ends. */
  private busySinceMs: number | undefined;

  constructor(
    private readonly client: EventLogService['statements'],
    private readonly table: string,
  ) {}

  /** Returns the problem with its advice. Call it outside a transaction. */
  async findProblem(): Promise<string | undefined> {
    const found = await findHiddenEndpoints(this.client, this.table, 'all');
    return found && `${found}. ${ALLOW_ENDPOINTS}`;
  }

  /** @throws DestinationUnavailableError while the endpoints are hidden; RetryLaterError if the table cannot be read now. */
  async check(): Promise<void> {
    if (!this.needsCheck) return;
    if (await this.isBehindLock()) throw new RetryLaterError(`${this.table} is locked.`, SLOW_CHECK_MS);
    const problem = await this.examine().catch((error: unknown) => {
      if (isInaccessible(error)) throw error; // It needs an operator, so health must report it as a failure.
      throw new RetryLaterError(`could not read ${this.table}: ${error}`, RECHECK_DELAY_MS);
    });
    if (problem !== undefined) throw new DestinationUnavailableError(problem);
  }

  /** @throws RetryLaterError if the listener has read the table with policies that were added or changed since the check. */
  requireChecked(version: string | null): void {
    if (version === null || version === this.passed) return;
    this.needsCheck = true;
    throw new RetryLaterError(`the row-level security of ${this.table} has changed.`, RECHECK_DELAY_MS);
  }

  private async examine(): Promise<string | undefined> {
    this.busySinceMs ??= performance.now();
    try {
      if (await this.isStillVisible()) return undefined;
      const version = (await this.client.query(READ_POLICY_VERSION_SQL, [this.table])).rows[0]?.version;
      const problem = version === null ? undefined : await this.findProblem();
      if (problem !== undefined) return problem;
      this.passed = version;
      this.needsCheck = version !== null;
      return undefined;
    } finally {
      this.busySinceMs = undefined;
    }
  }

  /** A check keeps its connection after the listener's timeout, so further ones would fill the pool during a long migration. */
  private async isBehindLock(): Promise<boolean> {
    if (this.busySinceMs === undefined || performance.now() - this.busySinceMs < SLOW_CHECK_MS) return false;
    return this.findsRow(FIND_LOCK_WAITS_SQL, [this.table]);
  }

  /** Settles the usual case with one statement, because each may wait for the pool. */
  private async isStillVisible(): Promise<boolean> {
    if (typeof this.passed !== 'string') return false;
    return this.findsRow(findVisibleEndpointSql(this.table), [this.table, this.passed]);
  }

  /** False if the statement fails, because the full check then reports the error. */
  private async findsRow(sql: string, values: readonly unknown[]): Promise<boolean> {
    const { rows } = await this.client.query(sql, values).catch(() => ({ rows: [] }));
    return rows.length > 0;
  }
}
