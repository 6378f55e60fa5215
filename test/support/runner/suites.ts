import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parseCLI } from 'vitest/node';
import { type Durations, readDurations } from './durations.js';
import { ESSENTIAL_TESTS } from './essential-tests.js';
import { needsOf, ROOT } from './needs.js';
import { RELEASE_TESTS } from './release-tests.js';

/** The test files of each command, as paths and patterns. */
export interface Suites {
  /** `npm test`: the library's tests that need only its sources and PostgreSQL, and are quick or essential. */
  readonly library: readonly string[];
  /** `npm run test:system`: all others, except for `RELEASE_TESTS`. */
  readonly system: readonly string[];
}

/** These test the samples, the repository itself, or the library under faults. */
const SYSTEM_FOLDERS = [
  'apps',
  'bench',
  'test/architecture',
  'test/docs',
  'test/package',
  'test/support',
  'test/system',
];

/** A file is quick if its recorded duration is at most this, or if it has none yet. */
const QUICK_SECONDS = 5;

export function divideTests(durations: Durations = readDurations()): Suites {
  const files = readdirSync(join(ROOT, 'test'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `test/${name}`)
    .filter((folder) => !SYSTEM_FOLDERS.includes(folder))
    .flatMap(specsBelow)
    .filter((file) => !RELEASE_TESTS.includes(file));
  const library = files
    .filter((file) => (durations[file] ?? 0) <= QUICK_SECONDS || ESSENTIAL_TESTS.includes(file))
    .filter(needsOnlyPostgres);
  const others = files.filter((file) => !library.includes(file));
  return { library, system: [...others, ...SYSTEM_FOLDERS.map((folder) => `${folder}/**`)] };
}

/**
 * The files that a run leaves to the other commands. `--mode` names the suite, except that the release suite is a project.
 *
 * @param args the arguments of Vitest.
 */
export function testsOfOtherSuites(args: readonly string[]): readonly string[] {
  const { filter: paths, options } = parseCLI(['vitest', ...args]);
  if (options.mode === 'system') return [...divideTests().library, ...RELEASE_TESTS];
  // `npm test -- <path>` runs any file.
  return options.mode === 'library' && paths.length === 0 ? [...divideTests().system, ...RELEASE_TESTS] : [];
}

function specsBelow(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.spec.ts'))
    .map((name) => `${folder}/${name.replaceAll(sep, '/')}`);
}

function needsOnlyPostgres(file: string): boolean {
  const { build, servers, systemPackages } = needsOf([join(ROOT, file)]);
  return !build && servers.length === 0 && !systemPackages;
}
