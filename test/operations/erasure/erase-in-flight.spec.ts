import { Injectable } from '@nestjs/common';
import { InboxModule, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { expect, it, onTestFinished } from 'vitest';
import { type OutboxAppOptions, startOutboxApp } from '../../support/outbox-app.js';
import { CustomerChanged, changed, columnsWith, customer } from './people.js';

const SECRET = 'anna@example.com';

it.each([
  ['succeeds', 'delete'],
  ['succeeds', 'keep'],
  ['succeeds', 'archive'],
  ['fails', 'delete'],
] as const)(
  'an event emitted after erase() waits until the running listener call of an erased event %s (completion %s)',
  async (end, completion) => {
    const finished: (string | undefined)[] = [];
    let duringCall = async (): Promise<void> => undefined;

    @Injectable()
    class Directory {
      @OnOutboxEvent('directory', CustomerChanged)
      async update({ note }: CustomerChanged): Promise<void> {
        if (note === SECRET) await duringCall();
        finished.push(note);
        if (note === SECRET && end === 'fails') throw new Error(`cannot store ${note}`);
      }
    }
    const options = (): OutboxAppOptions => ({
      imports: [InboxModule.forRoot({ migrate: 'auto' })],
      providers: [Directory],
      outbox: { listeners: { transport: new InProcessTransport() }, completion },
    });
    const app = await startOutboxApp(options());
    onTestFinished(() => app.close());
    const other = await startOutboxApp({ ...options(), database: app.database });
    onTestFinished(() => other.close());
    const notes = ['first', SECRET, 'third'];
    await app.outbox.transaction(() => app.outbox.emit(notes.map((note) => changed('a', { note }))));

    const isRunning = new Promise<() => void>((started) => {
      duringCall = () => new Promise((resume) => started(resume));
    });
    const draining = app.dispatcher.drain();
    const resume = await isRunning;
    await expect.poll(() => app.database.query('select from outbox_delivery where status = 0')).toHaveLength(2);
    await other.outbox.transaction(async () => {
      await other.outbox.erase(customer('a'));
      await other.outbox.emit(changed('a', { note: 'forgotten' }));
    });
    await other.dispatcher.drain();
    resume();
    await draining;
    await other.dispatcher.drain();

    expect(finished.at(-1)).toBe('forgotten');
    expect(await columnsWith(app.database, SECRET)).toEqual([]);
    const left = `select event_id from outbox_delivery union select event_id from outbox_delivery_archive
    except select id from outbox_event`;
    expect(await app.database.query(left)).toEqual([]);
  },
);

it('an erased delivery whose dispatcher died blocks later events of its aggregate only until its lease expires', async () => {
  const app = await startOutboxApp({ events: [CustomerChanged] });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() => app.outbox.emit([changed('a'), changed('a')]));
  await app.database.query("update outbox_delivery set attempts = 12, lease_until = now() + interval '1 hour'");
  await app.outbox.erase(customer('a'));
  await app.outbox.transaction(() => app.outbox.emit(changed('a', { note: 'forgotten' })));
  await app.dispatcher.drain();
  expect(app.memory.accepted).toEqual([]);

  await app.database.query('update outbox_delivery set lease_until = now() where lease_until is not null');
  await expect.poll(() => app.dispatcher.drain().then(() => app.memory.accepted.length)).toBe(1);
  expect(await app.database.query('select from outbox_delivery')).toEqual([]);
});
