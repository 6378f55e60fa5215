import { OutboxDispatcher } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { routedTo, Stock, sell, useApplications } from '../listener-app.js';

const { start } = useApplications();

it('a racing duplicate whose record is sent with BEGIN spends no attempt', async () => {
  const app = await start({
    providers: [Stock],
    inbox: { waitMs: 50, retryAfterSeconds: 60, listenerConcurrency: 1 },
    outbox: { ...routedTo(['stock']), dispatcher: { schedule: false, wakeUp: false } },
  });
  const other = app.get(DataSource).createQueryRunner();
  await other.startTransaction();
  // The first two records of a connection prepare the statement.
  await sell(app, 2);
  await app.get(OutboxDispatcher).drain();
  await sell(app);
  await other.query(`insert into processed_events (consumer_name, event_id, event_type, content_digest)
    select 'stock', id, 'item.sold', sha256('') from outbox_event on conflict do nothing`);
  const parse = vi.spyOn(pg.Connection.prototype, 'parse');
  onTestFinished(() => parse.mockRestore());

  expect(await app.get(OutboxDispatcher).drain()).toMatchObject({ deferred: 1, retried: 0, dead: 0 });
  expect(parse).toHaveBeenCalledWith({ text: 'START TRANSACTION' });
  expect(app.get(Stock).seen).toHaveLength(2);
  await other.rollbackTransaction();
  await other.release();
});
