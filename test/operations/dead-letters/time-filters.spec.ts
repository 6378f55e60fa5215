import { DeadLetterService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { countDeadLettersSql, MATCH_DEAD } from '../../../libs/outbox/src/operations/dead-letters/dead-letters.sql.js';
import { type OutboxQueue, startOutboxQueue, tableNames } from '../../support/outbox-queue.js';
import { explain } from '../../support/query-plan.js';

const HOUR_MS = 3_600_000;

describe('a time filter on 1,000 dead letters', () => {
  let queue: OutboxQueue;
  beforeAll(async () => {
    queue = await startOutboxQueue();
    // An emit reads the clock for a delivery before its event.
    await queue.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, headers, destinations, created_at)
        select gen_random_uuid(), 'order', n, 'order.noted', '{}', '{memory}', now() from generate_series(1, 1000) n;
      insert into outbox_delivery (event_id, destination, payload_bytes, status, created_at)
        select id, 'memory', 20, 1, created_at - interval '5 ms' from outbox_event;
      analyze outbox_event, outbox_delivery`);
  });
  afterAll(() => queue.close());

  it('compares the time that a dead letter shows', async () => {
    const letters = queue.module.get(DeadLetterService);
    const [first] = await letters.list();
    const shown = Number(first?.createdAt);
    expect(await letters.count({ createdAfter: new Date(shown), createdBefore: new Date(shown + 1) })).toBe(1000);
    expect(await letters.count({ createdAfter: new Date(shown + 1) })).toBe(0);
    expect(await letters.show(String(first?.id))).toMatchObject({ createdAt: first?.createdAt });
  });

  it.each([
    ['createdBefore', -HOUR_MS],
    ['createdAfter', HOUR_MS],
  ])('%s reads no event if it matches nothing', async (name, offsetMs) => {
    const values = MATCH_DEAD.values({ [name]: new Date(Date.now() + offsetMs) }, {});
    const { reads } = await explain(queue.database.url, countDeadLettersSql(tableNames), values);
    expect(reads).toEqual([expect.stringContaining('outbox_delivery')]);
  });
});
