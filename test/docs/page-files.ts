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
      // They are compiled as ES modules here. test/package/compat builds the setup guide's files as printed.
      text: text.replace(/(from '\.\/[^']+)(?<!\.js)'/g, "$1.js'"),
    }));
}

/** Where the files of a page go, below `folder`. */
export function folderOf(page: string, folder: string): string {
  return join(folder, page.replace(/\.md$/, ''));
}

/** Writes the files of all pages as they are, or, with `toJavascript`, as programs to run. */
export function writePageFiles(folder: string, toJavascript?: (file: PageFile) => string): void {
  for (const file of pageFiles()) {
    const name = toJavascript === undefined ? file.name : file.name.replace(/\.ts$/, '.js');
    const path = join(folderOf(file.page, folder), name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, toJavascript?.(file) ?? file.text);
  }
}
