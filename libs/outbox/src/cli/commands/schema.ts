import { latestVersion, type SchemaComponent } from '../../core/schema/component.js';
import { inboxSchemaSql } from '../../core/schema/inbox-schema.js';
import { migrate, pendingSteps, readVersion } from '../../core/schema/migrate.js';
import { outboxSchemaSql } from '../../core/schema/outbox-schema.js';
import { withChange } from '../arguments.js';
import { addCommand, type CommandContext, type CommandResult, type Invocation } from '../command.js';
import { type ChangeOptions, runConfirmed } from '../confirm.js';
import { UsageError } from '../terminal.js';

interface MigrateOptions extends ChangeOptions {
  readonly inbox?: boolean;
}

interface Pending {
  readonly component: SchemaComponent;
  readonly version: number;
  readonly steps: readonly string[];
}

export function addMigrate(cli: CommandContext): void {
  withChange(addCommand(cli, cli.program, 'migrate', 'apply pending migrations', applyMigrations)).option(
    '--inbox',
    'include the inbox even if it is not configured',
  );
}

async function applyMigrations({ session, options, terminal }: Invocation<MigrateOptions>): Promise<CommandResult> {
  const dataSource = await session.dataSource();
  const pending: Pending[] = [];
  for (const component of await session.components(options.inbox === true)) {
    const { version } = await readVersion(dataSource, component);
    const steps = (await pendingSteps(dataSource, component)).map(({ version: to, name }) => `${to} ${name}`);
    pending.push({ component, version, steps });
  }
  const outdated = pending.filter(({ steps }) => steps.length > 0);
  const data = { components: pending.map(toJsonEntry) };
  if (outdated.length === 0) return { data, text: 'The tables are up to date.' };
  const summary = outdated.map(
    ({ component, steps }) =>
      `Apply to the ${component.name} tables in schema ${component.schema}: ${steps.join(', ')}.`,
  );
  return runConfirmed({ summary: summary.join('\n'), data }, options, terminal, async () => {
    for (const { component } of outdated) await migrate(dataSource, component, (line) => terminal.log(line));
    return { data, text: outdated.map(formatMigrated).join('\n') };
  });
}

function toJsonEntry({ component, version, steps }: Pending): object {
  return { name: component.name, schema: component.schema, from: version, to: latestVersion(component), steps };
}

function formatMigrated({ component, version }: Pending): string {
  if (version === latestVersion(component)) return `The indexes of the ${component.name} tables were completed.`;
  return `The ${component.name} tables were migrated from version ${version} to ${latestVersion(component)}.`;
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
