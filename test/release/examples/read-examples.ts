import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { asEsModule, EVENT_FILES } from '../../docs/page-files.js';
import { blocksOf, type CodeBlock } from '../../docs/pages.js';
import type { ExampleProject, SourceFiles } from './compile-examples.js';

function readFiles(checkout: string, ...patterns: readonly string[]): [path: string, text: string][] {
  return execFileSync('git', ['ls-files', ...patterns], { cwd: checkout, encoding: 'utf8' })
    .split('\n')
    .filter(Boolean)
    .map((path) => [path, readFileSync(join(checkout, path), 'utf8')]);
}

/** The pages for users, from the checkout of a release. */
export function readManual(checkout: string): [path: string, text: string][] {
  return readFiles(checkout, 'README.md', 'docs/*.md', ':!docs/contributing');
}

/** Reads the TypeScript blocks of a release's manual. */
export function readExamples(checkout: string): ExampleProject {
  const blocks = readManual(checkout).flatMap(([page, text]) => blocksOf(page, text));
  // A quotation or a fragment is an excerpt, without its imports and its class.
  const programs = blocks.filter(({ language, note }) => language === 'ts' && !/^(quote=|fragment$)/.test(note));
  const ofPages = Object.fromEntries(programs.map((block) => [pathOf(block), asEsModule(block.text)]));
  if (Object.keys(ofPages).length < programs.length) throw new Error('Two examples have the same file name.');

  const events = readFiles(checkout, '*/order-events/src/*.ts').map(([path, text]) => [
    `order-events/${basename(path)}`,
    text,
  ]);
  return {
    examples: ofPages,
    imported: { ...Object.fromEntries(events), ...eventFilesFor(ofPages) },
  };
}

/** The files of a page or a tutorial share a folder. Any other block is named after its line. */
function pathOf({ place, note }: CodeBlock): string {
  const [page, line] = place.split('.md:');
  const [kind, name] = note.split('=');
  if (kind === 'tutorial') return `tutorial/${name}`;
  return `${page}/${kind === 'file' ? name : `line-${line}.ts`}`;
}

/** Any example may import these event classes from the reader's application. */
function eventFilesFor(examples: SourceFiles): SourceFiles {
  const files = Object.entries(examples).flatMap(([path, text]) =>
    Object.entries(EVENT_FILES)
      .filter(([file]) => text.includes(`'./${file}.js'`))
      .map(([file, name]) => [`${dirname(path)}/${file}.ts`, `export { ${name} } from 'order-events';\n`]),
  );
  return Object.fromEntries(files);
}
