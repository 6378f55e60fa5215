import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../../support/database.js';
import { installNest11, NEST_11 } from '../../../support/nest-11.js';

beforeAll(installNest11);

it.each([
  'pg-transactional-tests, the startup',
  'pg-transactional-tests, a call',
  'pg-transactional-tests, a call of a parallel test',
  'typeorm-transactional-tests, a call',
])("under %s names the package and what to use instead, and leaves the test's transaction open", async (scenario) => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table notes (name text)');

  // The connection of a parallel test takes its address from these variables.
  const { hostname: PGHOST, port: PGPORT, password: PGPASSWORD } = new URL(database.url);
  const { stdout } = await promisify(execFile)(process.execPath, [`${NEST_11}/dist/test-wrappers.js`], {
    env: { ...process.env, PGHOST, PGPORT, PGPASSWORD, DATABASE_URL: database.url, SCENARIO: scenario },
  });

  const { error, rows } = JSON.parse(stdout);
  expect(error).toMatch(/^ConfigurationError: .*rollBackAfter\(\)/);
  expect(error).toContain(scenario.split(',')[0]);
  expect(rows).toBe(2);
  expect(await database.query('select name from notes')).toEqual([]);
});
