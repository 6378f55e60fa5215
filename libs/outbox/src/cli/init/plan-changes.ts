import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { addToList } from './add-to-list.js';
import { type AlreadyThere, alreadyThere } from './already-there.js';
import { CannotEdit } from './cannot-edit.js';
import { findDataSourceOptions } from './data-source-options.js';
import { EXAMPLE_FOLDER, exampleFiles } from './example.js';
import { loadTypeScript } from './load-typescript.js';
import type { Project } from './project.js';
import { findRootModule } from './root-module.js';
import type { SourceText } from './source-text.js';
import { readSources } from './sources.js';

const LIBRARY = 'nestjs-transactional-outbox';

/** One file that is written. */
export interface FileChange {
  /** From the working directory. */
  readonly path: string;
  /** Undefined for a new file. */
  readonly before: string | undefined;
  readonly after: string;
}

export interface PlannedChanges {
  readonly files: readonly FileChange[];
  /** Who applies the migrations that were added; undefined when none were. */
  readonly migratedBy: 'start' | 'command' | undefined;
}

interface Wishes {
  readonly modulePath: string;
  readonly example: boolean;
}

/**
 * What makes an application of NestJS and TypeORM one with an outbox, as text. Nothing is written.
 *
 * @throws UsageError or CannotEdit when it cannot be told where it belongs.
 */
export function planChanges(project: Project, { modulePath, example }: Wishes): PlannedChanges {
  const { rootModule, all } = readSources(loadTypeScript(project.directory), project.directory, modulePath);
  const there = alreadyThere(all);
  const folder = join(dirname(rootModule.path), EXAMPLE_FOLDER);
  const hasExample = existsSync(join(project.directory, folder));
  const isExampleNew = example && !hasExample;
  if (isExampleNew && there.outboxModule) {
    throw new CannotEdit('--example works only in an application that does not import OutboxModule yet.');
  }
  importModules(rootModule, there, isExampleNew ? project : undefined);
  const migratedBy = registerMigrations(all, there);
  const created = isExampleNew ? [...exampleFiles(project)] : [];
  return {
    files: [
      ...all
        .map((source) => ({ path: source.path, before: source.before, after: source.after() }))
        .filter(({ before, after }) => before !== after),
      ...created.map(([name, after]) => ({ path: join(folder, name), before: undefined, after })),
    ],
    migratedBy,
  };
}

function importModules(source: SourceText, there: AlreadyThere, example: Project | undefined): void {
  const items: string[] = [];
  if (!there.inboxModule) items.push('InboxModule.forRoot({ globalEnhancers: false })');
  if (!there.outboxModule) items.push(OUTBOX_MODULE);
  if (items.length === 0) return;
  const { options, imports } = findRootModule(source);
  const names = [...(there.inboxModule ? [] : ['InboxModule']), ...(there.outboxModule ? [] : ['OutboxModule'])];
  source.need(names, LIBRARY);
  if (!there.outboxModule) source.need(['InProcessTransport'], `${LIBRARY}/in-process`);
  if (example !== undefined) {
    const extension = example.isEsm ? '.js' : '';
    source.need(['OutboxExampleModule'], `./${EXAMPLE_FOLDER}/outbox-example.module${extension}`);
    items.push('OutboxExampleModule');
  }
  if (imports !== undefined) addToList(source, imports, items);
  else addToList(source, options, [`imports: [\n${items.map((item) => `${indent(item)},\n`).join('')}]`]);
}

const OUTBOX_MODULE = `OutboxModule.forRoot({
  destinations: {},
  routes: [],
  listeners: { transport: new InProcessTransport() },
})`;

function indent(text: string): string {
  return text.replaceAll(/^/gm, '  ');
}

/** @returns who applies them. */
function registerMigrations(sources: readonly SourceText[], there: AlreadyThere): PlannedChanges['migratedBy'] {
  const names = [
    ...(there.inboxMigrations ? [] : ['inboxMigrations']),
    ...(there.outboxMigrations ? [] : ['outboxMigrations']),
  ];
  if (names.length === 0) return undefined;
  const calls = names.map((name) => `...${name}()`);
  let migratedBy: PlannedChanges['migratedBy'] = 'command';
  for (const { source, options, migrations, migrationsRun } of findDataSourceOptions(sources)) {
    source.need(names, LIBRARY);
    const startsThem = migrations === undefined && migrationsRun === undefined;
    if (migrations !== undefined) addToList(source, migrations, calls);
    else {
      const property = `migrations: [${calls.join(', ')}]`;
      addToList(source, options, startsThem ? [property, 'migrationsRun: true'] : [property]);
    }
    if (startsThem || migrationsRun === 'migrationsRun: true') migratedBy = 'start';
  }
  return migratedBy;
}
