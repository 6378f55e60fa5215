import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { ROOT } from '../docs/pages.js';

/** Loads the recorded library of a release into this process. It is unpacked in the repository, to find Nest and TypeORM. */
export async function importRelease(release: string) {
  await mkdir(join(ROOT, '.tmp'), { recursive: true });
  const folder = await mkdtemp(join(ROOT, '.tmp/released-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'library.mjs');
  await writeFile(file, gunzipSync(await readFile(join(ROOT, 'test/release', release, 'library.mjs.gz'))));
  return import(file);
}
