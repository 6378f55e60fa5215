import { BlockedKeyService, DeadLetterService, OperationLogService, ReplayService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CHANGE, type Incident, startIncident } from '../search/incident.js';

describe('what operators have done', () => {
  let app: Incident;
  beforeEach(async () => {
    app = await startIncident();
  });
  afterEach(() => app.close());

  const because = (reason: string) => ({ by: 'anna', reason });
  const actionsOn = async (id: string, destination = 'billing'): Promise<string[] | undefined> =>
    (await app.events.timeline(id))?.steps
      .filter((step) => step.destination === destination && / by |Discarded/.test(step.text))
      .map(({ text }) => text);
  const stored = async (): Promise<string> =>
    JSON.stringify(await app.database.query('table outbox_delivery_operation'));

  it('is in the timeline of an event, also after the event has been delivered', async () => {
    const letters = app.app.get(DeadLetterService);
    await letters.redrive({ aggregateId: 'B-7' }, because('try again'));
    await app.dispatcher.drain();
    await app.app.get(BlockedKeyService).release({ aggregateId: 'B-7' }, because('cannot wait'));
    await letters.discard({ type: 'order.step' }, because('give up'));
    const before = [
      'Redriven by anna: try again',
      'Aggregate released by anna: cannot wait',
      'Discarded by anna: give up',
    ];
    expect(await actionsOn(app.ids.dead)).toEqual(before);

    app.recover();
    await app.app.get(ReplayService).replay({ destination: 'billing', includeDiscarded: true }, because('after all'));
    await app.dispatcher.drain();
    expect(await actionsOn(app.ids.dead)).toEqual([...before, 'Replayed by anna: after all']);
    expect(await actionsOn(app.ids.dead, 'shipping')).toEqual([]);
    expect(await actionsOn(app.ids.retrying)).toEqual([]);
    expect((await app.cli('events', 'show', app.ids.dead)).out).toContain('Replayed by anna: after all');
  });

  it('is in the timeline of each event of a large action, whose entry stays small', async () => {
    await app.database.query(`with events as (
      insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations)
      select gen_random_uuid(), 'order', n::text, 'order.bulk', '{}', '{billing}' from generate_series(1, 1600) n returning id)
      insert into outbox_delivery (event_id, destination, payload_bytes, status) select id, 'billing', 2, 1 from events`);
    const unlisted = async (): Promise<string> => {
      const rows = await app.database.query<{
        id: string;
      }>(`select id from outbox_event where type = 'order.bulk' and id not in (
        select (jsonb_array_elements(details -> 'deliveries') ->> 'eventId')::uuid from outbox_delivery_operation
        where id = (select max(id) from outbox_delivery_operation))`);
      expect(rows).toHaveLength(600);
      return rows[0]?.id ?? '';
    };
    await app.app.get(DeadLetterService).discard({ type: 'order.bulk' }, because('too many'));
    expect(await actionsOn(await unlisted())).toEqual(['Discarded by anna: too many']);
    await app.app.get(ReplayService).replay({ type: 'order.bulk', includeDiscarded: true }, because('after all'));
    expect(await actionsOn(await unlisted())).toContain('Matches the filter of a replay by anna: after all');
    expect(await actionsOn(app.ids.caused)).toEqual([]);
  });

  it('names the event, its aggregate and the destination, and no internal field', async () => {
    const letters = app.app.get(DeadLetterService);
    const ids = (await letters.list({ aggregateId: 'B-7' })).map(({ id }) => id);
    await letters.redrive({ ids }, CHANGE, { perSecond: 10 });
    await app.events.cancel(app.ids.scheduled, CHANGE);
    const { out } = await app.cli('operations');
    expect(out).toContain(`order.step ${app.ids.dead} of order B-7 for billing\n    10 per second`);
    expect(out).toMatch(/cancel.*\n.*aggregate id: A-1042/);
    expect(out).not.toMatch(/spacing|epoch|\bids\b/i);
  });

  it('stores no aggregate id of its own, and loses an erased event', async () => {
    await app.app.get(DeadLetterService).discard({ destination: 'billing' }, CHANGE);
    expect(await stored()).toContain(app.ids.dead);
    expect(await stored()).not.toMatch(/B-7|VAT/);
    await app.outbox.erase({ aggregateType: 'order', aggregateId: 'B-7', ...CHANGE });
    expect(await stored()).not.toContain(app.ids.dead);
    const [, discard] = await app.app.get(OperationLogService).list();
    expect(discard?.deliveries?.map(({ aggregateId }) => aggregateId).sort()).toEqual(['B-81', 'C-3']);
  });

  it('is listed page by page from both audit logs, including entries without deliveries', async () => {
    for (const table of ['outbox_delivery_operation', 'processed_events_operation']) {
      await app.database.query(`insert into ${table} (at, actor, action, reason, details, affected)
        select '2020-01-31'::timestamptz + n % 3 * interval '1 second', 'anna', 'discard', '${table}' || n, '{"ids": ["7"]}', 1 from generate_series(1, 6) n`);
    }
    const reasons: string[] = [];
    for (let flags: string[] | undefined = []; flags !== undefined;) {
      const { operations, next } = JSON.parse((await app.cli('operations', '--json', '--limit', '5', ...flags)).out);
      reasons.push(...operations.map(({ reason }: { reason: string }) => reason));
      flags = next && ['--after', next];
    }
    expect([reasons.length, new Set(reasons).size]).toEqual([12, 12]);
    expect((await app.cli('operations', '--limit', '1')).out).toMatch(
      /dead letters: 7\n\nFor older entries, add --after 6-7/,
    );
    expect((await app.cli('operations', '--after', 'x')).code).toBe(2);
  });

  it('can be undone by a replay, which says how to include a discarded event', async () => {
    await app.app.get(DeadLetterService).discard({ aggregateId: 'B-7' }, CHANGE);
    const replay = ['replay', '--aggregate-id', 'B-7', '--destination', 'billing', '--reason', 'after all', '--yes'];
    expect((await app.cli(...replay)).err).toContain('To send 1 discarded event, add --include-discarded.');
    expect((await app.cli(...replay, '--include-discarded')).out).toContain('1 queued');
  });
});
