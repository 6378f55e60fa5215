import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const RELATIVE_IMPORT = /\b(?:from |import |import\()['"](\.[^'"]+)\.js['"]/g;

/**
 * Reads the declarations that the entries reach. The package's `exports` hide all others from applications.
 *
 * @returns the content of each file by its path in `compiled`.
 */
export function readDeclarations(compiled, entries) {
  const files = new Map();
  const paths = new Set(entries.map((entry) => `${entry}.d.ts`));
  for (const path of paths) {
    const text = readFileSync(join(compiled, path), 'utf8');
    files.set(path, text);
    for (const [, target] of text.matchAll(RELATIVE_IMPORT))
      paths.add(posix.join(posix.dirname(path), `${target}.d.ts`));
  }
  return files;
}
