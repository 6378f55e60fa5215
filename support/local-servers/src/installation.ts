import { execFile, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { unpackDebianPostgres } from './debian-postgres.js';

const POM = fileURLToPath(new URL('../maven/pom.xml', import.meta.url));
const INSTALL_TIMEOUT_MS = 15 * 60_000;

/** Written last, so that an interrupted installation is repeated. */
const MARKER = '.installed';

type Origin =
  { readonly mavenProfile: string } | { readonly condaPackage: string } | { readonly debianPostgres: number };

const ORIGINS = {
  kafka: { mavenProfile: 'kafka' },
  debezium: { mavenProfile: 'debezium' },
  elasticmq: { mavenProfile: 'elasticmq' },
  'rabbitmq-4': { condaPackage: 'rabbitmq-server=4.2.5' },
  'redis-6': { condaPackage: 'redis-server=6.2.6' },
  valkey: { condaPackage: 'valkey-server=9.1.0' },
  'postgresql-13': { condaPackage: 'postgresql=13.23' },
  'postgresql-19': { debianPostgres: 19 },
  'node-22': { condaPackage: 'nodejs=22.22.3' },
} as const satisfies Record<string, Origin>;

export type ServerName = keyof typeof ORIGINS;

export const SERVER_NAMES = Object.keys(ORIGINS) as readonly ServerName[]; // Object.keys() widens to string

/** The programs that must be on the path to install a server. */
export function prerequisitesOf(name: ServerName): string {
  if ('debianPostgres' in ORIGINS[name]) return "apt and Debian's archive keyring";
  return 'mavenProfile' in ORIGINS[name] ? 'Java 17 and Maven' : 'micromamba';
}

/** The folder of an installed server: its jars, or the prefix that has its `bin`. Jars count only where Java can run them. */
export function findServer(name: ServerName): string | undefined {
  if ('mavenProfile' in ORIGINS[name] && !hasJava()) return undefined;
  const folder = folderOf(name);
  return existsSync(join(folder, MARKER)) ? folder : undefined;
}

/** Installs a server into the user's cache, unless it is there. Resolves with its folder. */
export async function installServer(name: ServerName): Promise<string> {
  const folder = folderOf(name);
  if (findServer(name) !== undefined) return folder;
  const problem = `Could not install ${name}, which needs ${prerequisitesOf(name)}`;
  if ('mavenProfile' in ORIGINS[name] && !hasJava()) throw new Error(`${problem}: Java 17 or later was not found.`);
  await rm(folder, { recursive: true, force: true });
  try {
    await install(ORIGINS[name], folder);
  } catch (error) {
    // Maven reports its errors on standard output.
    const output = error instanceof Error && 'stdout' in error ? String(error.stdout) : '';
    throw new Error(`${problem}: ${String(error)}\n${output}`.trim(), { cause: error });
  }
  await writeFile(join(folder, MARKER), '');
  return folder;
}

function install(origin: Origin, folder: string): Promise<unknown> {
  const run = (program: string, ...args: string[]): Promise<unknown> =>
    promisify(execFile)(program, args, { timeout: INSTALL_TIMEOUT_MS });
  if ('debianPostgres' in origin) return unpackDebianPostgres(origin.debianPostgres, folder);
  if ('condaPackage' in origin) {
    return run('micromamba', 'create', '-y', '-q', '-p', folder, '-c', 'conda-forge', origin.condaPackage);
  }
  const copy = ['dependency:copy-dependencies', '-DincludeScope=runtime', `-DoutputDirectory=${folder}`];
  return run('mvn', '-B', '-q', '-f', POM, '-P', origin.mavenProfile, ...copy);
}

/** The name contains a hash of the pinned versions, so changing them installs again. */
function folderOf(name: ServerName): string {
  const origin: Origin = ORIGINS[name];
  const pinned = 'mavenProfile' in origin ? readFileSync(POM) : Object.values(origin).join();
  const hash = createHash('sha256').update(pinned).digest('hex').slice(0, 8);
  // For root, PostgreSQL runs under another account, which cannot enter root's home.
  const isShared = name.startsWith('postgresql') && userInfo().uid === 0;
  const cache = isShared ? '/var/cache' : process.env.XDG_CACHE_HOME || join(homedir(), '.cache');
  return join(cache, 'nestjs-transactional-outbox', `${name}-${hash}`);
}

function hasJava(): boolean {
  const { stderr } = spawnSync('java', ['-version'], { encoding: 'utf8' });
  return Number(/version "(\d+)/.exec(stderr ?? '')?.[1]) >= 17;
}
