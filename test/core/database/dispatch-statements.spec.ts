import { readdir } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { resolveSchema, resolveTables } from '../../../libs/outbox/src/core/config/resolve-tables.js';
import { outboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { claimDeliveriesSql } from '../../../libs/outbox/src/core/dispatch/store/claim-deliveries.sql.js';
import { CLAIM_COLUMNS } from '../../../libs/outbox/src/core/dispatch/store/claim-rows.js';
import { claimValues } from '../../../libs/outbox/src/core/dispatch/store/claim-steps.sql.js';
import { inboxSchemaSql, resolveInboxNames } from '../../../libs/outbox/src/core/schema/inbox-schema.js';
import { outboxSchemaSql } from '../../../libs/outbox/src/core/schema/outbox-schema.js';
import { attemptTable, endpointTable, webhookSchemaSql } from '../../../libs/outbox/src/webhooks/endpoint-migration.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { claimRequest } from '../../support/outbox-queue.js';

/** Names that are right only when they are quoted wherever they stand. */
const SCHEMA = 'Mess"aging select';
const TABLES = { event: 'the "log"', delivery: 'Order', lane: 'select', aggregate: 'a.b', destination: "it's" };
const SQL_FOLDER = new URL('../../../libs/outbox/src/', import.meta.url);

const schema = resolveSchema(SCHEMA);
const names = {
  ...outboxNames(schema, resolveTables(TABLES)),
  ...inboxTables(),
};

function inboxTables() {
  const { processed, failed, sequence, audit } = resolveInboxNames({ schema: SCHEMA, table: 'pro"cessed' });
  return { processed, failed, sequence, audit };
}

interface Statement {
  readonly name: string;
  readonly text: string;
}

const each = (...variants: unknown[]) => variants.map((variant) => [names, variant]);
const RECEIVER_TABLES = each('destination', 'receiver');
const ENDPOINTS = endpointTable({ schema: SCHEMA });
const ATTEMPTS = attemptTable({ schema: SCHEMA });
const IDENTITY = [[{ table: names.delivery, column: 'id', storedIn: [names.delivery, names.archive] }]];
const ID = '00000000-0000-0000-0000-000000000000';

/** The argument lists for a function, by its name or else by its file. Any other function is called with `names`. */
const ARGUMENTS: Readonly<Record<string, readonly unknown[][]>> = {
  claimDeliveriesSql: each('all', 'narrow', 'unordered'),
  finalizeDeliveredSql: each('delete', 'keep', 'archive'),
  compareStartsSql: each('queue', 'archive'),
  tripBreakerSql: RECEIVER_TABLES,
  closeBreakerSql: RECEIVER_TABLES,
  giveProbeBackSql: RECEIVER_TABLES,
  noteFailureSql: RECEIVER_TABLES,
  noteDeliverySql: RECEIVER_TABLES,
  clearOwnFaultSql: RECEIVER_TABLES,
  createPublicationSql: each('publication'),
  dropPublicationSql: [['publication']],
  // The form that creates a failover slot needs PostgreSQL 17.
  createSlotSql: [[{ copiesSlots: false }]],
  isBehindSql: IDENTITY,
  isUnusedSql: IDENTITY,
  advanceSql: IDENTITY,
  queueReplayedSql: each({ mayList: true }, { mayList: false }),
  queueBackfilledSql: each({ mayList: true }, { mayList: false }),
  beginOperationSql: each('replay'),
  countRepeatsSql: each([names.processed]),
  addBoundSql: each(ID),
  attachLegacySql: [[names, 'legacy', ID]],
  attachPartitionSql: [[names, 'partition', ID, ID]],
  readComponentsSql: [[names.table('outbox_schema_version')]],
  'webhooks/endpoints.sql.ts': [[ENDPOINTS]],
  findTenantsSql: [[ENDPOINTS]],
  'webhooks/attempts.sql.ts': [[ATTEMPTS]],
  revokeSql: [[[names.event]]],
  stopSamplingSql: [[[names.event]]],
  besideViewSql: [[names.status, []]],
  readBodySql: [[names.event]],
  appendAttemptsSql: [true, false].map((hasResponse) => [ATTEMPTS, names.event, { hasResponse }]),
  eraseAttemptsSql: [[ATTEMPTS]],
  pruneAttemptsSql: [[ATTEMPTS, names]],
};

/** PostgreSQL cannot prepare these commands. */
const UTILITY_COMMAND = /^(alter|close|create|declare|do|drop|explain|fetch|lock|set) /;

function statementsOf(file: string, name: string, value: unknown): Statement[] {
  if (typeof value !== 'function') return [{ name, text: String(value) }];
  const lists = ARGUMENTS[name] ?? ARGUMENTS[file] ?? [[names]];
  return lists.map((list, index) => ({ name: `${name} #${index + 1}`, text: String(value(...list)) }));
}

/** An export is a whole statement if its name ends in `Sql` or `_SQL`. The others are fragments and parameters. */
async function allStatements(): Promise<Statement[]> {
  const statements: Statement[] = [];
  const files = await readdir(SQL_FOLDER, { recursive: true });
  for (const file of files.filter((name) => name.endsWith('.sql.ts'))) {
    const module: Record<string, unknown> = await import(new URL(file, SQL_FOLDER).href);
    for (const [name, value] of Object.entries(module)) {
      if (/(Sql|_SQL)$/.test(name) && !name.endsWith('OnSqliteSql'))
        statements.push(...statementsOf(file, name, value));
    }
  }
  return statements.filter(({ text }) => !UTILITY_COMMAND.test(text));
}

describe('the statements of the store', () => {
  let database: TestDatabase;
  beforeAll(async () => {
    database = await createTestDatabase();
    await database.query(outboxSchemaSql({ schema: SCHEMA, tables: TABLES }));
    await database.query(inboxSchemaSql({ schema: SCHEMA, table: 'pro"cessed' }));
    await database.query(webhookSchemaSql({ schema: SCHEMA }));
  });
  afterAll(() => database.drop());

  it('are all valid for the migrated schema, whatever the schema and table names', async () => {
    const statements = await allStatements();
    expect(statements.length).toBeGreaterThanOrEqual(300);
    const refused: string[] = [];
    // The search path finds nothing: every table must be named with its schema.
    for (const { name, text } of statements) {
      await database
        .query(`set search_path = ''; prepare statement_under_test as ${text}; deallocate statement_under_test`)
        .catch((error: Error) => refused.push(`${name}: ${error.message}`));
    }
    expect(refused).toEqual([]);
  });

  it('return the columns of a claim in the order in which they are read', async () => {
    const [row] = await database.query(claimDeliveriesSql(names), claimValues(claimRequest(), { isAlone: true }));
    const inWords = Object.keys(CLAIM_COLUMNS).map((name) =>
      name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
    );
    expect(Object.keys(row ?? {})).toEqual(inWords);
  });
});
