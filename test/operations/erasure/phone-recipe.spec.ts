import {
  createEvent,
  DeadLetterService,
  OutboxDispatcher,
  type OutboxRetentionOptions,
  OutboxService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { useApplications } from '../../core/listeners/listener-app.js';
import { automatic } from '../../core/listeners/recording-listener.js';
import { loadExample } from '../../docs/load-example.js';
import { byHand } from '../../support/by-hand.js';
import { eventually } from '../../support/eventually.js';

type PhoneEvent = new () => { userId: string; subscriptionId: string; phone: string };

const { PhoneAdded, PhoneRemoved, PhoneListener, Messaging, retention } = await loadExample<{
  PhoneAdded: PhoneEvent;
  PhoneRemoved: PhoneEvent;
  PhoneListener: new () => object;
  Messaging: new () => object;
  retention: OutboxRetentionOptions;
}>('operations/personal-data.md', 'Deleting events after their delivery');
const PHONE = '+1 555 0100';
const applications = useApplications();

async function start(maxAttempts: number) {
  const service = { failing: '', failures: 0, calls: [] as string[] };
  const method = (name: string) => async (phone: string) => {
    if (service.failing !== name) return void service.calls.push(name);
    service.failures += 1;
    throw new Error(`could not ${name} ${phone}`);
  };
  const app = await applications.start({
    outbox: automatic({ maxAttempts }),
    providers: [
      PhoneListener,
      { provide: Messaging, useValue: { register: method('register'), remove: method('remove') } },
    ],
  });
  const outbox = app.get(OutboxService);
  const query = (sql: string) => app.get(DataSource).query(sql);
  await query('create table subscriptions (id text, phone text, canceled_at timestamptz)');
  const change = (eventClass: PhoneEvent, sql: string) => (subscriptionId: string) =>
    outbox.transaction(async (manager) => {
      await manager.query(sql, [subscriptionId]);
      await outbox.emit(createEvent(eventClass, { userId: '42', subscriptionId, phone: PHONE }));
    });
  const deliverUntil = (check: () => unknown) =>
    eventually(async () => {
      await makeRetriesDue(app);
      await app.get(OutboxDispatcher).drain();
      await check();
    });
  return {
    service,
    subscribe: change(PhoneAdded, `insert into subscriptions values ($1, '${PHONE}')`),
    cancel: change(PhoneRemoved, 'update subscriptions set canceled_at = now() where id = $1'),
    delete: change(PhoneRemoved, 'delete from subscriptions where id = $1'),
    deliverUntil,
    deliverAllBut: (...states: string[]) =>
      deliverUntil(async () => {
        const left = await query("select state from outbox_event_status where state <> 'done' order by state");
        expect(left).toEqual(states.map((state) => ({ state })));
      }),
    redrive: (options = {}) => app.get(DeadLetterService).redrive({ destination: 'messaging' }, byHand, options),
    prune: async () => (await app.get(RetentionService).enforce(retention)).events,
  };
}

it('a user who cancels and subscribes again during an outage stays registered', async () => {
  const { service, subscribe, cancel, deliverUntil, deliverAllBut } = await start(100);
  await subscribe('s1');
  await deliverAllBut();
  service.failing = 'remove';
  await cancel('s1');
  await subscribe('s2');
  await deliverUntil(() => expect(service.failures).toBeGreaterThan(1));
  service.failing = '';
  await deliverAllBut();
  expect(service.calls).toEqual(['register', 'remove', 'register']);
});

it.each(['cancel', 'delete'] as const)('a waiting registration is skipped after a %s', async (end) => {
  const recipe = await start(1);
  await recipe.subscribe('s1');
  await recipe[end]('s1');
  await recipe.deliverAllBut();
  expect(recipe.service.calls).toEqual(['remove']);
});

it('a dead registration holds back retention but not the removal, and its redrive registers nothing', async () => {
  const { service, subscribe, cancel, deliverAllBut, redrive, prune } = await start(1);
  service.failing = 'register';
  await subscribe('s1');
  await deliverAllBut('dead');
  expect(applications.logs.join()).toContain('could not register [sensitive]');
  service.failing = '';
  await cancel('s1');
  await deliverAllBut('dead');
  expect(await prune()).toBe(0);
  await redrive({ allowOutOfOrder: true });
  await deliverAllBut();
  expect(service.calls).toEqual(['remove']);
  expect(await prune()).toBe(2);
});

it('a dead removal holds back the next registration until it is redriven', async () => {
  const { service, subscribe, cancel, deliverAllBut, redrive } = await start(1);
  await subscribe('s1');
  await deliverAllBut();
  service.failing = 'remove';
  await cancel('s1');
  await subscribe('s2');
  await deliverAllBut('dead', 'pending');
  service.failing = '';
  await redrive();
  await deliverAllBut();
  expect(service.calls).toEqual(['register', 'remove', 'register']);
});
