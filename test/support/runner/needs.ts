import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

/** What test files need besides the library's sources and PostgreSQL. */
export interface Needs {
  /** Whether they may run compiled code. */
  readonly build: boolean;
  /** The servers that they ask for with `installedServer()`. */
  readonly servers: readonly string[];
  /** Whether they look for a broker or a program that the runner does not install. */
  readonly systemPackages: boolean;
}

const LIBRARY_SOURCES = join(ROOT, 'libs/outbox/src', sep);
const FINDERS_OF_SYSTEM_PACKAGES = ['brokers.ts', 'chromium.ts', 'find-program.ts', 'skip-loudly.ts'].map((name) =>
  join(ROOT, 'test/support', name),
);

const RELATIVE_IMPORT = /\b(?:from |import |import\()'(\.\.?\/[^']+)'/g;
const SERVER = /\binstalledServer\('([^']+)'\)/g;

/**
 * Vitest resolves the library to its sources. These are the ways to compiled code. They also match files that do not take
 * them, which costs time, whereas a missed file would test a stale build.
 */
const WAYS_TO_COMPILED_CODE: readonly RegExp[] = [
  /from '(node:child_process|node:worker_threads|node:module|jiti)'/,
  // The type checker reads the built declarations.
  /\.create(Program|LanguageService)\(/,
  /\/(dist|bundled|bin)\//,
  /from '(local-servers|sample-support|orders|shipping)'/,
  // The command line loads configuration files with Node, which resolves the library to its build.
  /outbox\/src\/cli\//,
];

/** Reads the test files and the files that they import, without running them. */
export function needsOf(testFiles: readonly string[]): Needs {
  const sources = readWithImports(testFiles);
  const texts = [...sources.values()];
  return {
    build: texts.some((text) => WAYS_TO_COMPILED_CODE.some((way) => way.test(text))),
    servers: [...new Set(texts.flatMap((text) => capturesOf(SERVER, text)))].sort(),
    systemPackages: FINDERS_OF_SYSTEM_PACKAGES.some((path) => sources.has(path)),
  };
}

/** Returns the text of each file by its path. The library's own files are left out. */
function readWithImports(entries: readonly string[]): Map<string, string> {
  const sources = new Map<string, string>();
  const visit = (path: string): void => {
    if (sources.has(path) || path.startsWith(LIBRARY_SOURCES)) return;
    const text = readFileSync(path, 'utf8');
    sources.set(path, text);
    for (const specifier of capturesOf(RELATIVE_IMPORT, text)) {
      const target = resolve(dirname(path), specifier);
      // An import in a code sample names no file.
      const source = [target.replace(/\.js$/, '.ts'), target].find((candidate) => existsSync(candidate));
      if (source !== undefined && /\.[cm]?[jt]s$/.test(source)) visit(source);
    }
  };
  for (const entry of entries) visit(resolve(entry));
  return sources;
}

function capturesOf(pattern: RegExp, text: string): string[] {
  return [...text.matchAll(pattern)].flatMap(([, capture]) => capture ?? []);
}
