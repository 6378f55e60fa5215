import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { findProgram } from '../../support/find-program.js';
import { UsageError } from './checkout.js';
import { FixtureFolders } from './fixture-folders.js';
import { recordRelease } from './record-release.js';

const LIST = 'test/release/releases.json';

let folder: string;
let repository: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'record-release-'));
  repository = join(folder, 'repository');
  write({
    [LIST]: '["690a90cd", "0.9.0"]\n',
    'test/release/0.9.0/database.sql': 'recorded',
  });
  git('init');
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(repository, path)), { recursive: true });
    writeFileSync(join(repository, path), text);
  }
}

function git(...args: readonly string[]): string {
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
  return execFileSync('git', [...identity, ...args], { cwd: repository, encoding: 'utf8', stdio: 'pipe' });
}

function commit(version: string): void {
  write({ 'libs/outbox/package.json': JSON.stringify({ version }) });
  git('add', '.');
  git('commit', '--no-gpg-sign', '-m', version);
}

describe('record:release changes nothing', () => {
  beforeEach(() => {
    // The path has git, a pg_dump that succeeds and an npm that fails.
    for (const name of ['bin', 'tmp']) mkdirSync(join(folder, name));
    symlinkSync(String(findProgram('git')), join(folder, 'bin/git'));
    writeFileSync(join(folder, 'bin/pg_dump'), '#!/bin/sh\nexit 0\n', { mode: 0o755 });
    writeFileSync(join(folder, 'bin/npm'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
    vi.stubEnv('PATH', join(folder, 'bin'));
    vi.stubEnv('TMPDIR', join(folder, 'tmp'));
    return () => void vi.unstubAllEnvs();
  });

  function expectFailure(name: string, error: Error): void {
    const before = readdirSync(join(repository, 'test/release'));
    expect(() => recordRelease(repository, name, () => undefined)).toThrow(error);
    expect(git('status', '--porcelain')).toBe('');
    expect(readdirSync(join(repository, 'test/release'))).toEqual(before);
    expect(readdirSync(join(folder, 'tmp'))).toEqual([]);
  }

  it('for an unknown commit', () => {
    commit('0.10.0');
    expectFailure('v9', new UsageError('"v9" is not a commit or tag of this repository.'));
  });

  it.each([
    ['0.9.0', 'Version 0.9.0 is already recorded in test/release/0.9.0. Fixtures are never written again.'],
    ['0.4.0', 'Version 0.4.0 is already recorded in test/release/690a90cd. Fixtures are never written again.'],
    ['0.8.1', 'Version 0.8.1 is older than 0.9.0. Releases are recorded in order.'],
  ])('for version %s, if 0.4.0 and 0.9.0 are recorded', (version, message) => {
    commit(version);
    expectFailure('HEAD', new UsageError(message));
  });

  it("if the version's folder has another file than its writer", () => {
    write({ 'test/release/0.10.0/write-database.mjs': '', 'test/release/0.10.0/surface.txt': '' });
    commit('0.10.0');
    const message = 'test/release/0.10.0 may contain only write-database.mjs, but has surface.txt.';
    expectFailure('HEAD', new UsageError(message));
  });

  it('without pg_dump', () => {
    commit('0.10.0');
    rmSync(join(folder, 'bin/pg_dump'));
    expectFailure('HEAD', new UsageError('pg_dump is not on the path. Install the client programs of PostgreSQL.'));
  });

  it('if a step fails in the checkout', () => {
    commit('0.10.0');
    expectFailure('HEAD', new Error('"npm ci" failed in the checkout. Nothing was recorded.'));
  });
});

describe('adding the written files', () => {
  const add = (): void =>
    new FixtureFolders(join(repository, 'test/release')).add('0.10.0', join(repository, 'output'));

  beforeEach(() => {
    write({ 'test/release/0.10.0/write-database.mjs': 'by hand', 'output/database.sql': 'new' });
    commit('0.10.0');
  });

  it('keeps the writer, and appends the version to the list', () => {
    add();
    expect(git('status', '--porcelain')).toBe(` M ${LIST}\n?? test/release/0.10.0/database.sql\n`);
    expect(readFileSync(join(repository, LIST), 'utf8')).toBe('["690a90cd", "0.9.0", "0.10.0"]\n');
  });

  it('keeps the programs of the release before, and adds only the scripts that have changed', () => {
    write({
      'test/release/690a90cd/inbox.sql': 'same',
      'test/release/690a90cd/outbox.sql': 'old',
      'test/release/0.9.0/library.mjs.gz': 'old',
      'output/inbox.sql': 'same',
      'output/outbox.sql': 'new',
      'output/library.mjs.gz': 'new',
    });
    add();
    const filesOf = (release: string) => readdirSync(join(repository, 'test/release', release)).sort();
    expect(filesOf('0.9.0')).toEqual(['database.sql', 'library.mjs.gz']);
    expect(filesOf('0.10.0')).toEqual(['database.sql', 'library.mjs.gz', 'outbox.sql', 'write-database.mjs']);
  });

  it('removes its copies if one file cannot be copied', () => {
    mkdirSync(join(repository, 'output/not-a-file'));
    expect(add).toThrow('not-a-file');
    expect(git('status', '--porcelain')).toBe('');
  });
});
