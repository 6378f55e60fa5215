import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LIBRARY, type ReadFile } from './imports.js';

/** The command cannot run with these arguments, or in this clone. */
export class UsageError extends Error {}

/** A released commit in a temporary folder. */
export interface Checkout {
  readonly version: string;
  readonly specs: readonly string[];
  readonly read: ReadFile;
}

/** @returns the full hash. @throws UsageError if the repository does not have the commit. */
export function resolveCommit(repository: string, name: string): string {
  const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`];
  const { status, stdout } = spawnSync('git', args, { cwd: repository, encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  if (git(repository, 'rev-parse', '--is-shallow-repository') === 'true') {
    throw new UsageError(`This shallow clone does not have "${name}". Run "git fetch --unshallow --tags".`);
  }
  throw new UsageError(`"${name}" is not a commit or tag of this repository.`);
}

/** Clones, because some tests ask git for the list of files. The repository is not changed. */
export function checkOut(repository: string, commit: string, folder: string): Checkout {
  git(repository, 'clone', '--quiet', '--shared', '--no-checkout', '.', folder);
  git(folder, 'checkout', '--quiet', '--detach', commit);
  const read: ReadFile = (path) =>
    existsSync(join(folder, path)) ? readFileSync(join(folder, path), 'utf8') : undefined;
  const manifest = read(`${LIBRARY}/package.json`);
  if (manifest === undefined || read('test/support/runner/prepare.ts') === undefined) {
    throw new UsageError('This commit is too old. The command supports version 0.2.0 and later.');
  }
  return { version: JSON.parse(manifest).version, specs: git(folder, 'ls-files', '*.spec.ts').split('\n'), read };
}

function git(cwd: string, ...args: readonly string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8' }).trim();
}
