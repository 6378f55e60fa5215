import { ALLOW_ENDPOINTS, findHiddenEndpoints } from '../core/database/hidden-endpoints.js';
import { InProcessTransport } from '../core/listeners/transport/index.js';
import { type EventLogService, type OutgoingEvent, type PublishOutcome, RetryLaterError } from '../index.js';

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

  /** Returns the outcome of events that must wait. Never rejects. */
  async check(): Promise<PublishOutcome | undefined> {
    if (!this.needsCheck || (await this.isStillVisible())) return undefined;
    try {
      const version = (await this.client.query(`select ${POLICY_VERSION} as version`, [this.table])).rows[0]?.version;
      const problem = version === null ? undefined : await this.findProblem();
      if (problem !== undefined) return { kind: 'unreachable', error: problem };
      this.passed = version;
      this.needsCheck = version !== null;
      return undefined;
    } catch (error) {
      return { kind: 'defer', reason: `could not read ${this.table}: ${error}`, delayMs: RECHECK_DELAY_MS };
    }
  }

  /** @throws RetryLaterError if the listener has read the table with policies that were added or changed since the check. */
  requireChecked(version: string | null): void {
    if (version === null || this.passed === undefined || version === this.passed) return;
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

/** Calls the fan-out only if the check passes. */
export class FanOutTransport extends InProcessTransport {
  constructor(private readonly visibility: () => EndpointVisibility) {
    super();
  }

  override async publish(batch: readonly OutgoingEvent[], signal: AbortSignal): Promise<readonly PublishOutcome[]> {
    const waiting = await this.visibility().check();
    return waiting === undefined ? super.publish(batch, signal) : batch.map(() => waiting);
  }
}
