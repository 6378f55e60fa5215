import { expect, it } from 'vitest';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import nest11 from '../nest-11/package-lock.json' with { type: 'json' };
import { lockedApplications, readLock } from './locks.mjs';

it.each(Object.keys(lockedApplications))('the lock file of %s is up to date', async (name) => {
  await expect(readLock(name)).resolves.toHaveProperty('packages');
});

it("the lock file of nest-11 has the library's version and dependencies", () => {
  const { version, dependencies } = nest11.packages['node_modules/nestjs-transactional-outbox'];
  expect({ version, dependencies }).toEqual({ version: library.version, dependencies: library.dependencies });
});
