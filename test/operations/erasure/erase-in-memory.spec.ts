import { Controller, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { enableInboxRoutes, Inbox, InboxService } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { CustomerChanged, changed, customer } from './people.js';

let outbox: RecordingOutbox;
const recorded = () => outbox.events.map(({ aggregateId, sequence }) => `${aggregateId} #${sequence}`);

beforeEach(async () => {
  outbox = new RecordingOutbox();
  await outbox.emit([changed('a'), changed('b')]);
});

it('events that are emitted after an erasure continue the sequence', async () => {
  expect(await outbox.erase(customer('a'))).toMatchObject({ events: 1 });
  await outbox.emit(changed('a'));
  expect(recorded()).toEqual(['b #1', 'a #2']);
});

it('an erasure sees the emits and erasures of its own transaction', async () => {
  await outbox.transaction(async (manager) => {
    await outbox.emit(changed('a'));
    await outbox.emit(changed('a'), { delayMs: 60_000, dedupeKey: 'reminder', cancelKey: 'reminder' });
    expect(await outbox.erase(manager, customer('a'))).toMatchObject({ events: 2, scheduled: 1 });
    expect(await outbox.erase(customer('a'))).toMatchObject({ events: 0, scheduled: 0 });
    expect(await outbox.cancel({ key: 'reminder' })).toBe(false);
    await outbox.emit(changed('a'), { dedupeKey: 'reminder' });
  });
  expect(recorded()).toEqual(['b #1', 'a #3']);
});

it('an emit that follows a running erasure is kept', async () => {
  await outbox.emit(changed('a'), { delayMs: 60_000 });
  await outbox.transaction(() => Promise.all([outbox.erase(customer('a')), outbox.emit(changed('a'))]));
  expect(recorded()).toEqual(['b #1', 'a #2']);
});

it('erase() only counts with dryRun, and follows causation-id transitively with includeCaused', async () => {
  const causedBy = (id = '') => ({ headers: { 'causation-id': id } });
  const [copy] = await outbox.emit(changed('b'), causedBy(outbox.events[0]?.id));
  await outbox.emit(changed('c'), causedBy(copy));
  expect(await outbox.erase({ ...customer('a'), dryRun: true })).toMatchObject({ events: 1, causedLeft: 1 });
  expect(await outbox.erase({ ...customer('a'), includeCaused: true })).toMatchObject({ events: 3, caused: 2 });
  expect(recorded()).toEqual(['b #1']);
});

it('a rollback restores the events', async () => {
  const erasing = outbox.transaction(() => outbox.erase(customer('a')).then(() => Promise.reject(new Error('undo'))));
  await expect(erasing).rejects.toThrow('undo');
  expect(recorded()).toEqual(['a #1', 'b #1']);
  expect(await outbox.erase(customer('a'))).toMatchObject({ events: 1 });
});

it('the inbox erases the events of a background route, unless the transaction is rolled back', async () => {
  @Controller()
  class Hooks {
    @Post('crm')
    @Inbox('crm', { events: [CustomerChanged], background: true })
    receive(): void {
      // The test counts the calls through runBackground().
    }
  }
  const imports = [OutboxTestingModule.forRoot({ inbox: { allowUnsigned: true } })];
  const module = await Test.createTestingModule({ imports, controllers: [Hooks] }).compile();
  const app = module.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  for (const id of ['a', 'b']) {
    const attributes = { specversion: '1.0', id, source: '/crm', type: 'customer.changed', aggregatetype: 'customer' };
    await fetch(`${await app.getUrl()}/crm`, {
      method: 'POST',
      headers: { 'content-type': 'application/cloudevents+json' },
      body: JSON.stringify({ ...attributes, subject: id, data: { customerId: id } }),
    });
  }
  const erase = () => app.get(InboxService).erase(customer('a'));

  expect(await app.get(InboxService).erase({ ...customer('a'), dryRun: true })).toMatchObject({ stored: 1 });
  const undone = app.get(RecordingOutbox).transaction(() => erase().then(() => Promise.reject(new Error('undo'))));
  await expect(undone).rejects.toThrow('undo');
  expect(await erase()).toMatchObject({ stored: 1 });
  expect(await app.get(TestListeners).runBackground()).toBe(1);
});
