import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import {
  DeadLetterService,
  type EmitOptions,
  EventLogService,
  OperationLogService,
  PartitionService,
  type PublishOutcome,
  ReplayService,
  type Transport,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { eventually } from '../../support/eventually.js';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { CustomerChanged, changed, columnsWith, customer } from './people.js';

const CHANGE = { by: 'operator', reason: 'test' };
const LOCK_WAITS = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

describe.each(['plain', 'partitioned'])('erasing from a %s log', (layout) => {
  let app: OutboxApp;
  let sent: string[];
  let respond: (note: string) => PublishOutcome | Promise<PublishOutcome>;
  const transport: Transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    publish: (events) =>
      Promise.all(
        events.map(({ envelope }) => {
          const { note = '' } = envelope.payload as CustomerChanged;
          sent.push(`${note} #${envelope.sequence}`);
          return respond(note);
        }),
      ),
  };
  const emit = (id: string, note: string, options?: EmitOptions) =>
    app.outbox.transaction(() => app.outbox.emit(changed(id, { note }), options));

  beforeAll(async () => {
    app = await startOutboxApp({
      events: [CustomerChanged],
      outbox: { destinations: { memory: { transport } }, completion: 'keep' },
    });
    if (layout === 'partitioned') await app.module.get(PartitionService).partition();
  });
  afterAll(() => app.close());
  beforeEach(() => {
    sent = [];
    respond = () => ({ kind: 'delivered' });
  });

  it('no column keeps the value, other aggregates stay, and later events continue the sequence', async () => {
    const secret = 'anna@example.com';
    const deadLetters = app.module.get(DeadLetterService);
    const events = app.module.get(EventLogService);
    await emit('a', 'first', { headers: { user: secret }, dedupeKey: `welcome ${secret}` });
    await emit('neighbor', 'kept');
    const [id = ''] = await emit('a', secret);
    await emit('a', `waiting ${secret}`);
    await emit('a', secret, { delayMs: 3_600_000, cancelKey: secret, dedupeKey: secret });
    respond = (note) => (note === secret ? { kind: 'dead', error: `no user ${note}` } : { kind: 'delivered' });
    await app.dispatcher.drain();
    const ids = (await deadLetters.list(customer('a'))).map((letter) => letter.id);
    await deadLetters.redrive({ ids }, { by: 'operator', reason: `${secret} called` });
    await app.dispatcher.drain();
    expect(await columnsWith(app.database, secret)).toEqual(
      expect.arrayContaining([
        'outbox_delivery.history',
        'outbox_delivery.last_error',
        'outbox_delivery_operation.reason',
        'outbox_event_scheduled.cancel_key',
        'outbox_event_scheduled.payload',
      ]),
    );

    const erased = await app.outbox.erase({ ...customer('a'), by: 'privacy', reason: 'request 17' });

    expect(erased).toEqual({ events: 3, scheduled: 1, undelivered: 2, inFlight: 0 });
    expect(await columnsWith(app.database, secret)).toEqual([]);
    const [entry] = await app.module.get(OperationLogService).list();
    expect(entry).toMatchObject({ action: 'erase', by: 'privacy', reason: 'request 17', affected: 4 });
    expect(entry?.details).toEqual({ aggregateType: 'customer', ...erased });
    expect(await events.timeline(id)).toBeUndefined();
    expect((await events.search(customer('a'))).events).toEqual([]);
    expect(await events.retryNow({ eventId: id }, CHANGE)).toBe(0);
    sent = [];
    await deadLetters.redrive({ ids }, CHANGE);
    await app.module.get(ReplayService).replay({ aggregateType: 'customer' }, CHANGE);
    await emit('a', 'repeated request', { dedupeKey: `welcome ${secret}` });
    await emit('a', 'later');
    await app.dispatcher.drain();
    expect(sent.sort()).toEqual(['kept #1', 'later #4']);
  });

  it.each(['ambient', 'given'])('a rollback of the %s transaction restores everything', async (id) => {
    await emit(id, 'restored');
    const { outbox, dataSource } = app;
    const fail = ({ events }: { events: number }) => Promise.reject(new Error(`rolled back ${events}`));
    const erasing =
      id === 'ambient'
        ? outbox.transaction(() => outbox.erase(customer(id)).then(fail))
        : dataSource.transaction((manager) => outbox.erase(manager, customer(id)).then(fail));
    await expect(erasing).rejects.toThrow('rolled back 1');
    await app.dispatcher.drain();
    expect(sent).toEqual(['restored #1']);
  });

  it('an uncommitted erase() does not block emits of other aggregates, and a concurrent replay queues no erased event', async () => {
    await emit('open', 'delivered');
    await app.dispatcher.drain();
    const { replaying } = await app.dataSource.transaction(async (manager) => {
      await app.outbox.erase(manager, customer('open'));
      const runner = app.dataSource.createQueryRunner();
      await runner.manager.transaction((other) => app.outbox.emit(other, changed('other', { note: 'other' })));
      await runner.release();
      const replaying = app.module.get(ReplayService).replay(customer('open'), CHANGE);
      await eventually(async () => expect(await app.database.query(LOCK_WAITS)).toHaveLength(1));
      return { replaying };
    });
    await replaying;
    await app.dispatcher.drain();
    expect(sent).toEqual(['delivered #1', 'other #1']);
    expect(await app.module.get(DeadLetterService).list()).toEqual([]);
  });

  it('a delivery whose event was deleted with SQL stops blocking its aggregate', async () => {
    await emit('orphan', 'deleted');
    await app.database.query("delete from outbox_event where aggregateid = 'orphan'");
    await app.dispatcher.drain();
    expect(await app.outbox.erase(customer('orphan'))).toMatchObject({ events: 0, undelivered: 1 });
    await emit('orphan', 'later');
    await app.dispatcher.drain();
    expect(sent).toEqual(['later #2']);
  });

  it('the CLI erases only after a confirmation', async () => {
    await emit('cli', 'for the cli');
    const args = ['erase', '--url', app.database.url, '--aggregate-type', 'customer', '--aggregate-id', 'cli'];
    expect(await outboxHere([...args, '--yes'])).toMatchObject({ code: 2, err: expect.stringContaining('--reason') });
    args.push('--reason', 'request 18');
    expect((await outboxHere(args)).code).toBe(2);
    expect((await outboxHere(args, { answers: false })).code).toBe(1);
    expect((await outboxHere([...args, '--dry-run'])).code).toBe(0);
    expect(JSON.parse((await outboxHere([...args, '--yes', '--json'])).out).outbox).toMatchObject({ events: 1 });
    expect(await columnsWith(app.database, 'for the cli')).toEqual([]);
  });

  it('a request that does not name exactly one aggregate is rejected', async () => {
    const requests = [undefined, { aggregateType: 'customer' }, customer(''), { ...customer('a'), type: 'x' }];
    for (const request of requests)
      await expect(app.outbox.erase(request as never)).rejects.toThrow('Nothing was changed');
    await expect(app.outbox.erase(app.dataSource.manager, customer('a'))).rejects.toThrow('outside a transaction');
  });

  it.each(['dead', 'retry', 'unreachable'] as const)(
    'a late "%s" outcome stores no error and does not restore the erased delivery',
    async (kind) => {
      const secret = `late-${kind}@example.com`;
      await emit(kind, secret);
      let erased: unknown;
      respond = async (note) => {
        erased = await app.outbox.erase(customer(kind));
        return { kind, error: `rejected ${note}` };
      };
      await app.dispatcher.drain();
      expect(erased).toMatchObject({ undelivered: 1, inFlight: 1 });
      expect(await columnsWith(app.database, secret)).toEqual([]);
      expect(await app.database.query('select from outbox_delivery where status <> 2')).toEqual([]);
    },
  );
});

it('the errors and the label of a failing endpoint are erased', async () => {
  const server = createServer((_request, response: ServerResponse) => response.writeHead(503).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/anna-miller`;
  const transport = new HttpTransport({
    url: () => url,
    endpoint: () => 'anna-miller',
    ssrfGuard: { allow: ['127.0.0.1'] },
  });
  const app = await startOutboxApp({ events: [CustomerChanged], outbox: { destinations: { memory: { transport } } } });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() => app.outbox.emit(changed('a')));
  await app.dispatcher.drain();
  await app.database.query("update outbox_destination set last_error = 'no user anna-miller'");
  expect(await columnsWith(app.database, 'anna-miller')).toEqual(
    expect.arrayContaining(['outbox_delivery.endpoint', 'outbox_destination_receiver.name']),
  );
  await app.outbox.erase(customer('a'));
  expect(await columnsWith(app.database, 'anna-miller')).toEqual([]);
});
