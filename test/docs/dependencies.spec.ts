import { expect, it } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import { pages } from './pages.js';

it('docs/dependencies.md gives a reason for every dependency of the library, and lists no other package', () => {
  const rows = (pages().get('docs/dependencies.md') ?? '').matchAll(/^\| `([^`]+)` +\| \S/gm);
  const needed = Object.keys({ ...library.dependencies, ...library.peerDependencies, ...library.peerDependenciesMeta });
  expect([...rows].map(([, name]) => name).sort()).toEqual(needed.sort());
});
