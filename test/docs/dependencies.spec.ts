import { expect, it } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import { pages } from './pages.js';

it('the documentation gives a reason for every dependency of the library, and lists no other package', () => {
  const [, optional] = pages().get('docs/compatibility.md')?.split('\n## Dependencies\n') ?? [];
  const rows = `${optional}${pages().get('docs/contributing/required-packages.md')}`.matchAll(/^\| `([^`]+)` +\| \S/gm);
  const needed = Object.keys({ ...library.dependencies, ...library.peerDependencies, ...library.peerDependenciesMeta });
  expect([...rows].map(([, name]) => name).sort()).toEqual(needed.sort());
});
