import { OutboxHealthService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readVitalSignsSql } from '../../../libs/outbox/src/operations/health/health.sql.js';
import { groupFailuresSql } from '../../../libs/outbox/src/operations/search/event-actions.sql.js';
import { type OutboxQueue, startOutboxQueue, tableNames } from '../../support/outbox-queue.js';
import { explain } from '../../support/query-plan.js';

/** Two indexes' first entries, and two lookups for each of 32 lanes. */
const FEW_PAGES = 1500;

describe.each([5000, 3])('the health check with 200,000 pending events of up to %i aggregates', (aggregates) => {
  let queue: OutboxQueue;
  beforeAll(async () => {
    queue = await startOutboxQueue();
    await queue.database.query(`insert into outbox_delivery (event_id, destination, payload_bytes, ordering_key, lane)
      select gen_random_uuid(), 'memory', 20, case when n % 2 = 0 then n % ${aggregates} end, case when n % 2 = 0 then (n % ${aggregates}) & 31 end
      from generate_series(1, 200000) n`);
    await queue.database.query('vacuum (analyze) outbox_delivery');
  });
  afterAll(() => queue.close());

  it('reads only the first entries of indexes, and does not scan the queue', async () => {
    const { reads, buffers } = await explain(queue.database.url, readVitalSignsSql(tableNames), [['memory']]);
    expect(reads.filter((read) => read.endsWith(' outbox_delivery'))).toEqual([]);
    expect(reads).toContain('Index Scan outbox_delivery outbox_delivery_unordered');
    expect(buffers).toBeLessThan(FEW_PAGES);
  });

  it('does not read the queue for an open circuit breaker or for failing endpoints', async () => {
    await queue.database.query(`update outbox_destination set failures = 1, failing_since = now(), failed_count = 3;
        update outbox_delivery set last_error = 'HTTP 500', receiver = '1' where id <= 50000;
        insert into outbox_destination_receiver (destination, receiver, kind, name, failures, failing_since)
        select 'memory', n, 'endpoint', n, 1, now() from generate_series(1, 20) n`);
    await queue.database.query('vacuum (analyze) outbox_delivery');
    const { reads, buffers } = await explain(queue.database.url, readVitalSignsSql(tableNames), [['memory']]);
    expect(reads.filter((read) => read.endsWith(' outbox_delivery'))).toEqual([]);
    expect(reads.join()).toContain('outbox_delivery_by_receiver');
    expect(buffers).toBeLessThan(FEW_PAGES);
  });

  it('is not compiled by JIT, even if the table of destinations has no statistics', async () => {
    await queue.database.query(`insert into outbox_destination_receiver (destination, receiver, kind, name, failures)
        select 'memory', 'host ' || n, 'host', n, 1 from generate_series(1, 2000) n; analyze outbox_destination_receiver`);
    const [row] = await queue.database.query(`explain (format json) ${readVitalSignsSql(tableNames)}`, [['memory']]);
    expect(JSON.stringify(row)).not.toContain('"JIT"');
  });
});

describe('the health check with 100,000 events behind a dead letter, which no claim has set aside', () => {
  let queue: OutboxQueue;
  beforeAll(async () => {
    queue = await startOutboxQueue();
    await queue.database.query(`insert into outbox_delivery
        (event_id, destination, payload_bytes, ordering_key, lane, status, holds_key, available_at)
      select gen_random_uuid(), 'memory', 20, 7, 7, (n = 0)::int, n = 0, now() - interval '1 hour' from generate_series(0, 100000) n`);
    await queue.database.query('vacuum (analyze) outbox_delivery');
  });
  afterAll(() => queue.close());
  const conditions = async () => (await queue.module.get(OutboxHealthService).check()).destinations[0]?.conditions;

  it.each(['now()', 'null'])('reads few pages if paused_at is %s', async (pausedAt) => {
    await queue.database.query(`update outbox_destination set paused_at = ${pausedAt}`);
    const { buffers } = await explain(queue.database.url, readVitalSignsSql(tableNames), [['memory']]);
    expect(buffers).toBeLessThan(FEW_PAGES);
  });

  it("still finds that nothing delivers another aggregate's event behind them", async () => {
    expect(await conditions()).not.toContain('stopped');
    await queue.database.query(`insert into outbox_delivery (event_id, destination, payload_bytes, ordering_key, lane, available_at)
      values (gen_random_uuid(), 'memory', 20, 39, 7, now() - interval '5 minutes')`);
    expect(await conditions()).toContain('stopped');
  });
});

describe('with 3,000 aggregates that have one event behind a dead letter, and no statistics', () => {
  let queue: OutboxQueue;
  beforeAll(async () => {
    queue = await startOutboxQueue();
    await queue.database.query(`alter table outbox_delivery set (autovacuum_enabled = false);
      insert into outbox_delivery (event_id, destination, payload_bytes, ordering_key, lane, status, holds_key, available_at)
      select gen_random_uuid(), 'memory', 20, key, key & 31, (n = 0)::int, n = 0, now() - interval '1 hour'
      from generate_series(1, 3000) key, generate_series(0, 1) n order by n`);
  });
  afterAll(() => queue.close());

  it('the health check finds that nothing delivers the one free event', async () => {
    await queue.database.query(`insert into outbox_delivery (event_id, destination, payload_bytes, ordering_key, lane, available_at)
      values (gen_random_uuid(), 'memory', 20, 4000, 0, now() - interval '5 minutes')`);
    expect((await queue.module.get(OutboxHealthService).check()).destinations[0]?.conditions).toContain('stopped');
  });

  it('the list of failures reads a few pages for each', async () => {
    const { buffers } = await explain(queue.database.url, groupFailuresSql(tableNames), [null, 10, null]);
    expect(buffers).toBeLessThan(3000 * 20);
  });
});
