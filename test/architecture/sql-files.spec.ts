import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { describe, expect, it } from 'vitest';
import { ROOT } from '../docs/pages.js';

const SOURCES = join(ROOT, 'libs/outbox/src');

/** Files of statements, which test/core/database/dispatch-statements.spec.ts prepares, and migrations. */
const HOME_OF_SQL = /\.sql\.ts$|^core\/schema\/|^webhooks\/endpoint-migration\.ts$/;

/** How statements begin. A keyword alone is not enough, because messages begin with "select" or "delete" too. */
const BEGINNINGS = [
  /select\s+(\d|.*([$(]|\b(from|as|where)\b))/,
  /insert\s+into\s|merge\s+into\s|delete\s+from\s|update\s+(\S+\s+){1,3}set\s/,
  /with\s+(recursive\s|\S+\s+as\s|\$.*\bselect\s)/,
  /(create|alter|drop)\s+(or replace |unique )?(table|index|view|sequence|schema|function|trigger|policy|publication)\b/,
  /lock table\s|reindex\s|declare\s.*\bcursor\b|(truncate|vacuum|analyze|explain|listen|unlisten|notify)\s+[$(]/,
  /set\s+(local\s|constraints\s|\S+\s*=)|show\s+\w+_\w+$/,
  /begin(;| isolation)|start transaction|(release |rollback to )?savepoint\s/,
];
const STATEMENT = new RegExp(`^[\\s(]*(${BEGINNINGS.map(({ source }) => source).join('|')})`, 'is');

/** Each entry allows SQL in one other file, and gives the reason. */
const ALLOWED: Readonly<Record<string, string>> = {
  'core/database/dispatcher-pool.ts': 'Begins transactions, and applies the settings of its sessions.',
  'core/dispatch/store/postgres-delivery-store.ts': 'Puts "explain" before a statement of finalize.sql.ts.',
  'core/dispatch/wake-up/wake-up-listener.ts': 'Subscribes its session to channels, and tests the connection.',
  'core/support/detect-pooler.ts': "Asks for the session's process id.",
  'core/transaction/connection/commit-proof.ts': 'Asks for the id and the status of the transaction.',
  'core/transaction/connection/connection-state.ts': 'Tests whether the session is in a transaction.',
  'core/transaction/connection/reserve-login.ts': 'Tests a new connection.',
  'core/transaction/connection/send-with-begin.ts': "Recognizes TypeORM's START TRANSACTION.",
  'core/transaction/connection/transaction-client.ts': 'Tests the transaction, and asks for its id.',
  'core/transaction/connection/transaction-observer.ts': "Recognizes the server's command tags.",
  'core/transaction/outer-transaction.ts': 'Checks the deferred constraints of the transaction.',
  'core/transaction/scope/joined-call.ts': 'Asks for the isolation level of the transaction.',
  'core/transaction/scope/late-statements.ts': 'Begins a read-only transaction.',
  'core/transaction/scope/local-settings.ts': 'Reads and applies the settings of the transaction.',
  'core/transaction/typeorm/runner-hooks.ts': "Releases the session's advisory locks.",
  'core/transaction/typeorm/savepoint-commands.ts': 'Controls savepoints.',
  'core/transaction/typeorm/cursor-stream.ts': "Declares a cursor for the application's query.",
  'operations/backfill/log-scan-client.ts': 'Applies planner settings to the transaction.',
  'operations/doctor/debezium-checks.ts': 'Advice that doctor prints.',
  'operations/doctor/index-check.ts': 'Advice that doctor prints.',
  'operations/search/event-search.ts': 'Applies planner settings and timeouts to the transaction.',
  'wal/reader/wal-stream.ts': "Asks for the session's database, and sets its timeout.",
};

/** The strings that begin like a statement. In a template, `$` stands for each expression. */
function statementsIn(source: string): string[] {
  const texts: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node)) texts.push(node.text);
    if (ts.isTemplateExpression(node)) {
      texts.push([node.head.text, ...node.templateSpans.map(({ literal }) => literal.text)].join('$'));
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('source.ts', source, ts.ScriptTarget.Latest));
  return texts.filter((text) => STATEMENT.test(text));
}

describe('SQL', () => {
  it.each([
    'select 1',
    '(select id\n  from $ where id = $1)',
    'INSERT INTO $ (id) VALUES ($1)',
    'update $ e set url = $2',
    '\n  delete from $',
    'with page as materialized ($) select 1',
    'create unique index on $ (id)',
    'lock table $ in share mode',
    "set local lock_timeout = '1s'",
  ])('the scan finds %j in a string and in a template', (text) => {
    const template = text.replaceAll(/\$(?!\d)/g, () => `\${table}`);
    expect(statementsIn(`query(${JSON.stringify(text)}); query(\`${template}\`);`)).toEqual([text, text]);
  });

  it('the scan ignores comments, keywords and messages', () => {
    const source = `/* select 1 */ f('select', 'delete old events', 'Set "retention" to 30d', 'show progress');`;
    expect(statementsIn(source)).toEqual([]);
  });

  it('is only in *.sql.ts files, in migrations and in the listed files', () => {
    const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !HOME_OF_SQL.test(file))
      .filter((file) => statementsIn(readFileSync(join(SOURCES, file), 'utf8')).length > 0);
    expect(files.sort()).toEqual(Object.keys(ALLOWED).sort());
  });
});
