import { execFile } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import manifest from '../../../../libs/outbox/package.json' with { type: 'json' };
import { VERSION } from '../../../../libs/outbox/src/core/transaction/process-state.js';
import { ROOT } from '../../../docs/pages.js';
import { LAST_RELEASE } from '../../../release/versions.js';

const DIST = join(ROOT, 'libs/outbox/dist');
const FILES = {
  'this version': join(DIST, 'index.js'),
  'its CommonJS copy': join(DIST, 'index.cjs'),
  'a later version': './later/index.js',
  'the last release': './released.mjs',
};
const IMPORT_EACH = `for (const file of process.argv.slice(1)) {
  console.log(await import(file).then((copy) => copy.outsideTransaction(() => 'loaded')).catch((error) => error.name + ': ' + error.message));
}`;

type Copy = keyof typeof FILES;

let folder: string;

beforeAll(async () => {
  // Inside the repository, to find Nest and TypeORM.
  await mkdir(join(ROOT, '.tmp'), { recursive: true });
  folder = await mkdtemp(join(ROOT, '.tmp/versions-'));
  const released = await readFile(join(ROOT, 'test/release', LAST_RELEASE, 'library.mjs.gz'));
  await writeFile(join(folder, 'released.mjs'), gunzipSync(released));
  const later = join(folder, 'later');
  await cp(DIST, later, { recursive: true });
  for (const name of await readdir(later, { recursive: true })) {
    if (!name.endsWith('.js')) continue;
    const text = await readFile(join(later, name), 'utf8');
    await writeFile(join(later, name), text.replaceAll(VERSION, '99.0.0'));
  }
});

afterAll(() => rm(folder, { recursive: true }));

/** Imports and uses the copies in a new process, and returns the outcome for each. */
async function importInOrder(...copies: Copy[]): Promise<string[]> {
  const args = ['--input-type=module', '--eval', IMPORT_EACH, ...copies.map((copy) => FILES[copy])];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: folder });
  return stdout.trim().split('\n');
}

it('VERSION in process-state.ts is the version of the package', () => {
  expect(VERSION).toBe(manifest.version);
});

// The later version is the current code under another number. Until the next release, this version has the last one's number.
it.each<[Copy, Copy]>([
  ['the last release', 'a later version'],
  ['a later version', 'the last release'],
  ['this version', 'a later version'],
])('a process that has loaded %s refuses %s', async (first, second) => {
  expect(await importInOrder(first, second)).toEqual([
    'loaded',
    expect.stringMatching(/^ConfigurationError: .*two versions.*npm ls/),
  ]);
});

it('a process loads the same version again, also after it has refused another', async () => {
  expect(await importInOrder('this version', 'a later version', 'its CommonJS copy')).toEqual([
    'loaded',
    expect.stringContaining('two versions'),
    'loaded',
  ]);
});
