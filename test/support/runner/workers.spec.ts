import { expect, it } from 'vitest';
import { createTestDatabase } from '../database.js';
import { countWorkers, readConnectionLimit } from './workers.js';

it.each([
  [1, 300, 3],
  [2, 300, 4],
  [4, 300, 6],
  [16, 300, 6],
  [16, 100, 3],
  [16, 1000, 18],
])('%i cores and %i connections give %i workers', (cores, connections, workers) => {
  expect(countWorkers(cores, connections)).toBe(workers);
});

it('reads the connection limit of the server that a URL names', async () => {
  const database = await createTestDatabase();
  const [setting] = await database.query<{ max_connections: string }>('show max_connections');
  const limit = await readConnectionLimit(database.url);
  await database.drop();
  expect(limit).toBe(Number(setting?.max_connections));
});
