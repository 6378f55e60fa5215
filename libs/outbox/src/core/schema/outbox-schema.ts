import type { OutboxTableOptions } from '../config/module-options.js';
import { resolveSchema, resolveTables } from '../config/resolve-tables.js';
import { DONE, isUnread, mayBeUnread } from '../database/fragments.sql.js';
import { literal } from '../database/sql.js';
import { type OutboxNames, outboxNames, quoteIdentifier } from '../database/table-names.js';
import { ConfigurationError } from '../support/errors.js';
import { suggestedCommand } from '../support/log-text.js';
import { concurrentBuildSql } from './build-index.js';
import {
  componentKey,
  latestVersion,
  postgresDialect,
  type SchemaComponent,
  type SchemaStep,
  stepUp,
} from './component.js';
import { lockTablesSql, WAIT_LIMIT_MS } from './lock-tables.js';
import { eventLogAndDeliveryQueue } from './migrations/outbox-0001-event-log-and-delivery-queue.js';
import { operations } from './migrations/outbox-0002-operations.js';
import { relay } from './migrations/outbox-0003-relay.js';
import { scheduledEventsAndDedupeKeys } from './migrations/outbox-0004-scheduled-events-and-dedupe-keys.js';
import { streamingDispatch } from './migrations/outbox-0005-streaming-dispatch.js';
import { failingReceivers } from './migrations/outbox-0006-failing-receivers.js';
import { historyAndErasure } from './migrations/outbox-0007-history-and-erasure.js';
import { orderByDefault } from './migrations/outbox-0008-order-by-default.js';
import { REFUSE_OLD_SERVER_SQL } from './server-version.js';
import { indexBuildsOf, namesUsedBy, statementsWithout } from './step-plan.js';

/** The outbox's tables. Never change a released step; add a new one. */
export function outboxComponent(names: OutboxNames): SchemaComponent {
  const tables = resolveTables();
  const command = (...words: string[]): string => suggestedCommand([...words, '--reason', 'revert'], names.schema);
  const emptyTheQueue = `Run the migrations again, and then deliver them or discard them with \`${command('retire', '<destination>')}\``;
  return {
    name: 'outbox',
    key: componentKey(
      'outbox',
      names.schema,
      [names.event, names.delivery, names.lane, names.aggregate, names.destination],
      [tables.event, tables.delivery, tables.lane, tables.aggregate, tables.destination].map(quoteIdentifier),
    ),
    dialect: postgresDialect,
    schema: names.schema,
    versionTable: names.version,
    steps: [
      eventLogAndDeliveryQueue(names),
      operations(names),
      relay(names),
      scheduledEventsAndDedupeKeys(names),
      streamingDispatch(names),
      failingReceivers(names),
      historyAndErasure(names),
      orderByDefault(names),
    ],
    markers: [
      { table: names.lane, column: 'lease_version' },
      { table: names.destination, column: 'paused_at' },
      { table: names.event, column: 'wal_xid' },
      { table: names.scheduled, column: 'due_at' },
      { table: names.delivery, column: 'is_waiting' },
      { table: names.delivery, column: 'is_postponed' },
      { table: names.delivery, column: 'is_erased' },
      { table: names.event, column: 'ordered_for' },
    ],
    // Step 8 can be reverted under traffic. The refusal comes at the next one, before pauses or dedupe keys are dropped.
    waiting: [
      {
        versions: [1, 2, 3, 4, 5, 6, 7],
        rows: `${names.delivery} where status <> ${DONE}`,
        advice: `undelivered events or dead letters. ${emptyTheQueue}`,
      },
      {
        versions: [3, 4, 5, 6, 7],
        rows: `${names.event} e where ${mayBeUnread(names)} and ${isUnread(names, 'e')}`,
        advice: `events that the WAL relay has not read. Run the migrations again, and then \`${command('relay', 'switch', 'poll')}\``,
      },
      { versions: [4, 5, 6, 7], rows: names.scheduled, advice: `scheduled events. ${emptyTheQueue}` },
      // PostgreSQL would suggest `cascade`, which removes the event log from the publication.
      {
        versions: [8],
        rows: `pg_depend join pg_attribute on attrelid = refobjid and attnum = refobjsubid
where classid = 'pg_publication_rel'::regclass and attrelid = ${literal(names.event)}::regclass and attname = 'is_private'`,
        advice:
          'the filter of Debezium\'s publication. Set the filter again without "not is_private,", and with every private type in its array; see docs/guides/debezium.md',
      },
    ],
  };
}

/** The schema and table names of the outbox. */
export interface OutboxSchemaOptions {
  /** Default `public`. */
  readonly schema?: string;
  readonly tables?: OutboxTableOptions;
}

/** Selects the script that `outboxSchemaSql` and `inboxSchemaSql` return. */
export interface SchemaSqlOptions {
  /**
   * The schema version of a live database. The script then has only the later steps, builds indexes concurrently and can be
   * repeated. Run it statement by statement outside a transaction, as psql does. Default 0: the script for a new database.
   */
  readonly from?: number;
}

/** Returns the outbox schema as one SQL script, for other migration tools. */
export function outboxSchemaSql(options: OutboxSchemaOptions & SchemaSqlOptions = {}): string {
  const names = resolveOutboxNames(options);
  return componentSql(outboxComponent(names), options);
}

export function componentSql(component: SchemaComponent, { from = 0 }: SchemaSqlOptions = {}): string {
  const latest = latestVersion(component);
  if (!Number.isInteger(from) || from < 0 || from > latest) {
    throw new ConfigurationError(
      `"from" must be an ${component.name} schema version from 0 to ${latest}, not ${from}.`,
    );
  }
  const isLive = from > 0 && component.dialect.name === 'postgres';
  const steps = component.steps
    .filter(({ version }) => version > from)
    .flatMap((step) => [
      `-- ${component.name} ${step.version}: ${step.name}`,
      ...(isLive ? liveStep(component, step) : plainStep(component, step)),
    ]);
  const guards = component.dialect.name === 'postgres' ? [REFUSE_OLD_SERVER_SQL] : [];
  const statements = [...(isLive ? LIVE_PREAMBLE : []), ...guards, ...steps];
  return `${statements.map((text) => (text.startsWith('--') ? text : `${text};`)).join('\n')}\n`;
}

const LIVE_PREAMBLE = [
  '-- Run outside a transaction, on a direct connection: psql -v ON_ERROR_STOP=1 -f FILE. If it fails, run it again.',
  `select set_config('lock_timeout', ${WAIT_LIMIT_MS}::text, false)`,
  'set statement_timeout = 0',
];

/** A step with ordinary index builds, because concurrent builds fail if the script is sent as one query. */
function plainStep(component: SchemaComponent, step: SchemaStep): string[] {
  const hint = `-- Blocks emits while it builds indexes. For a live database, use: outbox sql --from ${step.version - 1}`;
  return [
    ...(indexBuildsOf(component, step).length > 0 && component.name === 'outbox' ? [hint] : []),
    'begin',
    ...component.dialect.lock(component),
    ...preparation(component, step),
    ...stepUp(component, step),
    'commit',
  ];
}

function liveStep(component: SchemaComponent, step: SchemaStep): string[] {
  const builds = indexBuildsOf(component, step);
  const statements = [...preparation(component, step), ...stepUp(component, step, statementsWithout(step, builds))];
  const unlessApplied = `begin
if ${versionOf(component)} >= ${step.version} then return; end if;
${statements.map((statement) => `execute ${dollarQuoted(statement)};`).join('\n')}
end`;
  return [
    'begin isolation level read committed',
    ...component.dialect.lock(component),
    `do ${dollarQuoted(unlessApplied)}`,
    'commit',
    ...builds.flatMap(concurrentBuildSql),
  ];
}

/** Requires the previous step, because psql continues after an error by default. Then locks the tables. */
function preparation(component: SchemaComponent, step: SchemaStep): string[] {
  if (component.dialect.name === 'sqlite' || step.version === 1) return [];
  const requirePrevious = `begin
  if ${versionOf(component)} < ${step.version - 1} then
    raise exception '${component.name} migration ${step.version} requires migration ${step.version - 1}';
  end if;
end`;
  return [`do ${literal(requirePrevious)}`, ...lockTablesSql(namesUsedBy(component, step.up), WAIT_LIMIT_MS)];
}

function versionOf({ versionTable, key }: SchemaComponent): string {
  return `coalesce((select version from ${versionTable} where component = ${literal(key)}), 0)`;
}

function dollarQuoted(text: string): string {
  let tag = 0;
  while (text.includes(`$q${tag}`)) tag += 1;
  return `$q${tag}$${text}$q${tag}$`;
}

export function resolveOutboxNames(options: OutboxSchemaOptions): OutboxNames {
  return outboxNames(resolveSchema(options.schema), resolveTables(options.tables));
}
