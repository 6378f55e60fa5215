import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import sample from '../../apps/orders/package.json' with { type: 'json' };
import library from '../../libs/outbox/package.json' with { type: 'json' };
import root from '../../package.json' with { type: 'json' };
import { lockedApplications, readLock } from './compat/locks.mjs';
import nest11 from './nest-11/package-lock.json' with { type: 'json' };

it('the library has the version of the newest release in the changelog', () => {
  const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');
  expect(/^## (\d+\.\d+\.\d+)/m.exec(changelog)?.[1]).toBe(library.version);
});

it("the orders sample has the versions of the root's packages", () => {
  const pinned = { ...root.devDependencies, [root.name]: '*' };
  expect(pinned).toMatchObject({ ...sample.dependencies, ...sample.devDependencies });
});

it.each(Object.keys(lockedApplications))('the lock file of %s is up to date', async (name) => {
  await expect(readLock(name)).resolves.toHaveProperty('packages');
});

it("the lock file of nest-11 has the library's version and dependencies", () => {
  const { version, dependencies } = nest11.packages['node_modules/nestjs-transactional-outbox'];
  expect({ version, dependencies }).toEqual({ version: library.version, dependencies: library.dependencies });
});
