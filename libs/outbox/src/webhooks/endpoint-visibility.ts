import { ALLOW_ENDPOINTS, findHiddenEndpoints } from '../core/database/hidden-endpoints.js';
import { DestinationUnavailableError, type EventLogService, RetryLaterError } from '../index.js';

const RECHECK_DELAY_MS = 1000;

/**
 * An expression: a text that changes with the row-level security of the table $1, or null if that is disabled. It does not
 * depend on the role, because an `aroundHandler` may set another.
 */
export const POLICY_VERSION = `(select concat(c.relowner, c.relforcerowsecurity,
    array(select p.xmin::text from pg_policy p where p.polrelid = c.oid order by p.oid))
  from pg_class c where c.oid = $1::regclass and c.relrowsecurity)`;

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

  constructor(
    private readonly client: EventLogService['statements'],
    private readonly table: string,
  ) {}

  /** Returns the problem with its advice. Call it outside a transaction. */
  async findProblem(): Promise<string | undefined> {
    const found = await findHiddenEndpoints(this.client, this.table, 'all');
    return found && `${found}. ${ALLOW_ENDPOINTS}`;
  }

  /** @throws DestinationUnavailableError while the endpoints are hidden; RetryLaterError if the database fails. */
  async check(): Promise<void> {
    if (!this.needsCheck || (await this.isStillVisible())) return;
    const defer = (error: unknown): never => {
      throw new RetryLaterError(`could not read ${this.table}: ${error}`, RECHECK_DELAY_MS);
    };
    const { rows } = await this.client.query(`select ${POLICY_VERSION} as version`, [this.table]).catch(defer);
    const version = rows[0]?.version;
    const problem = version === null ? undefined : await this.findProblem().catch(defer);
    if (problem !== undefined) throw new DestinationUnavailableError(problem);
    this.passed = version;
    this.needsCheck = version !== null;
  }

  /** @throws RetryLaterError if the listener has read the table with policies that were added or changed since the check. */
  requireChecked(version: string | null): void {
    if (version === null || version === this.passed) return;
    this.needsCheck = true;
    throw new RetryLaterError(`the row-level security of ${this.table} has changed.`, RECHECK_DELAY_MS);
  }

  /** Settles the usual case with one statement, because each may wait for the pool. The full check explains a failure. */
  private async isStillVisible(): Promise<boolean> {
    if (typeof this.passed !== 'string') return false;
    const sql = `select 1 from ${this.table} where ${POLICY_VERSION} = $2 limit 1`;
    const { rows } = await this.client.query(sql, [this.table, this.passed]).catch(() => ({ rows: [] }));
    return rows.length > 0;
  }
}
