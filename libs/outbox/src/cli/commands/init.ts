import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Answer } from '../answer.js';
import { approved, type ChangeOptions } from '../approve.js';
import { addLocalCommand, type Shelf, withChange } from '../command.js';
import { type FileChange, planChanges } from '../init/plan-changes.js';
import { readProject } from '../init/project.js';
import { counted } from '../print/counted.js';
import { diff } from '../print/diff.js';
import type { Terminal } from '../terminal.js';

interface InitOptions extends ChangeOptions {
  readonly module: string;
  readonly example?: boolean;
}

export function addInit(shelf: Shelf): void {
  withChange(addLocalCommand<InitOptions>(shelf, shelf.program, 'init', 'add an outbox to a NestJS application', work))
    .option('--module <file>', 'file of the root module', 'src/app.module.ts')
    .option('--example', 'add an example event, controller and listener');
}

async function work({ module, example, ...options }: InitOptions, terminal: Terminal): Promise<Answer> {
  const project = readProject(terminal.workingDirectory);
  const { files, migratedBy } = planChanges(project, { modulePath: module, example: example === true });
  const data = { files: files.map(({ path }) => path) };
  if (files.length === 0) return { data, text: 'Already set up. Nothing was changed.' };
  const plan = {
    says: `Write ${counted(files.length, 'file')}: ${data.files.join(', ')}.`,
    details: files.map(({ path, before, after }) => diff(path, before, after)).join('\n\n'),
    data,
  };
  return approved(plan, options, terminal, async () => {
    for (const file of files) write(project.directory, file);
    const lines = [`Written: ${data.files.join(', ')}.`, ...(migratedBy === undefined ? [] : [TABLES[migratedBy]])];
    return { data, text: [...lines, ...(example ? [TRY] : [])].join('\n') };
  });
}

function write(directory: string, { path, after }: FileChange): void {
  mkdirSync(dirname(join(directory, path)), { recursive: true });
  writeFileSync(join(directory, path), after);
}

const TABLES = {
  start: 'The tables are created when the application starts.',
  command: 'Run your migrations now (npx typeorm migration:run): the application does not start without the tables.',
};
const TRY = 'Start the application, then run: curl -X POST http://localhost:3000/greetings/ada';
