import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const LIBRARY = 'libs/outbox';

/** The command cannot run with these arguments, or in this clone. */
export class UsageError extends Error {}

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

/** Clones, because the typed examples are found with git. The repository is not changed. @returns the library's version. */
export function checkOut(repository: string, commit: string, folder: string): string {
  git(repository, 'clone', '--quiet', '--shared', '--no-checkout', '.', folder);
  git(folder, 'checkout', '--quiet', '--detach', commit);
  return JSON.parse(readFileSync(join(folder, LIBRARY, 'package.json'), 'utf8')).version;
}

function git(cwd: string, ...args: readonly string[]): string {
  return execFileSync('git', args, { cwd, encoding: 'utf8' }).trim();
}
