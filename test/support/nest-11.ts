import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import pg from 'pg';
import { inject } from 'vitest';
import { npm, packLibrary } from './packed-library.js';

/** The project that has Nest 11 and TypeORM 0.3, with the library as npm installs it. */
export const NEST_11 = fileURLToPath(new URL('../package/nest-11', import.meta.url));
/** Says of what the installation was made; it goes with what it speaks of. */
const MADE_OF = join(NEST_11, 'node_modules/.made-of');

/** Installs and compiles the project, once for all test files: those that come meanwhile wait, and find it done. */
export async function installNest11(): Promise<void> {
  const turn = new pg.Client(inject('adminDatabaseUrl'));
  await turn.connect();
  try {
    await turn.query(`select pg_advisory_lock(hashtext('test/package/nest-11'))`);
    const wanted = await fingerprint();
    if (readFound() === wanted) return;
    await npm('--prefix', NEST_11, 'ci', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error');
    await npm('--prefix', NEST_11, 'run', '--silent', 'build');
    writeFileSync(MADE_OF, wanted);
  } finally {
    await turn.end();
  }
}

function readFound(): string | undefined {
  try {
    return readFileSync(MADE_OF, 'utf8');
  } catch {
    return undefined; // nothing is installed yet
  }
}

async function fingerprint(): Promise<string> {
  const { integrity } = await packLibrary({ isDryRun: true });
  const own = ['package.json', 'package-lock.json', 'tsconfig.json'].map((name) => join(NEST_11, name));
  const sources = readdirSync(join(NEST_11, 'src')).map((name) => join(NEST_11, 'src', name));
  const hash = createHash('sha256').update(integrity);
  for (const file of [...own, ...sources]) hash.update(readFileSync(file));
  return hash.digest('hex');
}
