import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseCLI } from 'vitest/node';
import { LIST_TESTS } from './list-tests.js';
import { ROOT } from './needs.js';
import { RELEASE_TESTS } from './release-tests.js';

/** `npm test` runs the files of these folders, without their subfolders. They need only the sources and PostgreSQL. */
export const LIBRARY_FOLDERS: readonly string[] = [
  'test/core/dispatch',
  'test/core/emit',
  'test/core/emit/store',
  'test/core/inbox',
  'test/core/listeners/basics',
  'test/core/listeners/transport',
  'test/core/transaction',
];

/**
 * The files that a run leaves to the other commands. `--mode` names the suite, except that the lists and the release suite are projects.
 *
 * @param args the arguments of Vitest.
 */
export function testsOfOtherSuites(args: readonly string[]): readonly string[] {
  const { filter: paths, options } = parseCLI(['vitest', ...args]);
  if (options.mode === 'system')
    return [...LIBRARY_FOLDERS.map((folder) => `${folder}/*.spec.ts`), ...LIST_TESTS, ...RELEASE_TESTS];
  // `npm test -- <path>` runs any file.
  return options.mode === 'library' && paths.length === 0
    ? ['apps/**', 'bench/**', ...outsideLibraryFolders('test')]
    : [];
}

/** Patterns for everything below a folder that is not in `LIBRARY_FOLDERS`. */
function outsideLibraryFolders(folder: string): string[] {
  if (!LIBRARY_FOLDERS.some((chosen) => `${chosen}/`.startsWith(`${folder}/`))) return [`${folder}/**`];
  const below = readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => outsideLibraryFolders(`${folder}/${name}`));
  return LIBRARY_FOLDERS.includes(folder) ? below : [`${folder}/*.spec.ts`, ...below];
}
