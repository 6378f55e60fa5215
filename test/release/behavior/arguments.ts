import { UsageError } from './checkout.js';

export const USAGE = `Usage: npm run compat:release -- <commit> [filter...] [--list] [--keep]

Runs the application-level tests of a released commit against the current packed library, and compiles its
typed examples.

  filter   runs only the files whose path contains this text
  --list   prints which files are selected, and why the others are not
  --keep   keeps the temporary checkout`;

export interface Arguments {
  readonly commit: string;
  readonly filters: readonly string[];
  readonly onlyLists: boolean;
  readonly keepsCheckout: boolean;
}

export function parseArguments(args: readonly string[]): Arguments {
  const unknown = args.find((arg) => arg.startsWith('-') && arg !== '--list' && arg !== '--keep');
  if (unknown !== undefined) throw new UsageError(`Unknown option ${unknown}.\n\n${USAGE}`);
  const [commit, ...filters] = args.filter((arg) => !arg.startsWith('-'));
  if (!commit) throw new UsageError(`Name the commit of a release.\n\n${USAGE}`);
  return { commit, filters, onlyLists: args.includes('--list'), keepsCheckout: args.includes('--keep') };
}

/** @throws UsageError if a filter matches nothing, or there is no file: vitest would then run all of them. */
export function applyFilters(files: readonly string[], filters: readonly string[]): string[] {
  if (files.length === 0) throw new UsageError('No test file is selected. Use --list to see why.');
  const unused = filters.find((filter) => !files.some((file) => file.includes(filter)));
  if (unused !== undefined) throw new UsageError(`No selected test file matches "${unused}". Use --list to see them.`);
  return files.filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
}
