import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { asEsModule, writeEventFiles } from './page-files.js';
import { ROOT } from './pages.js';

/** The text of a page in docs/ from a heading on. */
export function sectionOf(page: string, heading: string): string {
  return readFileSync(join(ROOT, 'docs', page), 'utf8').split(`# ${heading}\n`)[1] ?? '';
}

/** The first TypeScript block below a heading, as JavaScript. */
export function exampleOf(page: string, heading: string): string {
  const code = /^```ts.*\n([\s\S]*?)^```$/m.exec(sectionOf(page, heading))?.[1];
  if (code === undefined) throw new Error(`${page} has no example under "${heading}".`);
  const compilerOptions = { target: ts.ScriptTarget.ES2022, experimentalDecorators: true, emitDecoratorMetadata: true };
  return ts.transpileModule(asEsModule(code), { compilerOptions }).outputText;
}

/** Imports the first TypeScript block below a heading of a page in docs/. */
export async function loadExample<Exports>(page: string, heading: string): Promise<Exports> {
  return importExample(exampleOf(page, heading));
}

/** Imports the JavaScript of one or more examples. */
export async function importExample<Exports>(code: string): Promise<Exports> {
  mkdirSync(join(ROOT, '.tmp'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, '.tmp/example-'));
  writeEventFiles(folder, 'js');
  const file = join(folder, 'example.js');
  writeFileSync(file, code);
  return import(file).finally(() => rmSync(folder, { recursive: true }));
}
