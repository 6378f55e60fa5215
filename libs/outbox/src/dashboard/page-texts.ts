import { readdirSync, readFileSync } from 'node:fs';

/**
 * Returns the text of each file of the page by its name.
 *
 * The package does not contain this module, because a bundled application has no folder to read. The build replaces it
 * with the function's result; see scripts/dashboard-page.mjs.
 */
export function readPageTexts(folder: URL = new URL('./page/', import.meta.url)): Readonly<Record<string, string>> {
  const names = readdirSync(folder).filter((name) => /\.(html|css|js|svg)$/.test(name));
  return Object.fromEntries(names.sort().map((name) => [name, readFileSync(new URL(name, folder), 'utf8')]));
}
