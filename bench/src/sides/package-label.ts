import { readFileSync } from 'node:fs';

/** The full name and the installed version of a compared package. */
export function packageLabel(name: string): string {
  const manifest = new URL(`../../node_modules/${name}/package.json`, import.meta.url);
  return `${name} ${JSON.parse(readFileSync(manifest, 'utf8')).version}`;
}
