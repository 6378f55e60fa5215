import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import dotenv from 'dotenv';
import type { DataSourceOptions } from 'typeorm';
import { listenerInboxOptions } from '../../core/listeners/listener-inbox-options.js';
import { UnexpectedStateError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { loadTypeScript } from '../init/project.js';
import { UsageError } from '../terminal.js';
import type { LoadedConfig } from './outbox-config.js';
import type { Variables } from './tls-variables.js';
import { expandReferences, refuseUnsetReference } from './variable-references.js';

const FILE_NAMES = ['outbox.config.js', 'outbox.config.mjs', 'outbox.config.cjs'];
const KEYS = ['dataSource', 'outbox', 'inbox', 'app'];
const ENV_FILE_ADVICE = ' To give it the variables of .env, pass --dotenv .env, which overrides the environment.';

/**
 * The configuration of the file, or of `outbox.config.{js,mjs,cjs}` in the working directory; undefined when there is none.
 *
 * `.env` is not read unless `dotenv` names it. The file may load other variables itself, and reading `.env` first would
 * then redirect the command to another database.
 *
 * @throws UsageError for a file that is missing, fails to load, has invalid exports or seems to depend on `.env`.
 */
export async function loadConfig(
  { config: file, dotenv }: { readonly config?: string; readonly dotenv?: string },
  workingDirectory: string,
): Promise<LoadedConfig | undefined> {
  const found = file ?? FILE_NAMES.find((name) => existsSync(resolve(workingDirectory, name)));
  if (found === undefined) return undefined;
  const path = resolve(workingDirectory, found);
  if (!existsSync(path)) throw new UsageError(`the configuration file ${path} does not exist. Check --config.`);
  if (dotenv !== undefined)
    Object.assign(process.env, expandReferences(readEnvFile(dotenv, workingDirectory), process.env));
  const advice = (): string => (dotenv === undefined && hasUnreadEnvFile(workingDirectory) ? ENV_FILE_ADVICE : '');
  const given = await importFile(path)
    .then(exportedConfig)
    .catch((error: unknown) => {
      throw new UsageError(
        `the configuration file ${path} could not be loaded: ${describeError(error)}.${advice()}`,
        error,
      );
    });
  const config = checked(given, path);
  // This also applies with --url, because the schema or the TLS settings could be in `.env` too.
  if (!selectsDatabase(config) && advice() !== '') {
    throw new UsageError(`the configuration file ${path} selects no database.${ENV_FILE_ADVICE}`);
  }
  const included = listenerInboxOptions(config.outbox);
  return included === undefined ? config : { ...config, inbox: config.inbox ?? included };
}

export function connectionOptionsOf({ dataSource }: LoadedConfig): DataSourceOptions {
  // SQL Server's options have a member named `options` too, so the check does not narrow the type.
  return ('options' in dataSource ? dataSource.options : dataSource) as DataSourceOptions;
}

function hasUnreadEnvFile(workingDirectory: string): boolean {
  return Object.keys(readEnvFile(undefined, workingDirectory)).some((name) => !(name in process.env));
}

function selectsDatabase(config: LoadedConfig): boolean {
  const options = connectionOptionsOf(config);
  if (options.type !== 'postgres') return options.type !== undefined;
  const { url, database } = options.replication?.master ?? options;
  return Boolean(url || database || options.extra?.connectionString || process.env.PGDATABASE || process.env.PGHOST);
}

/** Like TypeORM's CLI, accepts a DataSource or a promise of one under any export name. */
async function exportedConfig(module: Readonly<Record<string, unknown>>): Promise<unknown> {
  const main = defaultOf(module);
  const given: unknown = await (typeof main === 'function' ? main() : main);
  if (isDataSource(given)) return { dataSource: given };
  const members: object = Object(given);
  if ('dataSource' in members && ('outbox' in members || 'inbox' in members || 'app' in members)) return given;
  if ('dataSource' in members && !isDataSource(module.dataSource)) return given;
  const exported = await Promise.all([module, ...Object.values(module), ...Object.values(members)]);
  const [dataSource, another] = new Set(exported.filter(isDataSource));
  if (another !== undefined)
    throw new UnexpectedStateError('it exports several DataSources; make one the default export');
  if (dataSource !== undefined) return { dataSource };
  return 'type' in members ? { dataSource: given } : given;
}

/** The file may use another copy of TypeORM, which rules out `instanceof`. */
function isDataSource(value: unknown): boolean {
  return Object(value)['@instanceof'] === Symbol.for('DataSource');
}

/** A CommonJS file that was compiled from an ES module has its default export one level deeper. */
function defaultOf({ default: given }: { readonly default?: unknown }): unknown {
  if (typeof given === 'object' && given !== null && '__esModule' in given && 'default' in given) return given.default;
  return given;
}

function checked(given: unknown, path: string): LoadedConfig {
  const wrong = (what: string): UsageError =>
    new UsageError(`the configuration file ${path} ${what}. Its default export must be { dataSource, outbox, … }.`);
  if (typeof given !== 'object' || given === null) throw wrong('has no default export, or it is not an object');
  const unknown = Object.keys(given).find((key) => !KEYS.includes(key));
  if (unknown !== undefined) throw wrong(`has "${unknown}", which is not an option`);
  const config = given as LoadedConfig; // its parts are checked where they are used
  if (typeof config.dataSource !== 'object' || config.dataSource === null) throw wrong('has no "dataSource"');
  if (config.app !== undefined && typeof config.app !== 'function') throw wrong('has an "app" that is not a function');
  return config;
}

type Exports = Readonly<Record<string, unknown>>;

/** Imports JavaScript, or TypeScript with decorators and the path aliases of its `tsconfig.json`. */
async function importFile(path: string): Promise<Exports> {
  if (!/\.[cm]?ts$/.test(path)) return import(pathToFileURL(path).href);
  const { createJiti } = await import('jiti');
  const options = { fsCache: false, interopDefault: false, tsconfigPaths: true };
  const plain = createJiti(path, options);
  return createJiti(path, {
    ...options,
    transform: (file) => ({
      code: plain.transform({ ...file, source: file.ts ? compileDecorators(file.source, dirname(path)) : file.source }),
    }),
  }).import(path);
}

/** jiti's compiler rejects common entity fields such as `@Column() age!: number`, so the project's compiler goes first. */
function compileDecorators(source: string, directory: string): string {
  if (!/(^|\s)@\w+\(/.test(source)) return source;
  const { transpile, ModuleKind, ScriptTarget } = loadTypeScript(directory);
  return transpile(source, {
    module: ModuleKind.ESNext,
    target: ScriptTarget.ES2021,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
  });
}

/** The environment and the expanded variables of a file. The environment overrides `.env`, but not a file that is named. */
export function readVariables(file: string | undefined, workingDirectory: string, environment: Variables): Variables {
  const entries = Object.entries(readEnvFile(file, workingDirectory));
  const applied = file === undefined ? entries.filter(([name]) => environment[name] === undefined) : entries;
  const inherited = file === undefined ? environment : { ...environment, DATABASE_URL: undefined };
  return { ...inherited, ...expandReferences(Object.fromEntries(applied), environment) };
}

/** The variables of `file`, or of `.env` if it exists. @throws UsageError when the file cannot be read as text. */
function readEnvFile(file: string | undefined, workingDirectory: string): Variables {
  const path = resolve(workingDirectory, file ?? '.env');
  if (file === undefined && !statSync(path, { throwIfNoEntry: false })?.isFile()) return {};
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${describeError(error)}.`, error);
  }
  // dotenv would skip such lines without an error, and the command could then use another database.
  if (bytes.includes(0)) throw new UsageError(`${path} contains NUL bytes, as UTF-16 does. Save it as UTF-8.`);
  return dotenv.parse(bytes);
}

export type DatabaseAddress = { readonly url: string } | { readonly host: string };

/** Reads `DATABASE_URL`, or variables such as `DB_HOST` and `DB_NAME`. @throws UsageError if ambiguous or invalid. */
export function databaseIn(variables: Variables): DatabaseAddress | undefined {
  if (variables.DATABASE_URL) return { url: checkedUrl(variables.DATABASE_URL, variables) };
  const found = ['DATABASE_', 'DB_', 'POSTGRES_', 'TYPEORM_', 'PG'].flatMap((prefix) => {
    const read = (...names: string[]) => names.map((name) => variables[prefix + name]).find(Boolean);
    const [host, database, port = '5432'] = [read('HOST'), read('NAME', 'DATABASE', 'DB'), read('PORT')];
    if (host === undefined || database === undefined) return [];
    for (const name of ['HOST', 'PORT', 'NAME', 'DATABASE', 'DB', 'USERNAME', 'USER']) {
      refuseUnsetReference(prefix + name, read(name) ?? '', variables);
    }
    if (!/^\d+$/.test(port))
      throw new UsageError(`${prefix}PORT is ${JSON.stringify(port)}, which is not a port number.`);
    const credentials = { username: read('USERNAME', 'USER'), password: read('PASSWORD', 'PASS') };
    return [{ prefix, options: { host, port: Number(port), database, ...credentials } }];
  });
  if (found.length <= 1) return found[0]?.options;
  throw new UsageError(
    `${found.map(({ prefix }) => `${prefix}HOST`).join(' and ')} are set. Select a database with --url or --config.`,
  );
}

const PASSWORD_IN_URL = /(?<=\/\/[^:/]*:).*(?=@)|(?<=[?&]password=)[^&]*/g;

function checkedUrl(url: string, variables: Variables): string {
  refuseUnsetReference('DATABASE_URL', url.replace(PASSWORD_IN_URL, ''), variables);
  if (/^(postgres(ql)?:|socket:|\/)/i.test(url)) return url;
  throw new UsageError(
    'DATABASE_URL in the environment file does not start with postgres://. Check its value and quotes.',
  );
}
