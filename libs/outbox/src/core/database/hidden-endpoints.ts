import { describeError } from '../support/log-text.js';
import { explainScanSql, FIND_SECURED_SQL } from './hidden-endpoints.sql.js';
import type { SqlClient } from './sql.js';

/** The members of a node of `explain (analyze, format json)` that are read here. */
interface PlanNode {
  readonly 'Node Type': string;
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly Plans?: readonly PlanNode[];
}

export const ALLOW_ENDPOINTS =
  'Allow every row to the role that delivers events: create policy <role> on <table> to <role> using (true). A restrictive policy must also exempt that role. WebhookEndpoints separates the tenants by itself.';

/**
 * Describes the problem if row-level security hides webhook endpoints from the client, or fails without a tenant. The catalog
 * cannot tell, because a policy with a condition may show all rows to a session without a tenant.
 *
 * @param table quoted and qualified.
 * @param hidden how many hidden rows are a problem. With `all`, the search ends at the first visible row.
 */
export async function findHiddenEndpoints(
  client: SqlClient,
  table: string,
  hidden: 'all' | 'any',
): Promise<string | undefined> {
  const [secured] = (await client.query(FIND_SECURED_SQL, [table])).rows;
  if (secured === undefined) return undefined;
  const sql = explainScanSql(table, hidden);
  try {
    const explained = (await client.query(sql, [])).rows[0]?.['QUERY PLAN'];
    const plan: PlanNode = (typeof explained === 'string' ? JSON.parse(explained) : explained)[0].Plan;
    const seesRows = plan['Actual Rows'] > 0;
    if ((seesRows && hidden === 'all') || hasRejectedNothing(plan)) return undefined;
    return `row-level security hides ${seesRows ? 'some rows' : 'every row'} of ${table} from role ${secured.role}`;
  } catch (error) {
    return `${table} cannot be read by role ${secured.role} under row-level security (${describeError(error)})`;
  }
}

/** False if the scan has not run, because the policy is false for any row. */
function hasRejectedNothing(node: PlanNode): boolean {
  if (node['Node Type'] !== 'Sample Scan') return node.Plans?.some(hasRejectedNothing) ?? false;
  return node['Actual Loops'] > 0 && !node['Rows Removed by Filter'];
}
