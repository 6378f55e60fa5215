import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { compileExamples } from '../examples/compile-examples.js';
import { readExamples, readManual } from '../examples/read-examples.js';
import { saveExamples } from '../examples/recorded-examples.js';
import { checkOut, LIBRARY, resolveCommit, UsageError } from './checkout.js';
import { FixtureFolders, WRITER } from './fixture-folders.js';

const FIXTURES = 'test/release';

type Print = (line: string) => void;

/**
 * Adds the fixtures of a commit to the repository. They are written in a temporary folder, so a failure changes nothing.
 *
 * @throws UsageError for an unknown commit, a version that cannot be added, or if pg_dump is missing.
 */
export function recordRelease(repository: string, name: string, print: Print): void {
  const commit = resolveCommit(repository, name);
  const folders = new FixtureFolders(join(repository, FIXTURES));
  const temporary = realpathSync(mkdtempSync(join(tmpdir(), 'outbox-record-')));
  const [checkout, output] = [join(temporary, 'checkout'), join(temporary, 'output')];
  try {
    const version = checkOut(repository, commit, checkout);
    folders.assertCanAdd(version);
    assertHasPgDump();

    print(`Installing and building version ${version}...`);
    run(checkout, 'npm', 'ci', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error');
    run(checkout, 'npm', 'run', '--silent', 'build:libs');

    const writers = folders.writersUpTo(version);
    print(`Writing the fixtures, with the data of ${writers.join(', ')}...`);
    for (const path of ['record', 'failed-message-store.mjs', ...writers]) {
      cpSync(join(repository, FIXTURES, path), join(checkout, FIXTURES, path), { recursive: true });
    }
    mkdirSync(output);
    const scripts = writers.map((writer) => join(FIXTURES, writer));
    run(checkout, 'node_modules/.bin/jiti', join(FIXTURES, 'record/write-fixtures.ts'), output, ...scripts);
    limitSurface(checkout, join(output, 'surface.txt'));
    recordExamples(checkout, output, print);

    folders.add(version, output);
    print(`Recorded ${FIXTURES}/${version}.`);
    if (!existsSync(join(repository, FIXTURES, version, WRITER))) print(`It has no ${WRITER}, and so no new states.`);
  } finally {
    rmSync(temporary, { recursive: true, force: true, maxRetries: 3 });
  }
}

function assertHasPgDump(): void {
  if (spawnSync('pg_dump', ['--version']).status === 0) return;
  throw new UsageError('pg_dump is not on the path. Install the client programs of PostgreSQL.');
}

/** Keeps the flags of the CLI, and the names of the library that the release's manual has. */
function limitSurface(checkout: string, file: string): void {
  const words = new Set(readManual(checkout).flatMap(([, text]) => text.split(/\W+/)));
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  const limited = lines.flatMap((line) => {
    const [owner = '', names = ''] = line.split(': ');
    const [entry = '', exported = ''] = owner.split(' ');
    if (!entry.startsWith('nestjs-')) return entry === 'outbox' ? line : [];
    // `(type)` and `(value)` stand for the export itself.
    const shown = names.split(' ').filter((name) => words.has(name.startsWith('(') ? exported : name));
    return shown.length === 0 ? [] : `${owner}: ${shown.join(' ')}`;
  });
  writeFileSync(file, `${limited.join('\n')}\n`);
}

/** The compiler and the other packages are the current ones, as in the test that later compares the errors. */
function recordExamples(checkout: string, output: string, print: Print): void {
  const project = readExamples(checkout);
  const ownErrors = compileExamples(project, join(checkout, LIBRARY));
  saveExamples(output, { ...project, ownErrors });
  for (const { file, line, message } of ownErrors) print(`${file}:${line} ${message}`);
  print(`${Object.keys(project.examples).length} typed examples, with ${ownErrors.length} errors of their own.`);
}

function run(cwd: string, program: string, ...args: readonly string[]): void {
  const { status, error } = spawnSync(program, args, { cwd, stdio: 'inherit' });
  if (status === 0) return;
  const command = [program, ...args.slice(0, 1)].join(' ');
  throw new Error(`"${command}" failed in the checkout${error ? ` (${error.message})` : ''}. Nothing was recorded.`);
}
