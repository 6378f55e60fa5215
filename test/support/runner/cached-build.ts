import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** `npm run build` reads and writes these folders, and reads files in the root. */
const FOLDERS = ['libs', 'support', 'apps', 'docs', 'test/processes'];
const OUTPUT = /\/(dist|build|bundled)\/|^libs\/outbox\/(docs\/|[A-Z]+\.md$)/;
/** In node_modules, so that `npm ci` removes it. */
const RECORD = 'node_modules/.cache/test-build';

/** Calls `build`, unless no source and no output has changed since it last succeeded. */
export function buildIfChanged(root: string, build: () => void): void {
  const record = join(root, RECORD);
  // The sources are recorded as they were before the build, so an edit during the build causes another.
  const sources = fingerprint(root, (path) => !OUTPUT.test(path));
  const state = (): string => `${sources} ${fingerprint(root, (path) => OUTPUT.test(path))}`;
  if (existsSync(record) && readFileSync(record, 'utf8') === state()) return;

  build();
  mkdirSync(dirname(record), { recursive: true });
  writeFileSync(record, state());
}

function fingerprint(root: string, isIncluded: (path: string) => boolean): string {
  const hash = createHash('sha256');
  for (const path of listFiles(root).filter(isIncluded).sort()) {
    const { size, ctimeMs } = statSync(join(root, path));
    hash.update(`${path} ${size} ${ctimeMs}\n`);
  }
  return hash.digest('hex');
}

function listFiles(root: string): string[] {
  const filesIn = (folder: string): string[] =>
    readdirSync(join(root, folder), { withFileTypes: true })
      .filter(({ name }) => name !== 'node_modules' && !name.startsWith('.'))
      .flatMap((entry) => (entry.isDirectory() ? filesIn(`${folder}/${entry.name}`) : `${folder}/${entry.name}`));
  const inRoot = readdirSync(root).filter((name) => /\.(json|md)$/.test(name));
  return [...inRoot, ...FOLDERS.flatMap(filesIn)];
}
