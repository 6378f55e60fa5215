import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export interface CodeBlock {
  /** Path of the page from the root, with the line on which the block begins. */
  readonly place: string;
  readonly language: string;
  /** What stands behind the language in the opening line. */
  readonly note: string;
  readonly text: string;
}

/** Every page that users read, by its path from the root. */
export function pages(): ReadonlyMap<string, string> {
  const paths = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'SECURITY.md', ...markdownBelow(join(ROOT, 'docs'))];
  return new Map(paths.map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]));
}

export function codeBlocks(language: string): CodeBlock[] {
  return [...pages()].flatMap(([path, text]) => blocksOf(path, text)).filter((block) => block.language === language);
}

/** The manual's settings for PgBouncer. Without them, a test would run in session mode and could still pass. */
export function poolerSettings(): string {
  const block = codeBlocks('ini').find(({ text }) => text.includes('pool_mode = transaction'));
  if (block === undefined) throw new Error('the manual has no ini block with "pool_mode = transaction"');
  return block.text;
}

function markdownBelow(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => relative(ROOT, join(folder, path)));
}

export function blocksOf(path: string, text: string): CodeBlock[] {
  return [...text.matchAll(/^```(\w+)[ ]?(.*)\n([\s\S]*?)^```$/gm)].map((match) => ({
    place: `${path}:${text.slice(0, match.index).split('\n').length}`,
    language: match[1] ?? '',
    note: match[2] ?? '',
    text: match[3] ?? '',
  }));
}

/** As a shell would, for what the pages use of it: words, quotes, comments, and pipes left out. */
export function wordsOf(line: string): string[] {
  const [command = ''] = line.replace(/ #.*$/, '').split(/ [|>] /);
  return [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '').slice(2);
}

/** The text of a block that is marked as `text output`, and directly follows this one. */
export function outputOf({ place, text }: CodeBlock): string | undefined {
  const [path = '', line] = place.split(':');
  const next = `${path}:${Number(line) + text.split('\n').length + 2}`;
  const blocks = blocksOf(path, readFileSync(join(ROOT, path), 'utf8'));
  return blocks.find((block) => block.place === next && block.note === 'output')?.text;
}
