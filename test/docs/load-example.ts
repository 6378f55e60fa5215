import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { asEsModule, type PageFile, pageFiles, writeEventFiles } from './page-files.js';
import { ROOT } from './pages.js';

/** The text of a page in docs/ from a heading on. */
export function sectionOf(page: string, heading: string): string {
  return readFileSync(join(ROOT, 'docs', page), 'utf8').split(`# ${heading}\n`)[1] ?? '';
}

/** The first TypeScript block below a heading, as JavaScript. */
export function exampleOf(page: string, heading: string): string {
  const code = /^```ts.*\n([\s\S]*?)^```$/m.exec(sectionOf(page, heading))?.[1];
  if (code === undefined) throw new Error(`${page} has no example under "${heading}".`);
  return toJavascript(code);
}

export function toJavascript(code: string): string {
  const compilerOptions = { target: ts.ScriptTarget.ES2022, experimentalDecorators: true, emitDecoratorMetadata: true };
  return ts.transpileModule(asEsModule(code), { compilerOptions }).outputText;
}

/** Imports the first TypeScript block below a heading of a page in docs/. */
export async function loadExample<Exports>(page: string, heading: string): Promise<Exports> {
  return importExample(exampleOf(page, heading));
}

/** Imports the exports of all `file=` blocks of a page in docs/. */
export async function loadPageFiles<Exports>(page: string): Promise<Exports> {
  const files = pageFiles()
    .filter((file) => file.page === `docs/${page}`)
    .map((file) => ({ ...file, name: file.name.replace(/\.ts$/, '.js'), text: toJavascript(file.text) }));
  return importExample(files.map(({ name }) => `export * from './${name}';`).join('\n'), files);
}

/** The first block below a heading whose fence has this language, with its note if it has one. */
export function blockOf(page: string, heading: string, language: string): string {
  const code = sectionOf(page, heading).split(`\`\`\`${language}\n`)[1]?.split('```')[0];
  if (code === undefined) throw new Error(`${page} has no ${language} block under "${heading}".`);
  return code;
}

/** Imports the JavaScript of one or more examples. */
export async function importExample<Exports>(code: string, imported: readonly PageFile[] = []): Promise<Exports> {
  mkdirSync(join(ROOT, '.tmp'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, '.tmp/example-'));
  writeEventFiles(folder, 'js');
  for (const { name, text } of imported) writeFileSync(join(folder, name), text);
  const file = join(folder, 'example.js');
  writeFileSync(file, code);
  return import(file).finally(() => rmSync(folder, { recursive: true }));
}
