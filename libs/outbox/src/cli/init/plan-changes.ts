import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type ts from 'typescript';
import { describeUnsupported } from '../../core/support/optional-packages.js';
import { type Addition, addToList, importFor, LIBRARY, withImports } from './additions.js';
import { chooseDataSources, type DataSourceLiteral, findDataSources, ownSchemaOf } from './data-source-options.js';
import { EXAMPLE_FOLDER, exampleFiles } from './example.js';
import { migrationCommand } from './migration-command.js';
import { loadTypeScript, type Project } from './project.js';
import { importerOf, neededModules, setUpModules } from './set-up-modules.js';
import {
  callersOf,
  descendants,
  hasInboxRoutes,
  mentions,
  readSources,
  type Sources,
  type SourceText,
} from './source-text.js';
import { CannotEdit, type Setup, type Step } from './steps.js';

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
  readonly migrationCommand: string;
  /** What the user should know, although nothing is to be done. */
  readonly warning: string | undefined;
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
  const compiler = loadTypeScript(project.directory);
  const sources = readSources(compiler, project, modulePath);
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
    const created = isExampleNew ? [...exampleFiles(project, sources.rootModule)] : [];
    return {
      files: [...edited, ...created.map(([name, after]) => ({ path: join(folder, name), before: undefined, after }))],
      steps,
      migratedBy: migrations.migratedBy,
      migrationCommand: migrationCommand(project, sources, migrations.needsSchema ? ' --schema <schema>' : ''),
      warning: describeUnsupported('typescript', compiler.version),
      keepsEventsForever: !hasOutbox && !retention,
    };
  } catch (error) {
    if (!(error instanceof CannotEdit)) throw error;
    throw new CannotEdit(error.reason, [...connectionStep(sources), ...parts.flatMap(({ manually }) => manually)]);
  }
}

/** The step is conditional, because the connection may come from a package that `init` does not read. */
function connectionStep(sources: Sources): Step[] {
  if (callersOf(sources.all, 'TypeOrmModule.forRoot', 'TypeOrmModule.forRootAsync').length > 0) return [];
  const code = "TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL, autoLoadEntities: true }),";
  return [
    {
      instruction: `If the application has no TypeORM connection yet, add TypeOrmModule.forRoot() to the "imports" in ${sources.rootModule.path}, and set DATABASE_URL. Then run this command again instead of the following steps:`,
      code: withImports([{ code, imports: [['TypeOrmModule', '@nestjs/typeorm']] }], code),
      isRequired: true,
    },
  ];
}

function exampleModule({ isEsm }: Project): Addition {
  const module = `./${EXAMPLE_FOLDER}/outbox-example.module${isEsm ? '.js' : ''}`;
  return { code: 'OutboxExampleModule', imports: [['OutboxExampleModule', module]] };
}

/** The statement `const app = await NestFactory.create(…)`. */
interface Creation {
  readonly statement: ts.Node;
  readonly variable: string;
  readonly servesHttp: boolean;
}

/** Enables shutdown hooks, and the inbox's body parser if there are inbox routes, where the application is created. */
function setUpBootstrap({ all }: Sources): Setup {
  const entries = all.filter((source) => mentions([source], 'NestFactory'));
  // Edit only main.ts. Other files that create an application are often scripts, which exit by themselves.
  const mains = entries.filter(({ path }) => basename(path) === 'main.ts');
  const main = mains.length === 1 ? mains[0] : undefined;
  const creation = main && creationIn(main);
  const otherEntries = main === undefined ? [] : entries.filter((entry) => entry !== main);
  const ofApplication = all.filter((source) => !otherEntries.includes(source));
  const additions = missingCalls(ofApplication, creation?.variable ?? 'app');
  const place = main?.path ?? (entries.map(({ path }) => path).join(' or ') || 'the file that creates the application');
  const notes = explainMissingHooks(ofApplication, place, creation?.variable ?? 'app');
  if (additions.length === 0) return { manually: notes, edit: () => notes };

  const step: Step = {
    instruction: `In ${place}, before the application listens:`,
    code: withImports(additions, additions.map(({ code }) => code).join('\n')),
    isRequired: false,
  };
  return {
    manually: [step, ...notes],
    edit: () => {
      if (main === undefined || creation === undefined) return [step, ...notes];
      if (!creation.servesHttp && hasInboxRoutes(all)) return [step, ...notes];
      insertAfter(main, creation.statement, additions);
      return notes;
    },
  };
}

function missingCalls(sources: readonly SourceText[], app: string): Addition[] {
  const additions: Addition[] = [];
  const keepsRawBody = sources.some(
    (source) =>
      mentions([source], 'enableInboxRoutes') || (mentions([source], 'NestFactory') && mentions([source], 'rawBody')),
  );
  if (!keepsRawBody && hasInboxRoutes(sources)) {
    additions.push({ code: `enableInboxRoutes(${app});`, imports: [['enableInboxRoutes', LIBRARY]] });
  }
  // An application with its own signal handler would be closed twice.
  if (!mentions(sources, 'enableShutdownHooks', 'SIGTERM')) {
    additions.push({ code: `${app}.enableShutdownHooks();`, imports: [] });
  }
  return additions;
}

/** The step that says why shutdown hooks are left out. There is none if the signal's handler closes the application. */
function explainMissingHooks(sources: readonly SourceText[], place: string, app: string): Step[] {
  const handlers = sources.filter((source) => mentions([source], 'SIGTERM'));
  const isClosed = mentions(sources, 'enableShutdownHooks') || callersOf(handlers, `${app}.close`).length > 0;
  if (handlers.length === 0 || isClosed) return [];
  const paths = handlers.map(({ path }) => path).join(' and ');
  return [
    {
      instruction: `Shutdown hooks were left out, because ${paths} mentions SIGTERM and may close the application itself. If it does not, a deployment interrupts running listeners, so add in ${place}:`,
      code: `${app}.enableShutdownHooks();`,
      isRequired: false,
    },
  ];
}

/** Undefined unless the file creates one application, and keeps it in a variable of its own. */
function creationIn({ compiler, tree }: SourceText): Creation | undefined {
  const [call, ...others] = descendants(tree)
    .filter(compiler.isCallExpression)
    .filter(({ expression }) => /^NestFactory\.create\w*$/.test(expression.getText()));
  if (call === undefined || others.length > 0 || !compiler.isAwaitExpression(call.parent)) return undefined;
  const declaration = call.parent.parent;
  if (!compiler.isVariableDeclaration(declaration) || !compiler.isIdentifier(declaration.name)) return undefined;
  const statement = declaration.parent.parent;
  if (!compiler.isVariableStatement(statement)) return undefined;
  return { statement, variable: declaration.name.text, servesHttp: call.expression.getText() === 'NestFactory.create' };
}

function insertAfter(source: SourceText, statement: ts.Node, additions: readonly Addition[]): void {
  const end = source.compiler.getTrailingCommentRanges(source.before, statement.end)?.at(-1)?.end ?? statement.end;
  const indent = source.indentAt(statement.getStart());
  importFor(source, additions);
  source.insert(end, additions.map(({ code }) => `\n${indent}${code}`).join(''));
}

const FUNCTIONS = ['inboxMigrations', 'outboxMigrations'];
const COMBINED = 'outboxAndInboxMigrations';

export interface MigrationSetup extends Setup {
  /** Whether the added migrations run at startup or through TypeORM's CLI; undefined if none are added. */
  readonly migratedBy: 'start' | 'command' | undefined;
  /** Whether a step asks the user to choose the schema of the tables. */
  readonly needsSchema?: boolean;
}

/** Adds the migrations to every DataSource with `migrations`, because TypeORM reverts only listed migrations. */
function setUpMigrations(sources: Sources): MigrationSetup {
  const literals = findDataSources(sources);
  const withList = literals.filter(({ hasMigrations }) => hasMigrations);
  const unregistered = FUNCTIONS.filter((name) => callersOf(sources.all, name, COMBINED).length === 0);
  const reminders = withList.flatMap((literal) => reminderFor(literal, literals, sources));
  if (unregistered.length === 0) return { manually: reminders, edit: () => reminders, migratedBy: undefined };

  const additions = spreadsOf(unregistered);
  const targets = withList.length > 0 ? withList : literals;
  const paths = [...new Set(targets.map(({ source }) => source.path))];
  const places = paths.length > 0 ? paths : ["each file with DataSource options, including that of TypeORM's CLI"];
  const aboutSchema = schemaStep(literals, additions, sources);
  const advice = [...reminders, ...aboutSchema];
  return {
    needsSchema: aboutSchema.length > 0,
    manually: [...places.map((place) => stepFor(place, additions)), ...advice],
    edit: () => [...chooseDataSources(literals).flatMap((literal) => register(literal, additions)), ...advice],
    migratedBy: targets.some((one) => isFirstList(one) || one.migrationsRun === 'migrationsRun: true')
      ? 'start'
      : 'command',
  };
}

function register(literal: DataSourceLiteral, additions: readonly Addition[]): Step[] {
  const { source, options, hasMigrations, migrations, variable } = literal;
  const isEditable =
    source.path.endsWith('.ts') && (migrations !== undefined || variable !== undefined || !hasMigrations);
  if (!isEditable) return [stepFor(source.path, additions)];
  const calls = additions.map(({ code }) => code);
  importFor(source, additions);
  if (migrations !== undefined) {
    addToList(source, migrations, calls);
  } else if (variable !== undefined) {
    const { property, spread } = variable;
    source.replace(property.getStart(), property.end, `migrations: [${[spread, ...calls].join(', ')}]`);
  } else {
    const property = `migrations: [${calls.join(', ')}]`;
    addToList(source, options, isFirstList(literal) ? [property, 'migrationsRun: true'] : [property]);
  }
  return [];
}

/** Whether the DataSource has no migration options yet, so `migrationsRun` would run only the library's. */
function isFirstList({ hasMigrations, migrationsRun }: DataSourceLiteral): boolean {
  return !hasMigrations && migrationsRun === undefined;
}

/**
 * Reminds the user if another DataSource has the library's migrations and this DataSource does not. Skipped if a file
 * without a DataSource lists them, because all DataSources may share that list.
 */
function reminderFor({ source }: DataSourceLiteral, literals: readonly DataSourceLiteral[], { all }: Sources): Step[] {
  const missing = FUNCTIONS.filter((name) => {
    const callers = callersOf(all, name, COMBINED);
    const isShared = callers.some((caller) => !literals.some((literal) => literal.source === caller));
    return callers.length > 0 && !callers.includes(source) && !isShared;
  });
  if (missing.length === 0) return [];
  const instruction = `In ${source.path}, add to the "migrations" of the DataSource, unless it inherits them or is another database:`;
  return [{ ...stepFor(source.path, spreadsOf(missing)), instruction, isRequired: false }];
}

/** The library does not follow TypeORM's `schema`. An application that already imports OutboxModule may have its tables. */
function schemaStep(literals: readonly DataSourceLiteral[], additions: readonly Addition[], { all }: Sources): Step[] {
  const literal = literals.find(ownSchemaOf);
  if (literal === undefined || importerOf(all, 'OutboxModule') !== undefined) return [];
  const name = ownSchemaOf(literal)?.name;
  const option = `schema: ${name === undefined ? '<the same value>' : `'${name}'`}`;
  const modules = neededModules(all)
    .filter(([module]) => importerOf(all, module) === undefined)
    .map(([module]) => `${module}.forRoot({ /* other options, */ ${option} }),`);
  const migrations = additions.map(({ code }) => `${code.replace('()', () => `({ ${option} })`)},`);
  return [
    {
      instruction: `${literal.source.path} gives TypeORM a schema, so the library needs the schema of its tables, which are not moved later. Before you run the migrations or start the application, name your schema, or 'public', as follows. Pass it to doctor and the other commands too, with --schema:`,
      code: [...migrations, ...modules].join('\n'),
      isRequired: true,
    },
  ];
}

function stepFor(place: string, additions: readonly Addition[]): Step {
  return {
    instruction: `In ${place}, add to the "migrations" of the DataSource:`,
    code: withImports(additions, `migrations: [/* yours, */ ${additions.map(({ code }) => code).join(', ')}],`),
    isRequired: true,
  };
}

function spreadsOf(missing: readonly string[]): Addition[] {
  const names = missing.length === FUNCTIONS.length ? [COMBINED] : missing;
  return names.map((name) => ({ code: `...${name}()`, imports: [[name, LIBRARY]] }));
}
