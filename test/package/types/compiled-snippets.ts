import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
/** Below the tests, so that imports resolve as those of any test do. */
const FOLDERS = join(ROOT, 'test/package/types/.tmp');

/** The compiler's errors in a snippet, by line: `12: 2345`. Its texts are kept for the message of a failed test. */
export interface SnippetErrors {
  readonly found: readonly string[];
  /** What the comments `// error 2345` at the end of lines announce, in the same form. */
  readonly announced: readonly string[];
  readonly texts: readonly string[];
}

/**
 * Compiles snippets in one program, as the tests are compiled.
 *
 * @param compiler the package. TypeScript 6 reads the built declarations, because it would take long to check the source.
 */
export function compileSnippets<Name extends string>(
  snippets: Readonly<Record<Name, string>>,
  compiler: 'typescript-7' | 'typescript' = 'typescript-7',
): Record<Name, SnippetErrors> {
  const names = Object.keys(snippets) as Name[]; // Object.keys forgets the type of the keys
  mkdirSync(FOLDERS, { recursive: true });
  const folder = mkdtempSync(join(FOLDERS, 'snippets-'));
  try {
    for (const [index, name] of names.entries()) writeFileSync(join(folder, `${index}.ts`), snippets[name]);
    const files = names.map((_, index) => `${index}.ts`);
    const compilerOptions = compiler === 'typescript' ? { paths: {} } : {};
    const config = { extends: join(ROOT, 'tsconfig.check.json'), compilerOptions, files, include: [] };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    const said = compile(folder, join(ROOT, 'node_modules', compiler, 'bin/tsc'));
    const compiled = names.map((name, index) => [name, errorsOf(said, `${index}.ts`, snippets[name])]);
    return Object.fromEntries(compiled) as Record<Name, SnippetErrors>;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The errors, each with its indented details in one line: `0.ts(12,3): error TS2345: …`. */
function compile(folder: string, compiler: string): string[] {
  try {
    execFileSync(process.execPath, [compiler, '-p', '.', '--pretty', 'false'], { cwd: folder, encoding: 'utf8' });
    return [];
  } catch (error) {
    const said = String((error as { stdout?: unknown }).stdout);
    const errors = said
      .replaceAll(/\n +/g, ' ')
      .split('\n')
      .filter((line) => /error TS\d+:/.test(line));
    const elsewhere = errors.filter((line) => !/^\d+\.ts\(/.test(line));
    if (errors.length === 0 || elsewhere.length > 0) throw new Error(`the snippets were not compiled:\n${said}`);
    return errors;
  }
}

function errorsOf(said: readonly string[], file: string, text: string): SnippetErrors {
  const texts = said.filter((line) => line.startsWith(`${file}(`));
  return {
    found: texts.map((line) => line.replace(/^[^(]*\((\d+),\d+\): error TS(\d+):.*$/, '$1: $2')),
    announced: text
      .split('\n')
      .flatMap((line, index) => [...line.matchAll(/\/\/ error (\d+)/g)].map(([, code]) => `${index + 1}: ${code}`)),
    texts,
  };
}
