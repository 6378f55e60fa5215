import { relationsOf } from '../../core/database/table-names.js';
import { besideViewSql } from '../../core/schema/sampling.sql.js';
import type { Examined } from './examined.js';
import { type Check, problem, warning } from './finding.js';
import { namesInWords } from './in-words.js';

/** The tables of webhooks are looked for beside the outbox's. */
function examinedRelations({ outbox, inbox }: Examined): string[] {
  const webhooks = ['outbox_webhook_endpoint', 'outbox_webhook_attempt'];
  return [
    ...(outbox ? [...relationsOf(outbox.names), ...webhooks.map(outbox.names.table)] : []),
    ...(inbox?.relations ?? []),
  ];
}

/** Not run at startup, where each module makes the same check. */
const apiRolesCheck: Check = {
  name: 'api roles',
  runsAtStartup: false,
  async inspect(examined) {
    const access = await examined.database.apiAccess(examinedRelations(examined));
    return access && problem(access.found, access.advice);
  },
};

const samplesCheck: Check = {
  name: 'samples',
  runsAtStartup: false,
  async inspect(examined) {
    const columns = await examined.database.sampledColumns(examinedRelations(examined));
    if (columns.length === 0) return undefined;
    const statements = columns.map(({ statement }) => statement);
    return warning(
      `the planner's statistics keep values of ${namesInWords(columns.map(({ name }) => name))}, also after an erasure`,
      `Run any pending migrations. If this remains, run \`${besideViewSql(examined.outbox?.names.status, statements)}\` as the owner of the tables. It blocks emits while PostgreSQL rebuilds the indexes on these columns, and changes nothing if a lock is not free or a view, policy or publication of yours uses one.`,
    );
  },
};

export const PRIVACY_CHECKS: readonly Check[] = [apiRolesCheck, samplesCheck];
