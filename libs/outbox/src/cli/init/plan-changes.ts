import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Addition } from './additions.js';
import { EXAMPLE_FOLDER, exampleFiles } from './example.js';
import { loadTypeScript, type Project } from './project.js';
import { setUpBootstrap } from './set-up-bootstrap.js';
import { type MigrationSetup, setUpMigrations } from './set-up-migrations.js';
import { importerOf, setUpModules } from './set-up-modules.js';
import { readSources } from './sources.js';
import { CannotEdit, type Step } from './steps.js';

export interface FileChange {
  /** Relative to the working directory. */
  readonly path: string;
  /** Undefined for a new file. */
  readonly before: string | undefined;
  readonly after: string;
}

interface PlannedChanges {
  readonly files: readonly FileChange[];
  /** The manual steps that remain. */
  readonly steps: readonly Step[];
  readonly migratedBy: MigrationSetup['migratedBy'];
  /** OutboxModule is added without retention. */
  readonly keepsEventsForever: boolean;
}

interface InitChoices {
  readonly modulePath: string;
  readonly example: boolean;
  readonly retention: boolean;
}

/**
 * Plans the edits that add an outbox to the application, without writing them.
 *
 * @throws UsageError or CannotEdit if the code to edit cannot be identified.
 */
export function planChanges(project: Project, { modulePath, example, retention }: InitChoices): PlannedChanges {
  const sources = readSources(loadTypeScript(project.directory), project, modulePath);
  const hasOutbox = importerOf(sources.all, 'OutboxModule') !== undefined;
  const folder = join(dirname(sources.rootModule.path), EXAMPLE_FOLDER);
  const isExampleNew = example && !existsSync(join(project.directory, folder));
  if (isExampleNew && hasOutbox) {
    throw new CannotEdit('--example works only in an application that does not import OutboxModule yet.');
  }
  const migrations = setUpMigrations(sources);
  const parts = [
    setUpModules(project, sources, { retention, example: isExampleNew ? exampleModule(project) : undefined }),
    migrations,
    setUpBootstrap(sources),
  ];
  try {
    for (const source of sources.all) source.requireValidSyntax();
    const steps = parts.flatMap((part) => part.edit());
    const edited = sources.all
      .map((source) => ({ path: source.path, before: source.before, after: source.after() }))
      .filter(({ before, after }) => before !== after);
    const created = isExampleNew ? [...exampleFiles(project)] : [];
    return {
      files: [...edited, ...created.map(([name, after]) => ({ path: join(folder, name), before: undefined, after }))],
      steps,
      migratedBy: migrations.migratedBy,
      keepsEventsForever: !hasOutbox && !retention,
    };
  } catch (error) {
    if (!(error instanceof CannotEdit)) throw error;
    throw new CannotEdit(
      error.reason,
      parts.flatMap(({ manually }) => manually),
    );
  }
}

function exampleModule({ isEsm }: Project): Addition {
  const module = `./${EXAMPLE_FOLDER}/outbox-example.module${isEsm ? '.js' : ''}`;
  return { code: 'OutboxExampleModule', imports: [['OutboxExampleModule', module]] };
}
