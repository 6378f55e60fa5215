import type { Command } from 'commander';
import { parseId } from '../operations/input/typed-text.js';
import { type Limit, withLimit } from './arguments.js';

export type PageOptions = Limit & { readonly after?: string };

interface Page<Item> {
  readonly items: readonly Item[];
  /** The `--after` of the next page; undefined on the last one. */
  readonly next: string | undefined;
  /** A paragraph to append to the list, or nothing. */
  readonly advice: string;
}

/** Adds the flags of a list that is sorted by a numeric id. */
export function withPages(command: Command): Command {
  return withLimit(command).option('--after <id>', 'continue after the previous page', (id) => parseId(id, 'row'));
}

export async function readPage<Item>(
  { limit, after }: PageOptions,
  idOf: (item: Item) => string,
  list: (page: PageOptions) => Promise<readonly Item[]>,
): Promise<Page<Item>> {
  const items = await list({ limit, after });
  const last = items.slice(limit - 1).map(idOf)[0];
  const next = last !== undefined && (await list({ limit: 1, after: last })).length > 0 ? last : undefined;
  return { items, next, advice: next === undefined ? '' : `\n\nFor the next page, add --after ${next}.` };
}
