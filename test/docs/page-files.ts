import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { codeBlocks } from './pages.js';

/** A snippet that a page tells its reader to put into a file; all files of one page belong together. */
export interface PageFile {
  readonly page: string;
  readonly name: string;
  readonly place: string;
  readonly text: string;
}

/** The snippets that begin with "```ts file=NAME". */
export function pageFiles(): PageFile[] {
  return codeBlocks('ts')
    .filter(({ note }) => note.startsWith('file='))
    .map(({ place, note, text }) => ({
      page: place.replace(/:\d+$/, ''),
      name: note.slice('file='.length),
      place,
      text: asEsModule(text),
    }));
}

/** Adds `.js` to relative imports. test/package/compat builds the tutorial's files as printed. */
export function asEsModule(code: string): string {
  return code.replace(/(from '\.\/[^']+)(?<!\.js)'/g, "$1.js'");
}

/** Where the files of a page go, below `folder`. */
export function folderOf(page: string, folder: string): string {
  return join(folder, page.replace(/\.md$/, ''));
}

export const EVENT_FILES = {
  'order-placed.event': 'OrderPlaced',
  'order-paid.event': 'OrderPaid',
  'order-cancelled.event': 'OrderCancelled',
};

/** Writes the event classes that any example may import from the reader's application. */
export function writeEventFiles(folder: string, extension: 'ts' | 'js'): void {
  mkdirSync(folder, { recursive: true });
  for (const [file, name] of Object.entries(EVENT_FILES)) {
    writeFileSync(join(folder, `${file}.${extension}`), `export { ${name} } from 'order-events';\n`);
  }
}

/** Writes the files of all pages as they are, or, with `toJavascript`, as programs to run. */
export function writePageFiles(folder: string, toJavascript?: (file: PageFile) => string): void {
  const files = pageFiles();
  // A page's own event file replaces the one written here.
  for (const { page } of files) writeEventFiles(folderOf(page, folder), toJavascript === undefined ? 'ts' : 'js');
  for (const file of files) {
    const name = toJavascript === undefined ? file.name : file.name.replace(/\.ts$/, '.js');
    const path = join(folderOf(file.page, folder), name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, toJavascript?.(file) ?? file.text);
  }
}
