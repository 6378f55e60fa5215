import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { Module } from 'node:module';
import { dirname, join } from 'node:path';

/** The real path of a package in the `node_modules` of a directory or of its ancestors. */
export function findPackage(name: string, directory: string): string | undefined {
  const candidate = join(directory, 'node_modules', name);
  if (existsSync(join(candidate, 'package.json'))) return realpathSync(candidate);
  return dirname(directory) === directory ? undefined : findPackage(name, dirname(directory));
}

/** The version of a package that a file would import. Undefined if it is not installed. */
export function installedVersion(name: string, file: string): string | undefined {
  try {
    const folder = findPackage(name, dirname(file));
    // Yarn's Plug'n'Play has no node_modules. Resolving comes second, because a package need not export its manifest.
    const manifest = folder ? join(folder, 'package.json') : Module.createRequire(file).resolve(`${name}/package.json`);
    return String(JSON.parse(readFileSync(manifest, 'utf8')).version);
  } catch {
    return undefined; // not installed
  }
}
