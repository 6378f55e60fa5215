import { randomUUID } from 'node:crypto';
import { Controller, Injectable, Post } from '@nestjs/common';
import {
  Inbox,
  InboxEvent,
  InboxHealthService,
  InboxModule,
  InboxService,
  OnOutboxEvent,
  OutboxHealthService,
  outboxSchemaSql,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { resolveSchema, resolveTables } from '../../../libs/outbox/src/core/config/resolve-tables.js';
import { MaintenanceLock } from '../../../libs/outbox/src/core/database/maintenance-lock.js';
import { outboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { stepUp, versionIn } from '../../../libs/outbox/src/core/schema/component.js';
import { inboxComponent, resolveInboxNames } from '../../../libs/outbox/src/core/schema/inbox-schema.js';
import { outboxComponent } from '../../../libs/outbox/src/core/schema/outbox-schema.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { OrderPlaced, orderPlaced, startInboxApp } from '../../core/inbox/inbox-app.js';
import { captureLog } from '../../support/capture-log.js';
import {
  connectTestDatabase,
  createMigratedDatabase,
  createTestDatabase,
  type TestDatabase,
} from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import {
  emitSteps,
  noted,
  OrderNoted,
  type OutboxApp,
  type OutboxAppOptions,
  startOutboxApp,
  step,
} from '../../support/outbox-app.js';
import { PATIENT, stepsOf, tablesOf, untilDelivered } from './tools.js';

/** Only a wake-up can start a claim. */
const NEVER_POLLS = { schedule: 'loop', pollIntervalMs: 3_600_000 } as const;

/** What `startUpChecks: 'refuse'` turns into an error. The test server may have other problems. */
const REFUSED = /found a problem.*table state/;

let database: TestDatabase;
const closing: (() => Promise<unknown>)[] = [];
beforeEach(async () => {
  database = await createMigratedDatabase();
  closing.push(database.drop);
});
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

async function start(options: OutboxAppOptions = {}): Promise<OutboxApp> {
  const app = await startOutboxApp({ database, ...options });
  closing.push(() => app.close());
  return app;
}

const healthOf = (app: OutboxApp) => app.module.get(OutboxHealthService).check();
const isEmptied = () => eventually(async () => expect(await database.query('select from outbox_delivery')).toEqual([]));

describe('tables that a test tool resets', () => {
  const truncateAll = async () =>
    eventually(async () => database.query(`truncate ${(await tablesOf(database)).join(', ')} restart identity`));

  it('a running dispatcher delivers the next event at once after all tables were truncated', async () => {
    const app = await start({ outbox: { dispatcher: NEVER_POLLS } });
    await emitSteps(app, 'a', 1);
    await isEmptied();
    await truncateAll();
    await emitSteps(app, 'a', 2, 3);
    await eventually(() => expect(stepsOf(app)).toEqual([1, 2, 3]), PATIENT);
    expect((await outboxHere(['status', '--url', database.url])).code).toBe(0);
  });

  it.each(['verify', 'auto'] as const)(
    'an application starts on truncated tables with migrate: %s',
    async (migrate) => {
      await truncateAll();
      const app = await start({ outbox: { migrate } });
      await emitSteps(app, 'a', 1);
      await untilDelivered(app, 1);
      expect(await healthOf(app)).toMatchObject({ status: 'up' });
    },
  );

  it('every schema version is recognized without its row in the version table', async () => {
    const empty = await createTestDatabase();
    onTestFinished(empty.drop);
    const outbox = outboxComponent(outboxNames(resolveSchema(undefined), resolveTables()));
    for (const component of [outbox, inboxComponent(resolveInboxNames({}))]) {
      expect(await versionIn(empty, component)).toMatchObject({ version: 0 });
      for (const step of component.steps) {
        for (const statement of stepUp(component, step)) await empty.query(statement);
        await empty.query('truncate outbox_schema_version');
        expect(await versionIn(empty, component)).toMatchObject({ version: step.version });
      }
    }
  });

  it('a running dispatcher continues when the tables were dropped and created again', async () => {
    const app = await start();
    await emitSteps(app, 'a', 1);
    await app.dispatcher.drain();
    await database.query('drop schema public cascade');
    await expect(healthOf(app)).rejects.toThrow(/does not exist/);
    await database.query(outboxSchemaSql());
    await emitSteps(app, 'a', 2);
    await app.dispatcher.drain();
    expect(stepsOf(app)).toEqual([1, 2]);
  });

  it('`outbox repair` unblocks deliveries whose ids are already in the archive', async () => {
    const app = await start({ outbox: { completion: 'archive' } });
    await emitSteps(app, 'a', 1, 2);
    await untilDelivered(app, 2);
    await database.query('truncate outbox_delivery restart identity');
    await app.dataSource.transaction((manager) => app.outbox.emit(manager, noted(randomUUID())));
    await emitSteps(app, 'a', 3, 4);
    expect(await outboxHere(['doctor', '--url', database.url])).toMatchObject({
      code: 1,
      out: expect.stringContaining('outbox repair'),
    });

    const { out } = await outboxHere(['repair', '--yes', '--json', '--url', database.url]);
    expect(JSON.parse(out)).toMatchObject({ reordered: 3 });
    await untilDelivered(app, 5);
    await isEmptied();
    expect(stepsOf(app).filter(Boolean)).toEqual([1, 2, 3, 4]);
  });

  it('startup advances the PostgreSQL sequence of outbox_event_scheduled, even if no other sequence is behind', async () => {
    const schedule = (app: OutboxApp, ...numbers: number[]) => {
      const events = numbers.map((number) => step('a', number));
      return app.dataSource.transaction((manager) => app.outbox.emit(manager, events, { deliverAt }));
    };
    const deliverAt = new Date(Date.now() + 3_600_000);
    await schedule(await start(), 1, 2, 3);
    await database.query('alter table outbox_event_scheduled alter place restart');
    const app = await start();
    await schedule(app, 4);
    await database.query('update outbox_event_scheduled set due_at = now()');
    await untilDelivered(app, 4);
    expect(stepsOf(app)).toEqual([1, 2, 3, 4]);
  });

  it('startup waits for the repair of another process', async () => {
    const other = await start();
    await emitSteps(other, 'a', 1, 2);
    await database.query('alter table outbox_delivery alter id restart');
    const log = captureLog('warn', 'error');
    const take = vi.spyOn(MaintenanceLock.prototype, 'take');
    onTestFinished(() => take.mockRestore());
    let starting: Promise<OutboxApp> | undefined;
    await new MaintenanceLock(other.dataSource, 'repair of "public"."outbox_delivery"').take(1000, async (client) => {
      starting = start({ outbox: { migrate: 'verify' } });
      await eventually(async () => {
        await client.query('select', []); // An idle holder loses the lock.
        expect(take).toHaveResolvedWith({ isOurs: false });
      }, PATIENT);
    });
    await starting;
    expect(log).not.toContainEqual(expect.stringContaining('could not be advanced'));
    expect(await healthOf(other)).toMatchObject({ status: 'up' });
  });

  it('health is down while the event log is missing', async () => {
    const app = await start();
    await database.query('drop table outbox_event cascade');
    expect(await healthOf(app)).toMatchObject({
      status: 'down',
      database: expect.stringMatching(/^tables are missing: "public"."outbox_event". Run the migrations/),
    });
  });
});

describe('row-level security on all tables', () => {
  let role: string;
  let asRole: TestDatabase;
  beforeEach(async () => {
    role = `app_${randomUUID().replaceAll('-', '')}`;
    await database.query(`create role ${role} login password 'secret';
      grant select, insert, update, delete on all tables in schema public to ${role};
      grant usage on all sequences in schema public to ${role}`);
    closing.push(() => database.query(`drop owned by ${role}; drop role ${role}`));
    const url = Object.assign(new URL(database.url), { username: role, password: 'secret' });
    asRole = connectTestDatabase(url.href, url.pathname.slice(1));
  });
  const onEveryTable = async (statement: (table: string) => string) =>
    database.query((await tablesOf(database)).map(statement).join(';'));
  const enable = () => onEveryTable((table) => `alter table ${table} enable row level security`);

  it('is reported by health, startup, status and doctor, and the suggested CREATE POLICY restores delivery', async () => {
    const running = await start({ database: asRole });
    await emitSteps(running, 'a', 1, 2);
    await enable();

    const found = `row-level security hides every row from role ${role}`;
    const health = await healthOf(running);
    expect(health).toMatchObject({
      status: 'down',
      database: expect.stringContaining(found),
      destinations: [{ status: 'down', conditions: ['database'] }],
    });
    const log = captureLog('warn', 'error');
    await start({ database: asRole, outbox: { migrate: 'verify' } });
    expect(log).toContainEqual(expect.stringContaining(found));
    expect(log).toContainEqual(expect.stringMatching(REFUSED));
    for (const command of ['status', 'doctor']) {
      const result = await outboxHere([command, '--url', asRole.url]);
      expect(result).toMatchObject({ code: 1, out: expect.stringContaining(found) });
    }

    const advice = /run: (create policy .*?\(true\))/.exec(health.database ?? '')?.[1] ?? 'no advice';
    await onEveryTable((table) => advice.replace('<table>', table));
    await running.dispatcher.drain();
    expect(stepsOf(running)).toEqual([1, 2]);
    expect(await healthOf(running)).toMatchObject({ status: 'up' });
  });

  it('a conditional policy makes health degraded for a restricted role, but not for the table owner', async () => {
    const [app, owner] = [await start({ database: asRole }), await start()];
    await database.query(`alter table outbox_delivery enable row level security;
      create policy tenant on outbox_delivery using (destination = current_setting('app.tenant', true))`);
    expect(await healthOf(app)).toMatchObject({
      status: 'degraded',
      database: expect.stringContaining('may hide rows'),
    });
    expect(await healthOf(owner)).toMatchObject({ status: 'up' });
  });

  it('an append-only policy on the event log neither prevents the start nor makes health down', async () => {
    await database.query(`alter table outbox_event enable row level security;
      create policy reads on outbox_event for select using (true);
      create policy appends on outbox_event for insert with check (true)`);
    const log = captureLog('warn', 'error');
    const app = await start({ database: asRole, outbox: { migrate: 'verify' } });
    expect(log).not.toContainEqual(expect.stringMatching(REFUSED));
    await emitSteps(app, 'a', 1);
    await untilDelivered(app, 1);
    expect(await healthOf(app)).toMatchObject({ status: 'degraded' });
  });

  it('a process that only emits starts although the tables of the dispatcher are hidden from it', async () => {
    await database.query('alter table outbox_destination enable row level security');
    const log = captureLog('warn', 'error');
    const emitter = await start({ database: asRole, outbox: { migrate: 'verify', dispatcher: { enabled: false } } });
    expect(log).not.toContainEqual(expect.stringMatching(REFUSED));
    expect(await healthOf(emitter)).toMatchObject({ status: 'degraded' });
    await emitSteps(emitter, 'a', 1);
    const dispatching = await start();
    await untilDelivered(dispatching, 1);
    expect(stepsOf(dispatching)).toEqual([1]);
  });

  it('health needs no privilege on the table of the WAL relay in poll mode', async () => {
    await database.query(`revoke all on outbox_delivery_relay from ${role}`);
    expect(await healthOf(await start({ database: asRole, outbox: { migrate: 'verify' } }))).toMatchObject({
      status: 'up',
    });
  });

  it.each(['update on outbox_delivery', 'select on outbox_event'])(
    'health of a dispatching process is down without %s',
    async (privilege) => {
      const app = await start({ database: asRole, outbox: { migrate: 'verify' } });
      await emitSteps(app, 'a', 1);
      await database.query(`revoke ${privilege} from ${role}`);
      expect(await healthOf(app)).toMatchObject({ status: 'down', database: expect.stringContaining('privileges') });
    },
  );

  it('if the role cannot advance an outdated sequence, the application starts, is down and suggests `outbox repair`', async () => {
    await emitSteps(await start(), 'a', 1, 2);
    await database.query('alter table outbox_delivery alter id restart');
    const log = captureLog('warn', 'error');
    const app = await start({ database: asRole });
    expect(log).toContainEqual(expect.stringMatching(/could not be advanced.*permission denied.*outbox repair/));
    expect(await healthOf(app)).toMatchObject({ status: 'down' });

    expect(await outboxHere(['repair', '--yes', '--url', database.url])).toMatchObject({ code: 0 });
    await emitSteps(app, 'a', 3);
    await untilDelivered(app, 3);
    expect(stepsOf(app)).toEqual([1, 2, 3]);
    expect(await healthOf(app)).toMatchObject({ status: 'up' });
  });

  it.each([
    ['rows', () => enable()],
    ['sequences', () => database.query(`revoke usage on all sequences in schema public from ${role}`)],
  ])('`outbox repair` refuses a role that cannot see the %s', async (_, hide) => {
    await emitSteps(await start(), 'a', 1, 2);
    await database.query('alter table outbox_delivery alter id restart');
    await hide();
    expect(await outboxHere(['repair', '--yes', '--url', asRole.url])).toMatchObject({
      code: 1,
      err: expect.stringMatching(/cannot examine .*"outbox_delivery".*as the owner/),
    });
  });

  it('an erasure is refused while rows may be hidden from it', async () => {
    const app = await start({ database: asRole, imports: [InboxModule.forRoot({})] });
    await emitSteps(app, 'a', 1);
    const request = { aggregateType: 'order', aggregateId: 'a' };
    await database.query(`alter table outbox_event enable row level security;
      alter table processed_events_failed enable row level security`);
    await expect(app.outbox.erase(request)).rejects.toThrow(/row-level security.*"outbox_event"/);

    await database.query(`create policy outbox on outbox_event to ${role} using (true)`);
    expect(await app.outbox.erase(request)).toMatchObject({ events: 1 });
    await expect(app.module.get(InboxService).erase(request)).rejects.toThrow(/"processed_events_failed"/);
  });

  describe('a policy without USING', () => {
    const request = { aggregateType: 'order', aggregateId: 'a' };
    async function startWithPolicies(table: string, otherRules: string[]) {
      const app = await start({ database: asRole, imports: [InboxModule.forRoot({})] });
      await emitSteps(app, 'a', 1);
      await untilDelivered(app, 1);
      await database.query(`alter table ${table} enable row level security`);
      for (const [index, rule] of ['with check (true)', ...otherRules].entries()) {
        await database.query(`create policy rule_${index} on ${table} ${rule}`);
      }
      return app;
    }

    it.each([
      ['read', ['for delete using (true)']],
      ['delete', ['for select using (true)']],
      ['read or delete', ['to current_user using (true)']],
    ])('refuses an erasure that could not %s any event', async (_, rules) => {
      const app = await startWithPolicies('outbox_event', rules);
      await expect(app.outbox.erase(request)).rejects.toThrow(/row-level security.*"outbox_event"/);
    });

    it.each(['outbox_delivery', 'outbox_event', 'outbox_destination'])(
      'on %s makes health of a dispatching process down',
      async (table) => {
        const app = await startWithPolicies(table, []);
        expect(await healthOf(app)).toMatchObject({ status: 'down', database: expect.stringContaining(`"${table}"`) });
      },
    );

    it.each([
      ['outbox_delivery', ['for select using (true)']],
      ['outbox_event_scheduled', []],
    ])('on %s, beside %j, makes health of a dispatching process degraded', async (table, rules) => {
      expect(await healthOf(await startWithPolicies(table, rules))).toMatchObject({ status: 'degraded' });
    });

    it('on every table is reported by status, doctor and repair, but not by a process that only emits', async () => {
      await enable();
      await onEveryTable((table) => `create policy appends on ${table} with check (true)`);
      const emitter = await start({ database: asRole, outbox: { migrate: 'verify', dispatcher: { enabled: false } } });
      expect(await healthOf(emitter)).toMatchObject({ status: 'up' });
      const out = expect.stringContaining('hides every row');
      expect(await outboxHere(['status', '--url', asRole.url])).toMatchObject({ code: 1, out });
      expect(await outboxHere(['doctor', '--url', asRole.url])).toMatchObject({ out });
      expect(await outboxHere(['repair', '--yes', '--url', asRole.url])).toMatchObject({ code: 1 });
      const log = captureLog('warn', 'error');
      await start({ database: asRole, outbox: { migrate: 'verify' } });
      expect(log).not.toContainEqual(expect.stringMatching(REFUSED));
    });

    it.each(['outbox_event', 'outbox_event_scheduled', 'outbox_delivery'])(
      'on %s refuses an erasure and its dry run, which would miss rows',
      async (table) => {
        const app = await startWithPolicies(table, []);
        for (const dryRun of [true, false])
          await expect(app.outbox.erase({ ...request, dryRun })).rejects.toThrow(`"${table}"`);
      },
    );

    it.each([
      ['processed_events', []],
      ['processed_events_failed', []],
      ['processed_events_failed', ['for select using (true)']],
    ])('on %s, beside %j, refuses an erasure in the inbox', async (table, rules) => {
      const app = await startWithPolicies(table, rules);
      await expect(app.module.get(InboxService).erase(request)).rejects.toThrow(`"${table}"`);
    });

    it('on the event log refuses an erasure in the inbox only if a background route stores events there', async () => {
      const app = await startWithPolicies('outbox_event', []);
      expect(await app.module.get(InboxService).erase(request)).toMatchObject({ stored: 0 });

      @Controller()
      class Imports {
        @Post()
        @Inbox('imports', { background: true })
        async receive(@InboxEvent(OrderNoted) { orderId }: OrderNoted): Promise<string> {
          return orderId;
        }
      }
      const withRoute = await start({
        database: asRole,
        imports: [InboxModule.forRoot({ allowUnsigned: true }), { module: class Routes {}, controllers: [Imports] }],
        outbox: { listeners: { transport: new InProcessTransport() } },
      });
      await expect(withRoute.module.get(InboxService).erase(request)).rejects.toThrow('"outbox_event"');
    });

    it('on an append-only event log leaves health, a dry run and an erasure in the inbox working', async () => {
      const app = await startWithPolicies('outbox_event', ['for select using (true)']);
      expect(await healthOf(app)).toMatchObject({ status: 'up' });
      expect(await app.outbox.erase({ ...request, dryRun: true })).toMatchObject({ events: 1 });
      expect(await app.module.get(InboxService).erase(request)).toMatchObject({ parked: 0 });
    });

    it.each([
      ['outbox_delivery_operation', []],
      ['outbox_delivery_operation', ['for select using (true)']],
      ['outbox_event', ['using (true) with check (false)']],
      ['outbox_event', ['for select using (true)', 'for delete using (true)']],
    ])('on %s, beside %j, leaves health and erasure working', async (table, rules) => {
      const app = await startWithPolicies(table, rules);
      expect(await healthOf(app)).toMatchObject({ status: 'up' });
      expect(await app.outbox.erase(request)).toMatchObject({ events: 1 });
    });
  });

  it('is reported by health and doctor if it hides processed_events from a listener', async () => {
    @Injectable()
    class Listener {
      @OnOutboxEvent('local', OrderNoted)
      async apply(event: OrderNoted) {
        return event.orderId;
      }
    }
    const app = await start({
      database: asRole,
      imports: [InboxModule.forRoot({})],
      providers: [Listener],
      outbox: {
        destinations: { local: { transport: new InProcessTransport() } },
        routes: [{ events: [OrderNoted], to: ['local'] }],
      },
    });
    await database.query('alter table processed_events enable row level security');
    await app.outbox.transaction((manager) => app.outbox.emit(manager, noted(randomUUID())));
    await app.dispatcher.drain();
    expect(await healthOf(app)).toMatchObject({
      status: 'degraded',
      destinations: [{ conditions: ['unreachable'], lastError: expect.stringContaining('row-level security') }],
    });
    expect(await outboxHere(['doctor', '--url', asRole.url])).toMatchObject({
      code: 1,
      out: expect.stringMatching(/hides every row.*"processed_events"/),
    });
  });

  it('is reported by the inbox at startup and in its health, and requests get 503', async () => {
    @Controller()
    class Events {
      @Post('events')
      @Inbox('shipping')
      receive(@InboxEvent(OrderPlaced) event: OrderPlaced) {
        return event.orderId;
      }
    }
    await enable();
    const log = captureLog('warn', 'error');
    const inbox = await startInboxApp({ database: asRole, controllers: [Events] });
    closing.push(() => inbox.close());
    expect(log).toContainEqual(expect.stringContaining('row-level security hides every row'));
    expect(await inbox.deliver(orderPlaced())).toMatchObject({ status: 503 });
    expect(inbox.app.get(InboxHealthService).check()).toMatchObject({
      status: 'degraded',
      reasons: [expect.stringContaining('row-level security')],
    });
  });
});
