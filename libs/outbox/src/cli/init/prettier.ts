import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { FileChange } from './plan-changes.js';

/** The used members of Prettier 2 and 3. Some return a promise only in version 3. */
interface Prettier {
  resolveConfig(file: string, options: { readonly editorconfig: boolean }): Promise<object | null>;
  getFileInfo(file: string, options: { readonly ignorePath: string }): Promise<{ readonly ignored: boolean }>;
  check(text: string, options: object): boolean | Promise<boolean>;
  format(text: string, options: object): string | Promise<string>;
}

/**
 * Formats a change with the project's own Prettier. An existing file is formatted only if it was before, so that no other line
 * changes, and a new one only if Prettier is configured.
 */
export async function withPrettier(directory: string, change: FileChange): Promise<FileChange> {
  try {
    const prettier: Prettier = createRequire(join(directory, 'package.json'))('prettier');
    const filepath = join(directory, change.path);
    const { ignored } = await prettier.getFileInfo(filepath, { ignorePath: join(directory, '.prettierignore') });
    const config = await prettier.resolveConfig(filepath, { editorconfig: true });
    const options = { ...config, filepath };
    const applies = change.before === undefined ? config !== null : await prettier.check(change.before, options);
    return ignored || !applies ? change : { ...change, after: await prettier.format(change.after, options) };
  } catch {
    return change; // Prettier is missing or misconfigured, and the change is valid without it.
  }
}
