import { type Addition, addToList, importFor, LIBRARY, withImports } from './additions.js';
import { chooseDataSources, type DataSourceLiteral, findDataSources } from './data-source-options.js';
import { callersOf, type Sources } from './sources.js';
import type { Setup, Step } from './steps.js';

const FUNCTIONS = ['inboxMigrations', 'outboxMigrations'];

export interface MigrationSetup extends Setup {
  /** Whether the added migrations run at startup or through TypeORM's CLI; undefined if none are added. */
  readonly migratedBy: 'start' | 'command' | undefined;
}

/** Registers the migrations with every DataSource that has a list, because TypeORM reverts only those that it knows. */
export function setUpMigrations(sources: Sources): MigrationSetup {
  const literals = findDataSources(sources);
  const withList = literals.filter(({ hasMigrations }) => hasMigrations);
  const unregistered = FUNCTIONS.filter((name) => callersOf(sources.all, name).length === 0);
  const reminders = withList.flatMap((literal) => reminderFor(literal, literals, sources));
  if (unregistered.length === 0) return { manually: reminders, edit: () => reminders, migratedBy: undefined };

  const additions = unregistered.map(spreadOf);
  const targets = withList.length > 0 ? withList : literals;
  const paths = [...new Set(targets.map(({ source }) => source.path))];
  const places = paths.length > 0 ? paths : ["each file with DataSource options, including that of TypeORM's CLI"];
  return {
    manually: [...places.map((place) => stepFor(place, additions)), ...reminders],
    edit: () => [...chooseDataSources(literals).flatMap((literal) => register(literal, additions)), ...reminders],
    migratedBy: targets.some((one) => isFirstList(one) || one.migrationsRun === 'migrationsRun: true')
      ? 'start'
      : 'command',
  };
}

function register(literal: DataSourceLiteral, additions: readonly Addition[]): Step[] {
  const { source, options, hasMigrations, migrations } = literal;
  const isEditable = source.path.endsWith('.ts') && (migrations !== undefined || !hasMigrations);
  if (!isEditable) return [stepFor(source.path, additions)];
  const calls = additions.map(({ code }) => code);
  importFor(source, additions);
  if (migrations !== undefined) {
    addToList(source, migrations, calls);
  } else {
    const property = `migrations: [${calls.join(', ')}]`;
    addToList(source, options, isFirstList(literal) ? [property, 'migrationsRun: true'] : [property]);
  }
  return [];
}

/** Nothing but the library's migrations can run at startup then. */
function isFirstList({ hasMigrations, migrationsRun }: DataSourceLiteral): boolean {
  return !hasMigrations && migrationsRun === undefined;
}

/** For a list that lacks what another DataSource has. A call in a file without a DataSource may be a list that all share. */
function reminderFor({ source }: DataSourceLiteral, literals: readonly DataSourceLiteral[], { all }: Sources): Step[] {
  const missing = FUNCTIONS.filter((name) => {
    const callers = callersOf(all, name);
    const isShared = callers.some((caller) => !literals.some((literal) => literal.source === caller));
    return callers.length > 0 && !callers.includes(source) && !isShared;
  });
  if (missing.length === 0) return [];
  const instruction = `In ${source.path}, add to the "migrations" of the DataSource, unless it inherits them or is another database:`;
  return [{ ...stepFor(source.path, missing.map(spreadOf)), instruction, isRequired: false }];
}

function stepFor(place: string, additions: readonly Addition[]): Step {
  return {
    instruction: `In ${place}, add to the "migrations" of the DataSource:`,
    code: withImports(additions, `migrations: [/* yours, */ ${additions.map(({ code }) => code).join(', ')}],`),
    isRequired: true,
  };
}

function spreadOf(name: string): Addition {
  return { code: `...${name}()`, imports: [[name, LIBRARY]] };
}
