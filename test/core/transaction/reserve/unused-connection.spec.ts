import { setTimeout } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { Connector } from '../../../../libs/outbox/src/core/transaction/connection/pool-connector.js';
import { createPool, createTestDatabase } from '../../../support/database.js';

/** Counts pauses of 20 ms until an unused connection is freed. The connector pauses alike, so a slow machine delays both. */
async function countPauses(connectionTimeoutMillis: number, isRequestWaiting: boolean) {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const pool = createPool({ connectionString: database.url, max: 1 });
  onTestFinished(() => pool.end());
  let prepared: Promise<unknown> | undefined;
  pool.once('acquire', (client) => {
    prepared = client.query(`set app.tenant = 'a'`);
  });
  const unused = await new Connector(pool as never, 30_000).connect(pool as never);
  await prepared;
  const request = isRequestWaiting && pool.query('select 1');

  // The timeout is set only while the connector reads it, so that it cannot fail a slow login.
  Object.assign(pool.options, { connectionTimeoutMillis });
  let isFreed = false;
  pool.once('release', () => {
    isFreed = true;
    Object.assign(pool.options, { connectionTimeoutMillis: 0 });
  });
  unused.discard();
  let pauses = 0;
  for (; !isFreed; pauses += 1) await setTimeout(20);
  await request;
  return pauses;
}

it("an unused connection is freed well within the pool's timeout while a request waits", async () => {
  expect(await countPauses(400, true)).toBeLessThan(6);
});

it.each([
  ['no request waits', 400, false],
  ['the pool has no timeout', 0, true],
  ['the timeout is long', 10_000, true],
])("the pool's listeners keep their whole time if %s", async (_, timeoutMs, isRequestWaiting) => {
  expect(await countPauses(timeoutMs, isRequestWaiting)).toBeGreaterThan(12);
});
