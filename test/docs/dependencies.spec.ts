import { expect, it } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import { pages } from './pages.js';

it('the documentation gives a reason for every dependency of the library, and lists no other package', () => {
  const text = ['docs/compatibility.md', 'docs/contributing/required-packages.md'].map((page) => pages().get(page));
  const rows = text.join('\n').matchAll(/^\| `([^`]+)` +\| \S/gm);
  const needed = Object.keys({ ...library.dependencies, ...library.peerDependencies, ...library.peerDependenciesMeta });
  expect([...rows].map(([, name]) => name).sort()).toEqual(needed.sort());
});
