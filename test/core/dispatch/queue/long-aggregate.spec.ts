import type { Transport } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { step } from '../../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';

const LENGTH = 2000;

describe.each([
  { batch: true, batchesInFlight: 2 },
  { batch: true, batchesInFlight: 8 },
  { batch: false, batchesInFlight: 2 },
])('a long backlog of one aggregate, with %j', ({ batch, batchesInFlight }) => {
  let queue: OutboxQueue;
  let long: string[];
  let published: string[];
  beforeEach(async () => {
    queue = await startOutboxQueue();
    long = await queue.emitOrdered('long', LENGTH);
    published = [];
    await queue.database.query(`create table rewrites (id bigint);
      create function note_rewrite() returns trigger language plpgsql as
        'begin insert into rewrites values (new.id); return null; end';
      create trigger note_rewrite after update on outbox_delivery for each row
        when (new.lease_until is not distinct from old.lease_until) execute function note_rewrite()`);
  });
  afterEach(() => queue.close());

  const drain = (whenLong?: Promise<unknown>) => {
    const transport: Transport = {
      capabilities: { batch, keepsOrderPerKey: batch, deduplicates: false },
      async publish(events) {
        if (events[0]?.envelope.aggregateId === 'long') await whenLong;
        published.push(...events.map(({ envelope }) => envelope.id));
        return events.map(() => ({ kind: 'delivered' }));
      },
    };
    return new BareDispatcher({ store: queue.openStore(), transport, batchesInFlight }).drain();
  };

  /** The updates that neither leased nor released a delivery. */
  const rewrites = async () => (await queue.database.query('select from rewrites')).length;

  it('is delivered in order without rewriting the deliveries that wait', async () => {
    await drain();
    expect(published).toEqual(long);
    expect(await rewrites()).toBeLessThan(LENGTH / 10);
  });

  it.each([
    ['new', 'redrives = 0'],
    ['redriven', 'redrives = 1'],
    ['left by a process that died', "attempts = 1, lease_version = 1, lease_owner = 'gone', lease_until = now()"],
  ])(
    'does not delay events of other aggregates that are %s, and few of its rows are updated to reach them',
    async (_, state) => {
      const others = await queue.emit(...Array.from({ length: 30 }, (_, index) => step(`other-${index % 10}`, index)));
      await queue.database.query(`update outbox_delivery set ${state} where event_id = any ($1)`, [others]);
      const slow = gate();
      const drained = drain(slow.opened);
      await eventually(async () => expect(published.toSorted()).toEqual(others.toSorted()));
      slow.open();
      await drained;
      expect(published.slice(others.length)).toEqual(long);
      expect(await rewrites()).toBeLessThan(LENGTH / 10);
    },
  );
});
