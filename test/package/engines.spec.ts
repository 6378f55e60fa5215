import { readFileSync } from 'node:fs';
import semver from 'semver';
import { expect, it } from 'vitest';

interface LockedPackage {
  readonly engines?: { readonly node?: string };
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const LOCK_FILE = new URL('../../package-lock.json', import.meta.url);
const packages: Readonly<Record<string, LockedPackage>> = JSON.parse(readFileSync(LOCK_FILE, 'utf8')).packages;

// Yarn 1 refuses to install a package whose `engines` excludes the running Node.
it.each(['20.19.0', '22.12.0', '24.0.0', '26.0.0'])('the library and all its dependencies support Node %s', (node) => {
  const installed = installedWith('libs/outbox');
  expect(installed).toContain('node_modules/undici');
  expect(installed.filter((path) => !semver.satisfies(node, packages[path]?.engines?.node ?? '*'))).toEqual([]);
});

function installedWith(start: string): string[] {
  const paths = new Set([start]);
  for (const path of paths) {
    const names = Object.keys({ ...packages[path]?.dependencies, ...packages[path]?.optionalDependencies });
    for (const name of names) paths.add(resolve(name, path));
  }
  return [...paths];
}

function resolve(name: string, from: string): string {
  const folders = from.split('/');
  for (let depth = folders.length; depth >= 0; depth -= 1) {
    const path = [...folders.slice(0, depth), 'node_modules', name].join('/');
    if (path in packages) return path;
  }
  throw new Error(`The lock file lacks ${name}, which ${from} needs.`);
}
