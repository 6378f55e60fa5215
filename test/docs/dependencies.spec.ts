import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { pages, ROOT } from './pages.js';

type Manifest = { readonly name: string } & Partial<Record<(typeof KINDS)[number], Readonly<Record<string, string>>>>;

const KINDS = ['dependencies', 'peerDependencies', 'devDependencies', 'optionalDependencies'] as const;

it('docs/dependencies.md gives a reason for every dependency, and lists no other package', () => {
  const manifests = manifestPaths().map((path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8')) as Manifest);
  const own = new Set(manifests.map(({ name }) => name));
  const needed = manifests.flatMap((manifest) => KINDS.flatMap((kind) => Object.keys(manifest[kind] ?? {})));
  const explained = [...(pages().get('docs/dependencies.md') ?? '').matchAll(/^\| `([^`]+)` +\| \S/gm)].map(
    ([, name = '']) => name,
  );
  expect(explained.sort()).toEqual([...new Set(needed)].filter((name) => !own.has(name)).sort());
});

/** Of the workspace; packages of their own below test/ install what the library is compared with. */
function manifestPaths(): string[] {
  const members = ['libs', 'support', 'apps'].flatMap((folder) =>
    readdirSync(join(ROOT, folder)).map((member) => `${folder}/${member}/package.json`),
  );
  return ['package.json', ...members];
}
