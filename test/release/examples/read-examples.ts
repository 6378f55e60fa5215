import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import ts from 'typescript';
import { asEsModule, EVENT_FILES } from '../../docs/page-files.js';
import { blocksOf, type CodeBlock } from '../../docs/pages.js';
import type { ExampleProject, SourceFiles } from './compile-examples.js';

/** Reads the TypeScript blocks of the pages, and the type tests, from the checkout of a release. */
export function readExamples(checkout: string): ExampleProject {
  const read = (pattern: string): [path: string, text: string][] =>
    execFileSync('git', ['ls-files', pattern], { cwd: checkout, encoding: 'utf8' })
      .split('\n')
      .filter(Boolean)
      .map((path) => [path, readFileSync(join(checkout, path), 'utf8')]);

  const blocks = read('*.md').flatMap(([page, text]) => blocksOf(page, text));
  // A quotation or a fragment is an excerpt, without its imports and its class.
  const programs = blocks.filter(({ language, note }) => language === 'ts' && !/^(quote=|fragment$)/.test(note));
  const ofPages = Object.fromEntries(programs.map((block) => [pathOf(block), asEsModule(block.text)]));
  if (Object.keys(ofPages).length < programs.length) throw new Error('Two examples have the same file name.');

  const ofTests = read('test/*types/*.spec.ts').flatMap(([path, text]) => typeTestsOf(path, text));
  const events = read('*/order-events/src/*.ts').map(([path, text]) => [`order-events/${basename(path)}`, text]);
  return {
    examples: { ...ofPages, ...Object.fromEntries(ofTests) },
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

/** Runs the spec with stubs, to get what it passes to `compileSnippets()`. Snippets that import internals are left out. */
function typeTestsOf(path: string, spec: string): [path: string, text: string][] {
  if (!spec.includes('compileSnippets(')) return [];
  const snippets: Record<string, string> = {};
  const stubs = {
    compileSnippets: (more: object) => Object.assign(snippets, more),
    describe: (_title: string, body: () => void) => body(),
    it: { each: () => () => undefined },
  };
  const script = ts.transpile(spec, { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 });
  runInNewContext(script, { exports: {}, require: () => stubs });
  return Object.entries(snippets)
    .filter(([, text]) => !text.includes('libs/outbox/src/'))
    .map(([title, text]) => [`type-tests/${basename(path, '.spec.ts')}/${title.replace(/\W+/g, '-')}.ts`, text]);
}
