import { ParkedMessageService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Incident, startIncident } from '../operations/search/incident.js';

let app: Incident;
beforeAll(async () => {
  app = await startIncident();
});
afterAll(() => app.close());

const park = (count: number): Promise<unknown> =>
  app.database.query(`truncate processed_events_failed;
    insert into processed_events_failed (consumer_name, message_id, event_type, last_error, parked_at, source, content_type, headers, body)
    select 'stock', n, 'stock.reserved', 'failed', now(), 'queue stock', 'application/cloudevents+json', '{}',
      convert_to(format('{"specversion":"1.0","id":"%s","source":"/s","type":"stock.reserved","data":{}}', n), 'UTF8')
    from generate_series(1, ${count}) n`);

it('`inbox discard --all` discards more messages than a list can show', async () => {
  await park(10_001);
  expect((await app.cli('inbox', 'discard', '--all', '--yes')).out).toContain('10001 parked messages discarded');
});

it('redrive() processes 100 messages in order, unless it has a limit or ids', async () => {
  await park(203);
  const parked = app.app.get(ParkedMessageService);
  const ids = (await parked.list({ limit: 300 })).map(({ id }) => id);
  expect((await parked.redrive({ limit: 2 })).processed).toEqual(ids.slice(0, 2));
  expect((await parked.redrive({ consumer: 'stock' })).processed).toEqual(ids.slice(2, 102));
  expect((await parked.redrive({ ids })).processed).toEqual(ids.slice(102));
});

it('the dashboard selects a whole group of parked messages', async () => {
  await park(1001);
  const { batches } = Object(await (await app.post('inbox/preview', { consumer: 'stock' })).json());
  expect(batches).toMatchObject([{ length: 1000 }, { length: 1 }]);
});

it('a search pages through a long queue without gaps, newest first', async () => {
  await app.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, destinations, created_at)
    select gen_random_uuid(), 'many', n, 'many', '{billing}', now() - n * interval '1 second' from generate_series(1, 2200) n;
    insert into outbox_delivery (event_id, destination, payload_bytes, created_at, last_error)
    select id, 'billing', 1, created_at, case when aggregateid::int % 550 = 0 then 'failed' end
    from outbox_event where type = 'many' order by created_at`);
  const filter = { type: 'many', state: 'retrying' } as const;
  const first = await app.events.search(filter, { limit: 2 });
  const second = await app.events.search(filter, { limit: 2, after: first.next });
  const ids = [...first.events, ...second.events].map(({ aggregateId }) => aggregateId);
  expect(ids).toEqual(['550', '1100', '1650', '2200']);
});

it('`keys release --all` finds a dead letter behind more blocked aggregates than a list can show', async () => {
  await app.database.query(`truncate outbox_delivery;
    insert into outbox_delivery (event_id, destination, payload_bytes, ordering_key, lane, holds_key, available_at, status)
    select gen_random_uuid(), 'billing', 1, n, n % 32, true, now() + '1 hour', (n > 10000)::int from generate_series(1, 10001) n`);
  expect((await app.cli('keys', 'release', '--all', '--yes', '--reason', 'test')).out).toContain(
    '1 aggregate released',
  );
});
