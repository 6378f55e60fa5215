import { latestVersion } from '../../core/schema/component.js';
import { inboxSchemaSql } from '../../core/schema/inbox-schema.js';
import { migrate, pendingSteps, readVersion } from '../../core/schema/migrate.js';
import { outboxSchemaSql } from '../../core/schema/outbox-schema.js';
import { withChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { type ChangeOptions, runConfirmed } from '../confirm.js';
import { UsageError } from '../terminal.js';
import { findWebhookTables } from '../webhook-tables.js';

interface MigrateOptions extends ChangeOptions {
  readonly inbox?: boolean;
}

interface Pending {
  readonly name: string;
  readonly schema: string;
  readonly from: number;
  readonly to: number;
  readonly steps: readonly string[];
  apply(): Promise<void>;
}

export function addMigrate(cli: CommandContext): void {
  withChange(addCommand(cli, cli.program, 'migrate', 'apply pending migrations', applyMigrations)).option(
    '--inbox',
    'also create the inbox',
  );
}

async function applyMigrations({ session, options, terminal }: Invocation<MigrateOptions>): Promise<CommandResult> {
  const dataSource = await session.dataSource();
  const pending: Pending[] = [];
  for (const component of await session.components(options.inbox === true)) {
    const { version } = await readVersion(dataSource, component);
    const steps = (await pendingSteps(dataSource, component)).map(({ version: to, name }) => `${to} ${name}`);
    const apply = (): Promise<void> => migrate(dataSource, component, (line) => terminal.log(line));
    pending.push({
      name: component.name,
      schema: component.schema,
      from: version,
      to: latestVersion(component),
      steps,
      apply,
    });
  }
  const webhooks = await findWebhookTables(session, terminal);
  if (webhooks !== undefined) pending.push({ name: 'webhook', ...webhooks });
  const outdated = pending.filter(({ steps }) => steps.length > 0);
  const data = { components: pending.map(({ name, schema, from, to, steps }) => ({ name, schema, from, to, steps })) };
  if (outdated.length === 0) return { data, text: 'The tables are up to date.' };
  const summary = outdated.map(
    ({ name, schema, steps }) => `Apply to the ${name} tables in schema ${schema}: ${steps.join(', ')}.`,
  );
  return runConfirmed({ summary: summary.join('\n'), data }, options, terminal, async () => {
    for (const { apply } of outdated) await apply();
    return { data, text: outdated.map(formatMigrated).join('\n') };
  });
}

function formatMigrated({ name, from, to }: Pending): string {
  if (from === to) return `The indexes of the ${name} tables were completed.`;
  return `The ${name} tables were migrated from version ${from} to ${to}.`;
}

interface SqlOptions {
  readonly inbox?: boolean;
  readonly from?: string;
}

export function addSql(cli: CommandContext): void {
  addCommand(cli, cli.program, 'sql', 'print the SQL of the tables, for another migration tool', printSql)
    .option('--inbox', 'print the inbox schema instead')
    .option('--from <version>', 'print an upgrade from this schema version that does not block emits, for psql');
}

async function printSql({ session, options }: Invocation<SqlOptions>): Promise<CommandResult> {
  const { outbox, inbox } = session.config ?? {};
  const schema = options.schema ?? (options.inbox ? inbox : outbox)?.schema;
  if (options.from !== undefined && !/^\d+$/.test(options.from)) {
    throw new UsageError(`--from must be a schema version, such as 3, not "${options.from}".`);
  }
  const place = { ...(schema !== undefined && { schema }), from: Number(options.from ?? 0) };
  const sql = options.inbox
    ? inboxSchemaSql({ ...place, ...(inbox?.table !== undefined && { table: inbox.table }) })
    : outboxSchemaSql({ ...place, ...(outbox?.tables && { tables: outbox.tables }) });
  return { data: { sql }, text: sql.trimEnd() };
}
