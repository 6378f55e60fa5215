import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Controller, Injectable, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  createEvent,
  enableInboxRoutes,
  Inbox,
  InboxModule,
  OnOutboxEvent,
  OutboxModule,
  type OutboxRetentionOptions,
  OutboxService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { resolveOptions } from '../../../libs/outbox/src/core/config/resolved-options.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { loadExample } from '../../docs/load-example.js';
import { captureLog } from '../../support/capture-log.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { OrderStep, step } from '../../support/outbox-app.js';
import { DAY_MS, logEvents } from '../../support/partitioned-log.js';
import { useEndpoint } from '../../webhooks/webhook-app.js';
import { CustomerChanged, changed, columnsWith, customer } from '../erasure/people.js';

type Removal = { userId: string; phone: string };

const { PhoneAdded, PhoneRemoved, retention } = await loadExample<{
  PhoneAdded: new () => Removal;
  PhoneRemoved: new () => Removal;
  retention: OutboxRetentionOptions;
}>('operations/personal-data.md', 'Deleting events after their delivery');
const PHONE = '+1 555 0100';
const { aggregateTypes } = retention;

describe("the manual's retention for phone numbers", () => {
  let database: TestDatabase;
  let warnings: string[];
  beforeEach(async () => {
    database = await createMigratedDatabase();
    warnings = captureLog('warn');
    return () => database.drop();
  });

  async function start(
    options: OutboxRetentionOptions,
    onRemoved?: (event: Removal, outbox: OutboxService) => Promise<void>,
    onOther?: (outbox: OutboxService) => Promise<void>,
  ) {
    @Injectable()
    class Listeners {
      constructor(private readonly outbox: OutboxService) {}

      @OnOutboxEvent('messaging', PhoneAdded, PhoneRemoved)
      async onRemoved(event: Removal) {
        await onRemoved?.(event, this.outbox);
      }

      @OnOutboxEvent('audit', CustomerChanged, OrderStep)
      async onOther() {
        await onOther?.(this.outbox);
      }
    }
    const app = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
        OutboxModule.forRoot({ listeners: true, migrate: 'auto', retention: { ...options, everyMs: 100 } }),
      ],
      providers: [Listeners],
    }).compile();
    await app.init();
    const outbox = app.get(OutboxService);
    const runs = vi.spyOn(app.get(RetentionService), 'enforce');
    return {
      app,
      outbox,
      remove: () => outbox.transaction(() => outbox.emit(createEvent(PhoneRemoved, { userId: 's1', phone: PHONE }))),
      async twoMoreRuns() {
        runs.mockClear();
        await eventually(() => expect(runs.mock.calls.length).toBeGreaterThan(2));
      },
    };
  }
  const types = async () => (await database.query('select type from outbox_event')).map(({ type }) => type);

  it('leaves the number in no table once a service that was down has forgotten a deleted account', async () => {
    const service = { isDown: true, calls: [] as string[] };
    const { app, outbox, remove, twoMoreRuns } = await start(retention, async (event) => {
      if (service.isDown) throw new Error(`could not send ${event.phone}`);
      service.calls.push(event.constructor.name);
    });
    try {
      await database.query('create table customers (id text, phone text)');
      await outbox.transaction(async (manager) => {
        await manager.query("insert into customers values ('42', $1)", [PHONE]);
        await outbox.emit(changed('42', { note: PHONE }));
        await outbox.emit(createEvent(PhoneAdded, { userId: 's1', phone: PHONE }));
      });

      await outbox.transaction(async (manager) => {
        await manager.query('delete from customers');
        await remove();
        await outbox.erase({ ...customer('42'), includeCaused: true });
      });
      await eventually(async () => expect(await columnsWith(database, 'could not send')).not.toEqual([]));
      await twoMoreRuns();
      expect(await columnsWith(database, PHONE)).toEqual(['outbox_event.payload']);

      service.isDown = false;
      await makeRetriesDue(app);
      await eventually(async () => expect(await columnsWith(database, PHONE)).toEqual([]));
      expect(service.calls).toEqual(['PhoneAdded', 'PhoneRemoved']);
      expect(await columnsWith(database, 'could not send')).toEqual([]);
      expect(await database.query("select from processed_events where consumer_name = 'messaging'")).toHaveLength(2);
      expect(warnings.filter((line) => line.includes('retention'))).toEqual([]);
    } finally {
      await app.close();
    }
  });

  it("delivers the request to forget if a listener of the customer's event emits it and erases the customer", async () => {
    const calls: string[] = [];
    const { app, outbox } = await start(
      retention,
      async (event) => void calls.push(event.phone),
      async (emitter) => {
        await emitter.emit(createEvent(PhoneRemoved, { userId: 's1', phone: PHONE }));
        await emitter.erase({ ...customer('42'), includeCaused: true });
      },
    );
    try {
      await outbox.transaction(() => outbox.emit(changed('42', { note: PHONE })));
      await eventually(async () => expect(await columnsWith(database, PHONE)).toEqual([]));
      expect(calls).toEqual([PHONE]);
    } finally {
      await app.close();
    }
  });

  it('keeps a caused event, which includeCaused finds by its origin and causedLeft does not count', async () => {
    const { app, outbox, remove } = await start(retention, async ({ phone }, emitter) => {
      await emitter.emit(step(phone, 1));
    });
    try {
      await remove();
      await eventually(async () => expect(await types()).toEqual(['order.step']));
      const request = { aggregateType: 'phone-subscription', aggregateId: 's1' };
      expect(await outbox.erase({ ...request, dryRun: true })).not.toHaveProperty('causedLeft');
      expect(await outbox.erase({ ...request, includeCaused: true })).toMatchObject({ events: 1, caused: 1 });
    } finally {
      await app.close();
    }
  });

  it('keeps the request that a background route has stored for such an aggregate', async () => {
    const received: string[] = [];
    @Controller()
    class Hooks {
      @Post('phones')
      @Inbox('phones', { events: [PhoneRemoved], background: true })
      receive() {
        received.push('request');
      }
    }
    const module = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
        OutboxModule.forRoot({ listeners: true, migrate: 'auto' }),
        InboxModule.forRoot({ migrate: 'auto', allowUnsigned: true }),
      ],
      controllers: [Hooks],
    }).compile();
    const app = module.createNestApplication({ logger: false });
    enableInboxRoutes(app);
    await app.listen(0, '127.0.0.1');
    try {
      const attributes = { specversion: '1.0', id: '1', source: '/shop', type: 'phone.removed', subject: 's1' };
      const data = { userId: 's1', phone: PHONE };
      await fetch(`${await app.getUrl()}/phones`, {
        method: 'POST',
        headers: { 'content-type': 'application/cloudevents+json' },
        body: JSON.stringify({ ...attributes, aggregatetype: 'phone-subscription', data }),
      });
      await eventually(async () => expect(await database.query('select from outbox_delivery')).toEqual([]));
      expect(received).toEqual(['request']);
      expect(await app.get(RetentionService).enforce(retention)).toMatchObject({ events: 0 });
      expect(await columnsWith(database, PHONE)).toEqual(['outbox_event.payload']);
    } finally {
      await app.close();
    }
  });

  it.each([
    ['Infinity', Infinity, 1],
    ['30 days', 30 * DAY_MS, 0],
  ])('prunes old events and inbox records only with a general period: %s', async (_, deliveredForMs, kept) => {
    const { app, remove, twoMoreRuns } = await start({ deliveredForMs, aggregateTypes });
    try {
      await logEvents({ database } as never, { daysAgo: 400, delivered: 1 });
      await database.query(`insert into processed_events (consumer_name, event_id, event_type, content_digest, processed_at)
        values ('audit', 'old', 't', '', now() - interval '400 days')`);
      await remove();
      await eventually(async () => expect(await types()).not.toContain('phone.removed'));
      await twoMoreRuns();
      await eventually(async () => {
        expect(await types()).toHaveLength(kept);
        expect(await database.query("select from processed_events where event_id = 'old'")).toHaveLength(kept);
      });
    } finally {
      await app.close();
    }
  });

  it('warns at startup about an aggregate type that no event class has', async () => {
    const { app } = await start({ ...retention, aggregateTypes: { 'phone.removed': { deliveredForMs: 0 } } });
    await app.close();
    expect(warnings.filter((line) => line.includes('retention'))).toEqual([
      expect.stringMatching(/names "phone.removed", but no event class .* Known: .*"phone-subscription"/),
    ]);
  });

  it('is applied by the command with --config, and named by doctor', async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'outbox-retention-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const periods = { ...aggregateTypes, order: { deliveredForMs: 30 * DAY_MS } };
    writeFileSync(
      join(cwd, 'outbox.config.cjs'),
      `module.exports = {
        dataSource: { type: 'postgres', url: '${database.url}' },
        outbox: { listeners: true, retention: { deliveredForMs: Infinity, aggregateTypes: ${JSON.stringify(periods)} } },
      }`,
    );
    const run = (...args: string[]) => outboxHere([...args, '--config', 'outbox.config.cjs'], { cwd });
    await logEvents({ database } as never, { daysAgo: 3, delivered: 3 });
    await database.query("update outbox_event set aggregatetype = 'phone-subscription' where aggregateid = 'o1'");

    expect((await run('retention', 'run', '--dry-run')).out).toContain(
      'events of the aggregate type phone-subscription',
    );
    expect(await run('retention', 'run', '--yes')).toMatchObject({
      out: expect.stringContaining('1 event and'),
      err: '',
    });
    expect((await run('doctor')).out).toMatch(/ok .*kept forever, except those of "retention.aggregateTypes"/);
    expect((await run('retention', 'run', '--older-than', '1d', '--yes')).out).toContain('2 events and');

    const config = join(cwd, 'outbox.config.cjs');
    writeFileSync(
      join(cwd, 'routed.cjs'),
      readFileSync(config, 'utf8').replace('listeners: true', 'destinations: {}, routes: []'),
    );
    expect((await outboxHere(['retention', 'run', '--yes', '--config', 'routed.cjs'], { cwd })).err).toContain(
      'names "phone-subscription", but no event class',
    );
  });
});

describe('a message to a customer', () => {
  const endpointResponding = useEndpoint();

  it('stays in its log when the event that it reports is deleted', async () => {
    const { app, pay, query, states } = await endpointResponding(204);
    await pay();
    const policy = { deliveredForMs: Infinity, aggregateTypes: { invoice: { deliveredForMs: 0 } } };
    expect(await app.get(RetentionService).enforce(policy)).toMatchObject({ events: 1 });
    expect(await query('select type from outbox_event')).toEqual([{ type: 'webhook:invoice.paid' }]);
    expect(await states()).toEqual(['delivered']);
  });
});

it.each([
  [
    { phone: { deliveredForMs: DAY_MS + 1 } },
    /\(86400001\) is more than the general retention period \(86400000\).*because/,
  ],
  [{ phone: { deliveredForMs: Infinity } }, /Raise the general period/],
  [{ phone: { deliveredForMs: -1 } }, /retention\.aggregateTypes\.phone\.deliveredForMs is -1/],
  [{ phone: { deliveredForMs: '0' } }, /is the string "0"/],
  [{ phone: { deliveredForMs: Number.NaN } }, /is NaN/],
  [{ phone: { deliveredForMs: null } }, /"retention.aggregateTypes.phone" has no "deliveredForMs"/],
  [{ phone: {} }, /has no "deliveredForMs"/],
  [{ phone: 0 }, /has no "deliveredForMs"/],
  [['phone'], /must be an object/],
  [new Map([['phone', { deliveredForMs: 0 }]]), /must be an object/],
  ['phone', /must be an object/],
])('refuses the aggregateTypes %j', (given, message) => {
  const options = { destinations: {}, routes: [], retention: { deliveredForMs: DAY_MS, aggregateTypes: given } };
  expect(() => resolveOptions(options as never)).toThrow(message);
});
