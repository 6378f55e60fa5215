import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { withChange } from '../arguments.js';
import { addLocalCommand, type CommandContext, type CommandResult } from '../command.js';
import { type ChangeOptions, runConfirmed } from '../confirm.js';
import { diff } from '../diff.js';
import { type FileChange, planChanges } from '../init/plan-changes.js';
import { withPrettier } from '../init/prettier.js';
import { readProject } from '../init/project.js';
import { RETENTION } from '../init/set-up-modules.js';
import { formatSteps } from '../init/steps.js';
import { pluralize, type Terminal } from '../terminal.js';

interface InitOptions extends ChangeOptions {
  readonly module: string;
  readonly example?: boolean;
  readonly retention?: boolean;
}

export function addInit(cli: CommandContext): void {
  withChange(
    addLocalCommand<InitOptions>(cli, cli.program, 'init', 'add an outbox to a NestJS application', initialize),
  )
    .option('--module <file>', 'file of the root module', 'src/app.module.ts')
    .option('--example', 'add an example event, controller and listener')
    .option('--retention', 'delete delivered events and inbox records after 30 days');
}

async function initialize(
  { module, example, retention, ...options }: InitOptions,
  terminal: Terminal,
): Promise<CommandResult> {
  const project = readProject(terminal.workingDirectory);
  const choices = { modulePath: module, example: example === true, retention: retention === true };
  const {
    files: planned,
    steps,
    migratedBy,
    migrationCommand,
    warning,
    keepsEventsForever,
  } = planChanges(project, choices);
  const files = await Promise.all(planned.map((file) => withPrettier(project.directory, file)));
  const data = { files: files.map(({ path }) => path), ...(steps.length > 0 && { steps }) };
  const remaining = steps.length === 0 ? [] : [`Finish the setup manually:\n\n${formatSteps(steps)}`];
  const hasProblem = steps.some(({ isRequired }) => isRequired);
  if (files.length === 0) {
    const outcome = steps.length === 0 ? 'Already set up. Nothing was changed.' : 'Nothing was changed.';
    return { data, text: [outcome, ...remaining].join('\n\n'), hasProblem };
  }
  const diffs = files.map(({ path, before, after }) => diff(path, before, after));
  const plan = {
    summary: `Write ${pluralize(files.length, 'file')}: ${data.files.join(', ')}.`,
    details: [...diffs, ...remaining, ...(keepsEventsForever ? [RETENTION_FLAG] : [])].join('\n\n'),
    data,
  };
  return runConfirmed(plan, options, terminal, async () => {
    for (const file of files) write(project.directory, file);
    const paragraphs = [`Written: ${data.files.join(', ')}.`, ...remaining];
    if (keepsEventsForever) paragraphs.push(RETENTION_OPTIONS);
    if (migratedBy !== undefined) paragraphs.push(TABLES[migratedBy]({ migrationCommand, hasProblem }));
    if (warning !== undefined) paragraphs.push(warning);
    if (example) paragraphs.push(TRY);
    return { data, text: paragraphs.join('\n\n'), hasProblem };
  });
}

function write(directory: string, { path, after }: FileChange): void {
  mkdirSync(dirname(join(directory, path)), { recursive: true });
  writeFileSync(join(directory, path), after);
}

const TABLES = {
  start: ({ hasProblem }: { readonly hasProblem: boolean }) =>
    `${hasProblem ? 'Once the setup is finished, the' : 'The'} tables are created when the application starts.`,
  command: ({ migrationCommand }: { readonly migrationCommand: string }) =>
    `Run the migrations now (${migrationCommand}): the application does not start without the tables.`,
};
const RETENTION_FLAG = 'Delivered events will be kept forever. To delete them after 30 days, pass --retention.';
const RETENTION_OPTIONS = `Delivered events are kept forever. To delete them after 30 days, add these options:
  OutboxModule: ${RETENTION.OutboxModule}
  InboxModule, if you import it: ${RETENTION.InboxModule}`;
const TRY =
  'Start the application, then run, with your port and any global prefix: curl -X POST http://localhost:3000/greetings/ada';
