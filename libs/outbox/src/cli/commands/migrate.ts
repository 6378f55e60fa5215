import { latestVersion, type SchemaComponent } from '../../core/schema/schema-component.js';
import { migrate, pendingSteps, readVersion } from '../../core/schema/schema-guard.js';
import type { Answer } from '../answer.js';
import { approved, type ChangeOptions } from '../approve.js';
import { addCommand, type Call, type Shelf, withChange } from '../command.js';

interface MigrateOptions extends ChangeOptions {
  readonly inbox?: boolean;
}

interface Pending {
  readonly component: SchemaComponent;
  readonly version: number;
  readonly steps: readonly string[];
}

export function addMigrate(shelf: Shelf): void {
  withChange(addCommand(shelf, shelf.program, 'migrate', 'apply pending migrations', work)).option(
    '--inbox',
    'include the inbox even if it is not configured',
  );
}

async function work({ session, options, terminal }: Call<MigrateOptions>): Promise<Answer> {
  const dataSource = await session.dataSource();
  const pending: Pending[] = [];
  for (const component of await session.components(options.inbox === true)) {
    const { version } = await readVersion(dataSource, component);
    const steps = (await pendingSteps(dataSource, component)).map(({ version: to, name }) => `${to} ${name}`);
    pending.push({ component, version, steps });
  }
  const behind = pending.filter(({ steps }) => steps.length > 0);
  const data = { components: pending.map(described) };
  if (behind.length === 0) return { data, text: 'The tables are up to date.' };
  const says = behind.map(
    ({ component, steps }) =>
      `Apply to the ${component.name} tables in schema ${component.schema}: ${steps.join(', ')}.`,
  );
  return approved({ says: says.join('\n'), data }, options, terminal, async () => {
    for (const { component } of behind) await migrate(dataSource, component, (line) => terminal.say(line));
    return { data, text: behind.map(done).join('\n') };
  });
}

function described({ component, version, steps }: Pending): object {
  return { name: component.name, schema: component.schema, from: version, to: latestVersion(component), steps };
}

function done({ component, version }: Pending): string {
  if (version === latestVersion(component)) return `The indexes of the ${component.name} tables were completed.`;
  return `The ${component.name} tables were migrated from version ${version} to ${latestVersion(component)}.`;
}
