import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Injectable } from '@nestjs/common';
import {
  DeadLetterService,
  DestinationUnavailableError,
  InboxModule,
  InboxService,
  OnOutboxEvent,
  OutboxService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { type OutboxApp, type OutboxAppOptions, startOutboxApp } from '../../support/outbox-app.js';
import { CustomerChanged, changed, columnsWith, customer } from './people.js';

function configFlags(): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'outbox-erase-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'outbox.config.mjs');
  writeFileSync(file, "export default { dataSource: { type: 'postgres' }, outbox: { listeners: true } }");
  return ['--config', file];
}

const SECRET = 'anna+(1)@example.com';
const DAY_MS = 86_400_000;

async function start(options: OutboxAppOptions): Promise<OutboxApp> {
  const app = await startOutboxApp({ events: [CustomerChanged], ...options });
  onTestFinished(() => app.close());
  return app;
}

const emit = ({ outbox }: OutboxApp, ...events: CustomerChanged[]) => outbox.transaction(() => outbox.emit(events));

const withListener = (listener: new (...args: never[]) => object): OutboxAppOptions => ({
  imports: [InboxModule.forRoot({ migrate: 'auto' })],
  providers: [listener],
  outbox: { listeners: { transport: new InProcessTransport() } },
});

describe('erasing an aggregate whose events caused others', () => {
  /** Copies the note of "a" to "b", and schedules a copy of that for "c". */
  @Injectable()
  class Copier {
    constructor(private readonly outbox: OutboxService) {}

    @OnOutboxEvent('copier', CustomerChanged)
    async copy({ customerId, note }: CustomerChanged): Promise<void> {
      if (customerId === 'a') await this.outbox.emit(changed('b', { note }));
      if (customerId === 'b' && note === SECRET) await this.outbox.emit(changed('c', { note }), { delayMs: 3_600_000 });
    }
  }

  async function startWithCopies(): Promise<OutboxApp> {
    const app = await start(withListener(Copier));
    await emit(app, changed('a', { note: SECRET }), changed('b', { note: 'its own' }));
    await app.dispatcher.drain();
    await app.dispatcher.drain();
    return app;
  }

  it('reports the caused events that it does not erase', async () => {
    const app = await startWithCopies();
    expect(await app.outbox.erase(customer('a'))).toMatchObject({ events: 1, scheduled: 0, causedLeft: 1 });
  });

  it('erases the caused events with includeCaused, after a dry run with the same counts', async () => {
    const app = await startWithCopies();
    await emit(app, changed('a', { note: SECRET }));
    const request = { ...customer('a'), includeCaused: true };
    const counts = { events: 3, scheduled: 1, caused: 2, undelivered: 2, inFlight: 0 };
    const dryRun = app.outbox.transaction(async (manager) => {
      await manager.query('set transaction read only');
      await app.module.get(InboxService).erase({ ...request, dryRun: true });
      return app.outbox.erase({ ...request, dryRun: true });
    });
    expect(await dryRun).toEqual(counts);
    expect(await app.outbox.erase(request)).toEqual(counts);
    expect(await columnsWith(app.database, SECRET)).toEqual([]);
    expect(await columnsWith(app.database, 'its own')).toEqual(['outbox_event.payload']);
  });

  it('erases caused events whose causes retention has removed, and sends their origin to no receiver', async () => {
    const app = await startWithCopies();
    await app.database.query("update outbox_event set created_at = now() - interval '3 days'");
    expect(await app.module.get(RetentionService).prune({ olderThanMs: DAY_MS })).toMatchObject({ events: 3 });
    const nothing = { events: 0, scheduled: 0, undelivered: 0, inFlight: 0 };
    expect(await app.outbox.erase({ ...customer('z'), includeCaused: true })).toEqual(nothing);
    const erased = await app.outbox.erase({ ...customer('a'), includeCaused: true });
    expect(erased).toEqual({ ...nothing, scheduled: 1, caused: 1 });
    expect(await columnsWith(app.database, SECRET)).toEqual([]);
    const sent = app.memory.received.flatMap(({ envelope }) => Object.keys(envelope.headers));
    expect(sent.sort()).toEqual(['causation-id', 'correlation-id']);
  });

  it("keeps what another service's aggregate with the same type and id caused", async () => {
    const app = await start(withListener(Copier));
    const event = { id: 'theirs', type: 'crm.changed', payload: {}, aggregateType: 'customer', aggregateId: 'a' };
    await app.module.get(InboxService).process({ consumer: 'crm', event }, () => app.outbox.emit(changed('z')));
    const erased = await app.outbox.erase({ ...customer('a'), includeCaused: true });
    expect(erased).toMatchObject({ events: 0, undelivered: 0, untraced: 1 });
  });

  it('reports a caused event of an earlier release once its cause is gone', async () => {
    const app = await startWithCopies();
    await app.database.query("update outbox_event set headers = headers - 'outbox-sensitive'");
    const request = { ...customer('z'), includeCaused: true };
    expect(await app.outbox.erase(request)).not.toHaveProperty('untraced');
    await app.database.query("delete from outbox_event where aggregateid = 'a'");
    expect(await app.outbox.erase(request)).toMatchObject({ untraced: 1 });
    const args = 'erase --aggregate-type customer --aggregate-id a --include-caused --dry-run --url'.split(' ');
    expect((await outboxHere([...args, app.database.url, ...configFlags()])).out).toContain(
      '1 caused event of unknown origin',
    );
  });

  it.each([
    ['erases what batches of one event caused', ['a'], { caused: 1 }],
    ['keeps and reports what a batch of several aggregates caused', ['a', 'z'], { events: 0, untraced: 1 }],
  ])('%s', async (_, customerIds, result) => {
    @Injectable()
    class BatchCopier {
      constructor(private readonly outbox: OutboxService) {}

      @OnOutboxEvent('copier', CustomerChanged, { batch: {} })
      async copy(events: CustomerChanged[]): Promise<void> {
        if (events[0]?.customerId === 'b') await this.outbox.emit(changed('c'), { delayMs: 3_600_000 });
        else await this.outbox.emit(changed('b'));
      }
    }
    const app = await start(withListener(BatchCopier));
    await emit(app, ...customerIds.map((id) => changed(id)));
    await app.dispatcher.drain();
    await app.dispatcher.drain();
    await app.database.query('delete from outbox_event');
    expect(await app.outbox.erase({ ...customer('a'), includeCaused: true })).toMatchObject(result);
  });

  it('prints the counts before the CLI prompts for confirmation', async () => {
    const app = await startWithCopies();
    const args = ['erase', '--url', app.database.url, '--aggregate-type', 'customer', '--aggregate-id', 'a'];
    expect((await outboxHere([...args, '--dry-run'])).out).toMatch(/1 event and 0 scheduled.*--include-caused/s);
    args.push('--include-caused', '--reason', 'request 17', ...configFlags());
    const { outbox } = JSON.parse((await outboxHere([...args, '--dry-run', '--json'])).out);
    expect(outbox).toMatchObject({ events: 2, scheduled: 1, caused: 2 });
    expect((await outboxHere(args, { answers: true })).err).toContain('2 caused events of other aggregates');
    expect(await columnsWith(app.database, SECRET)).toEqual([]);
  });
});

it('the reason for discarding a delivery by its id is erased', async () => {
  const app = await start({ memory: new MemoryTransport({ respond: () => ({ kind: 'dead', error: SECRET }) }) });
  await emit(app, changed('a'));
  await app.dispatcher.drain();
  const deadLetters = app.module.get(DeadLetterService);
  const ids = (await deadLetters.list()).map(({ id }) => id);
  await deadLetters.discard({ ids }, { by: 'operator', reason: `${SECRET} has left` });
  await app.outbox.erase(customer('a'));
  expect(await columnsWith(app.database, SECRET)).toEqual([]);
});

it.each(['prune', 'enforce'] as const)('%s() removes the errors of a discarded event with the event', async (run) => {
  const app = await start({ memory: new MemoryTransport({ respond: () => ({ kind: 'dead', error: SECRET }) }) });
  await emit(app, changed('a'));
  await app.dispatcher.drain();
  await app.module.get(DeadLetterService).discard(customer('a'), { by: 'operator', reason: 'test' });
  await app.database.query(`update outbox_event set created_at = now() - interval '3 days';
    update outbox_delivery_archive set done_at = now() - interval '2 days'`);
  const retention = app.module.get(RetentionService);
  await (run === 'prune' ? retention.prune({ olderThanMs: DAY_MS }) : retention.enforce({ deliveredForMs: DAY_MS }));
  await app.outbox.erase(customer('a'));
  expect(await columnsWith(app.database, SECRET)).toEqual([]);
});

it("erase() removes an event's values from the outage error that was stored for other events of its batch", async () => {
  @Injectable()
  class Mailer {
    @OnOutboxEvent('mailer', CustomerChanged, { batch: {} })
    async send(events: CustomerChanged[]): Promise<void> {
      throw new DestinationUnavailableError(`cannot send to ${events.map(({ note }) => note).join()}`);
    }
  }
  const app = await start(withListener(Mailer));
  await emit(app, changed('b', { note: 'ben' }), changed('a', { note: SECRET }));
  await app.dispatcher.drain();
  await app.outbox.erase(customer('a'));
  expect(await columnsWith(app.database, SECRET)).toEqual([]);
});

it("erase() removes an address from another event's error, even if it is a substring of that event's own address", async () => {
  const error = `cannot send to jo${SECRET}, ${SECRET}`;
  const app = await start({ memory: new MemoryTransport({ respond: () => ({ kind: 'dead', error }) }) });
  await emit(app, changed('a', { note: SECRET }), changed('b', { note: `jo${SECRET}` }));
  await app.dispatcher.drain();
  await app.outbox.erase(customer('a'));
  const [letter] = await app.module.get(DeadLetterService).list();
  expect(letter?.error).toMatch(/, \[erased]$/);
});

it('the history of other deliveries loses only the errors that quote the erased events', async () => {
  const errors: Record<string, string> = { b: `batch with ${SECRET} failed`, c: `${SECRET} again`, d: 'no city Bonn' };
  const memory = new MemoryTransport({
    respond: ({ envelope }) => ({ kind: 'dead', error: errors[envelope.aggregateId] ?? 'rejected' }),
  });
  const app = await start({ memory });
  const address = { street: 'Main Street', city: 'Bonn' };
  await emit(app, changed('a', { note: SECRET, address }), changed('b'), changed('c'), changed('d', { address }));
  await app.dispatcher.drain();
  const deadLetters = app.module.get(DeadLetterService);
  await deadLetters.discard(customer('c'), { by: 'operator', reason: 'test' });
  await app.outbox.erase(customer('a'));
  expect(await columnsWith(app.database, SECRET)).toEqual([]);
  expect((await deadLetters.list()).map(({ error }) => error)).toEqual(['batch with [erased] failed', 'no city Bonn']);
});
