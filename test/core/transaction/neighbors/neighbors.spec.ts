import { describe, expect, it } from 'vitest';
import { ALTERED_ROWS, UNPATCHABLE_MANAGERS, withoutRunnerMember } from './altered-packages.js';
import { describeNeighbors, OPENERS } from './guarantees.js';
import { POOL_ROWS } from './pools.js';
import { startShop } from './shop.js';
import { WRAPPER_ROWS } from './wrappers.js';

describeNeighbors([['no other code', {}], ...WRAPPER_ROWS, ...ALTERED_ROWS, ...POOL_ROWS]);

describe('with a TypeORM that the library cannot patch', () => {
  const refusal = {
    name: 'ConfigurationError',
    message: expect.stringMatching(/TypeORM \d+\.\d+\.\d+.*Install the last version of typeorm that worked/),
  };

  it.each(UNPATCHABLE_MANAGERS)("the application does not start if a manager's queryRunner %s", async (_, neighbor) => {
    await expect(startShop(neighbor).then(() => 'started')).rejects.toMatchObject(refusal);
  });

  it.each(['databaseConnection', 'transactionDepth', 'releasePostgresConnection'])(
    'a transaction names the package and stores nothing if its runner has no %s',
    async (member) => {
      const shop = await startShop(withoutRunnerMember(member));
      for (const [name, open] of Object.entries(OPENERS)) {
        await expect(open(shop, name, async () => undefined)).rejects.toMatchObject(refusal);
      }
      expect(await shop.stored()).toEqual({ rows: [], events: [] });
    },
  );
});
