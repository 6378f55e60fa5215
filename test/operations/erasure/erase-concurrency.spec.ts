import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { DeadLetterService, EmitsEvent, OutboxService, ReplayService } from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { OrderNoted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { CustomerChanged, changed, customer } from './people.js';

const CHANGE = { by: 'operator', reason: 'test' };
const LOCK_WAITS = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

@Injectable()
class Customers {
  constructor(private readonly outbox: OutboxService) {}

  @EmitsEvent(CustomerChanged)
  async forget(id: string): Promise<CustomerChanged> {
    void this.outbox.erase(customer(id));
    return changed(id, { note: 'after' });
  }

  @EmitsEvent(CustomerChanged)
  async rename(id: string): Promise<CustomerChanged> {
    return changed(id, { note: 'renamed' });
  }
}

let app: OutboxApp;

const emit = (id: string, note: string) => app.outbox.transaction(() => app.outbox.emit(changed(id, { note })));
const lockWait = () => eventually(async () => expect(await app.database.query(LOCK_WAITS)).not.toEqual([]));

async function notesOf(id: string): Promise<string[]> {
  const sql = "select payload ->> 'note' as note from outbox_event where aggregateid = $1 order by sequence";
  return (await app.database.query<{ note: string }>(sql, [id])).map(({ note }) => note);
}

beforeAll(async () => {
  app = await startOutboxApp({ events: [CustomerChanged], providers: [Customers] });
});
afterAll(() => app.close());

it('a role without UPDATE and DELETE on outbox_event can dispatch, record an outage and replay', async () => {
  const role = `role_${randomUUID().replaceAll('-', '')}`;
  await app.database.query(`create role ${role} login password 'secret';
    grant select, insert, update, delete on all tables in schema public to ${role};
    grant usage on all sequences in schema public to ${role}; revoke update, delete on outbox_event from ${role}`);
  onTestFinished(async () => void (await app.database.query(`drop owned by ${role}; drop role ${role}`)));
  const url = Object.assign(new URL(app.database.url), { username: role, password: 'secret' }).href;
  let isDown = false;
  const transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    publish: async () => [
      isDown ? ({ kind: 'unreachable', error: 'down' } as const) : ({ kind: 'delivered' } as const),
    ],
  };
  const restricted = await startOutboxApp({
    database: { ...app.database, url },
    outbox: {
      destinations: { audit: { transport } },
      routes: [{ events: [CustomerChanged, OrderNoted], to: ['audit'] }],
    },
  });
  onTestFinished(() => restricted.close());

  await restricted.outbox.transaction(() => restricted.outbox.emit(changed('append-only')));
  expect(await restricted.dispatcher.drain()).toMatchObject({ delivered: 1 });
  expect(await restricted.module.get(ReplayService).replay(customer('append-only'), CHANGE)).toBe(1);
  isDown = true;
  await restricted.dispatcher.drain();
  const errors = await app.database.query("select last_error from outbox_destination where destination = 'audit'");
  expect(errors).toEqual([{ last_error: 'down' }]);
});

it('erase() waits for a concurrent replay, and then removes the deliveries that the replay queued', async () => {
  await emit('replayed', 'before');
  await app.dispatcher.drain();
  const pending = await app.dataSource.transaction(async (manager) => {
    await manager.query('lock outbox_delivery_archive in share mode');
    const replaying = app.module.get(ReplayService).replay(customer('replayed'), CHANGE);
    await lockWait();
    const runner = app.dataSource.createQueryRunner();
    onTestFinished(() => runner.release());
    const erasing = runner.manager.transaction((other) => app.outbox.erase(other, customer('replayed')));
    await eventually(async () => expect(await app.database.query(LOCK_WAITS)).toHaveLength(2));
    return [replaying, erasing];
  });
  expect(await Promise.all(pending)).toMatchObject([1, { events: 1, undelivered: 1 }]);
  await app.dispatcher.drain();
  expect(await app.module.get(DeadLetterService).list()).toEqual([]);
});

const OPENERS = {
  'outbox.transaction()': (work: (manager: EntityManager) => Promise<unknown>) => app.outbox.transaction(work),
  'dataSource.transaction()': (work: (manager: EntityManager) => Promise<unknown>) => app.dataSource.transaction(work),
};
const CALLS = Object.entries(OPENERS).flatMap(([name, open]) =>
  ['with', 'without'].map((form) => ({
    title: `in ${name}, ${form} a manager`,
    open,
    erase: (manager: EntityManager, id: string) =>
      form === 'with' ? app.outbox.erase(manager, customer(id)) : app.outbox.erase(customer(id)),
  })),
);

it.for(CALLS)('an erasure that is not awaited commits $title', { timeout: 25_000 }, async ({ open, erase }) => {
  const id = randomUUID();
  await emit(id, 'before');
  await open(async (manager) => void erase(manager, id));
  expect(await notesOf(id)).toEqual([]);
});

it.for(CALLS)('an event that is emitted after an unawaited erase() is not erased, $title', async ({ open, erase }) => {
  const id = randomUUID();
  await emit(id, 'before');
  await open((manager) =>
    Promise.all([
      app.outbox.emit(manager, changed(id, { note: 'just before' })),
      erase(manager, id),
      app.outbox.emit(manager, changed(id, { note: 'after' })),
    ]),
  );
  expect(await notesOf(id)).toEqual(['after']);
});

it("erase() in an @EmitsEvent method removes the event of an earlier call, but not the method's own event", async () => {
  const customers = app.module.get(Customers);
  await app.outbox.transaction(() => Promise.all([customers.rename('decorated'), customers.forget('decorated')]));
  expect(await notesOf('decorated')).toEqual(['after']);
});

it('a large aggregate is erased while its deliveries are being updated', async () => {
  await app.outbox.transaction(() => app.outbox.emit(Array.from({ length: 1000 }, () => changed('large'))));
  await app.database.query(`insert into outbox_delivery (event_id, destination, ordering_key, lane, payload_bytes)
    select event_id, 'copy ' || n, ordering_key, lane, payload_bytes
    from outbox_delivery d join outbox_event e on e.id = d.event_id, generate_series(1, 29) n
    where e.aggregateid = 'large'`);
  const updater = app.dataSource.createQueryRunner();
  onTestFinished(() => updater.release());
  await updater.startTransaction();
  await updater.query('update outbox_delivery set attempts = attempts + 1');
  const erasing = app.outbox.transaction(async (manager) => {
    // Ends a statement whose work grows with the square of the rows, which would take minutes.
    await manager.query("set local statement_timeout = '20s'");
    return app.outbox.erase(customer('large'));
  });
  await lockWait();
  await updater.commitTransaction();
  expect(await erasing).toMatchObject({ events: 1000, undelivered: 30_000 });
});
