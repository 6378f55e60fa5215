import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  type AroundHandler,
  createEvent,
  OutboxDispatcher,
  OutboxHealthService,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule, webhookSchemaSql } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { EndpointStore } from '../../libs/outbox/src/webhooks/endpoint-store.js';
import { outboxHere } from '../cli/outbox-cli.js';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { createMigratedDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { events, InvoicePaid, KEY } from './webhook-app.js';

const TABLE = 'outbox_webhook_endpoint';
const SETTING = "current_setting('app.tenant', true)";
const OF_TENANT = `tenant = ${SETTING}`;
const UNSET_OR_OF_TENANT = `coalesce(${SETTING}, '') = '' or ${OF_TENANT}`;

interface Setup {
  readonly policy: string;
  readonly batch?: boolean;
  /** Whether an `aroundHandler` sets the tenant of the event's header. */
  readonly setsTenant?: boolean;
  readonly poolSize?: number;
  readonly dispatches?: boolean;
}

async function startApp(url: string, { batch, setsTenant, poolSize, dispatches = true }: Setup) {
  const setTenant = (tenant?: string): Promise<unknown> =>
    app.get(DataSource).query("select set_config('app.tenant', $1, true)", [tenant]);
  const inListener = vi.fn();
  const aroundHandler: AroundHandler = async ({ headers }, next) => {
    await inListener();
    return setsTenant ? setTenant(headers.tenant).then(next) : next();
  };
  const app = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url, poolSize }),
      OutboxModule.forRoot({
        listeners: { classes: 'provided' },
        startUpChecks: 'refuse',
        dispatcher: { schedule: false, enabled: dispatches },
        aroundHandler,
      }),
      WebhooksModule.forRoot({
        keys: [KEY],
        events,
        batch,
        allowHttp: true,
        http: { ssrfGuard: { allow: ['127.0.0.1'] } },
      }),
    ],
  }).compile();
  await app.init();
  const [outbox, acme] = [app.get(OutboxService), app.get(WebhookEndpoints).of('acme')];
  const receiver = await startReceiver(() => ({ status: 204 }));
  const { id } = await outbox.transaction(() => setTenant('acme').then(() => acme.create({ url: receiver.url })));
  const dispatch = async (): Promise<void> => {
    if ((await app.get(OutboxDispatcher).drain()).delivered > 0) await dispatch();
  };
  return {
    app,
    dispatch,
    inListener,
    sendTest: () => acme.sendTest(id),
    requests: receiver.requests,
    deleteEndpoint: () => outbox.transaction(() => setTenant('acme').then(() => acme.delete(id))),
    health: () => app.get(OutboxHealthService).check(),
    doctor: () => outboxHere(['doctor', '--url', url]),
    pay: (customerId: string, tenant = customerId) =>
      outbox.transaction(() =>
        outbox.emit(createEvent(InvoicePaid, { invoiceId: '1', customerId, email: '' }), { headers: { tenant } }),
      ),
    waiting: () => app.get(DataSource).query('select attempts, last_error from outbox_delivery'),
    async expectRequests(count: number) {
      await eventually(async () => {
        await makeRetriesDue(app).then(dispatch);
        expect(receiver.requests).toHaveLength(count);
        expect(await this.waiting()).toEqual([]);
      });
      expect(await this.health()).toMatchObject({ status: 'up' });
    },
  };
}

type Scene = Awaited<ReturnType<typeof startApp>> & { role: string; asOwner(sql: string): Promise<unknown> };

/** Runs an application whose role is subject to the policy. The tenant `acme` has one endpoint. */
async function withPolicy(setup: Setup, use: (scene: Scene) => Promise<void>) {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query(webhookSchemaSql());
  const secure = () =>
    `alter table ${TABLE} enable row level security; create policy tenants on ${TABLE} using (${setup.policy})`;
  await withRestrictedRole(database, secure, async (url) => {
    const scene = await startApp(url, setup);
    const asOwner = (sql: string) => database.query(sql);
    await use({ ...scene, role: new URL(url).username, asOwner }).finally(() => scene.app.close());
  });
}

function followAdvice({ role, asOwner }: Scene, message: string) {
  const statement = String(/create policy .*?\(true\)/.exec(message));
  return asOwner(statement.replaceAll('<role>', role).replace('<table>', TABLE));
}

describe('a policy that hides the endpoints', () => {
  it.each<[string, Setup]>([
    ['default settings', { policy: OF_TENANT }],
    ['batches', { policy: OF_TENANT, batch: true }],
    ['a full pool', { policy: OF_TENANT, poolSize: 1 }],
    ['a tenant that only the listener has', { policy: OF_TENANT, setsTenant: true }],
    ['a condition that ignores the row', { policy: `${SETTING} <> ''` }],
  ])('is reported, and every webhook arrives after the repair: %s', (_, setup) =>
    withPolicy(setup, async (scene) => {
      for (let count = 0; count < 3; count += 1) await scene.pay('acme');
      await scene.dispatch();
      expect(await scene.waiting()).toMatchObject(Array(3).fill({ attempts: 0 }));
      const { status, destinations } = await scene.health();
      const reasons = destinations.flatMap((one) => one.reasons).join();
      expect([status, reasons]).toEqual(['degraded', expect.stringContaining(`every row of "public".${TABLE}`)]);
      expect((await scene.doctor()).out).toContain(TABLE);

      await followAdvice(scene, reasons);
      await scene.expectRequests(3);
      expect((await scene.doctor()).out).not.toContain(TABLE);
    }),
  );

  it.each([
    ['enabled', `alter table ${TABLE} enable row level security`],
    ['forced', `alter table ${TABLE} force row level security`],
    ['changed', `alter policy tenants on ${TABLE} using (${OF_TENANT})`],
  ])('holds an event that is in its listener while the policy is %s', (change, statement) =>
    withPolicy({ policy: change === 'changed' ? 'true' : OF_TENANT }, async (scene) => {
      if (change === 'enabled') await scene.asOwner(`alter table ${TABLE} disable row level security`);
      if (change === 'forced') await scene.asOwner(`alter table ${TABLE} owner to ${scene.role}`);
      scene.inListener.mockImplementationOnce(() => scene.asOwner(statement));
      await scene.pay('acme').then(scene.dispatch);
      await makeRetriesDue(scene.app).then(scene.dispatch);
      const waiting = await scene.waiting();
      expect(waiting).toMatchObject([{ attempts: 0, last_error: expect.stringContaining('hides every row') }]);
      await followAdvice(scene, waiting[0].last_error);
      await scene.expectRequests(1);
    }),
  );

  it('holds the messages that were created before', () =>
    withPolicy({ policy: 'true' }, async (scene) => {
      await scene.sendTest();
      await scene.asOwner(`alter policy tenants on ${TABLE} using (${OF_TENANT})`).then(scene.dispatch);
      const health = await scene.health();
      expect(health.status).toBe('degraded');
      await followAdvice(scene, JSON.stringify(health));
      await scene.expectRequests(1);
    }));

  it('holds events if it fails without a tenant', () =>
    withPolicy({ policy: OF_TENANT }, async (scene) => {
      await scene.asOwner(
        `alter policy tenants on ${TABLE} using (tenant = current_setting('app.tenant')::uuid::text)`,
      );
      await scene.pay('acme').then(scene.dispatch);
      expect(await scene.waiting()).toMatchObject([{ attempts: 0 }]);
      const { out } = await scene.doctor();
      expect(out).toContain(`${TABLE} cannot be read`);
      await followAdvice(scene, out);
      await scene.expectRequests(1);
    }));

  it('only gets a warning from the doctor if it shows other endpoints, because that can be intended', () =>
    withPolicy({ policy: "tenant <> 'suspended'" }, async (scene) => {
      await scene.asOwner(`insert into ${TABLE} (id, tenant, url, secrets) values (gen_random_uuid(), 'suspended', '', '[]');
        update ${TABLE} set url = url where tenant = 'acme'`); // The scan then finds the hidden row first.
      for (const tenant of ['suspended', 'acme']) await scene.pay(tenant);
      await scene.expectRequests(1);
      expect(await scene.doctor()).toMatchObject({ code: 0, out: expect.stringContaining('hides some rows') });
    }));

  it('leaves a process healthy that only manages endpoints', () =>
    withPolicy({ policy: OF_TENANT, dispatches: false }, async (scene) => {
      expect(await scene.health()).toMatchObject({ status: 'up' });
      expect(await scene.doctor()).toMatchObject({ code: 0 });
    }));
});

describe('a policy that shows the endpoints to the sender', () => {
  it.each<[string, Setup]>([
    ['every row', { policy: 'true' }],
    ['no tenant', { policy: UNSET_OR_OF_TENANT, batch: true }],
    ["the listener's tenant", { policy: UNSET_OR_OF_TENANT, setsTenant: true }],
    ['a full pool', { policy: UNSET_OR_OF_TENANT, setsTenant: true, poolSize: 1 }],
  ])('holds no event, even after the last endpoint is deleted: %s', (_, setup) =>
    withPolicy(setup, async (scene) => {
      for (const tenant of ['without endpoint', 'acme']) await scene.pay(tenant);
      await scene.dispatch();
      expect([scene.requests.length, await scene.waiting()]).toEqual([1, []]);
      await scene.deleteEndpoint();
      await scene.pay('acme').then(scene.dispatch);
      expect(await scene.waiting()).toEqual([]);
      expect(await scene.health()).toMatchObject({ status: 'up' });
      expect((await scene.doctor()).out).not.toContain(TABLE);
    }),
  );

  it('defers events instead of filling the pool while an earlier check waits for a lock', () =>
    withPolicy({ policy: 'true' }, async (scene) => {
      const migration = scene.app.get(DataSource).createQueryRunner();
      await migration.startTransaction();
      await migration.query(`lock ${TABLE}`);
      const abandoned = scene.app.get(EndpointStore).visibility.check();
      await expect
        .poll(() => scene.asOwner(`select from pg_locks where not granted and relation = '${TABLE}'::regclass`))
        .toHaveLength(1);
      const now = performance.now.bind(performance);
      const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 6000);
      onTestFinished(() => clock.mockRestore());

      await scene.pay('acme').then(scene.dispatch);
      expect(await scene.waiting()).toEqual([{ attempts: 0, last_error: expect.stringContaining('is locked') }]);
      await migration.commitTransaction().then(() => migration.release());
      await abandoned;
      await scene.expectRequests(1);
    }));

  it('fails an attempt if the table is missing, instead of deferring the event every second', () =>
    withPolicy({ policy: 'true' }, async (scene) => {
      await scene.asOwner(`alter table ${TABLE} rename to moved`);
      await scene.pay('acme').then(scene.dispatch);
      expect(await scene.waiting()).toEqual([{ attempts: 1, last_error: expect.stringContaining('does not exist') }]);
      await scene.asOwner(`alter table moved rename to ${TABLE}`);
      await scene.expectRequests(1);
    }));

  it('lets a deferred event pass after a harmless change', () =>
    withPolicy({ policy: 'true' }, async (scene) => {
      scene.inListener.mockImplementationOnce(() => scene.asOwner(`create policy other on ${TABLE} using (true)`));
      await scene.pay('without endpoint');
      await scene.expectRequests(0);
      expect(scene.inListener).toHaveBeenCalledTimes(2);
    }));

  it('holds no event if only the listener has a role to which it applies', () =>
    withPolicy({ policy: OF_TENANT, setsTenant: true }, async (scene) => {
      await scene.asOwner(`alter role ${scene.role} bypassrls; grant pg_read_all_data to ${scene.role}`);
      scene.inListener.mockImplementation(() => scene.app.get(DataSource).query('set local role pg_read_all_data'));
      await scene.pay('without endpoint').then(scene.dispatch);
      expect(await scene.waiting()).toEqual([]);
    }));

  it('holds no event if the application prepares the connections of a full pool', () =>
    withPolicy({ policy: `${SETTING} in ('*', tenant)`, setsTenant: true, poolSize: 1 }, async (scene) => {
      const { driver } = scene.app.get(DataSource);
      const obtain = driver.obtainMasterConnection.bind(driver);
      driver.obtainMasterConnection = async () => {
        const obtained = await obtain();
        await obtained[0].query("select set_config('app.tenant', $1, false)", ['*']);
        return obtained;
      };
      await scene.pay('without endpoint').then(scene.dispatch);
      expect(await scene.waiting()).toEqual([]);
    }));
});
