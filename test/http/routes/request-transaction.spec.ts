import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { Controller, Headers, Post, type Type } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import {
  Inbox,
  InboxHealthService,
  InboxService,
  type InboxSource,
  InboxTransaction,
  OutboxModule,
  OutboxService,
  ParkedMessageService,
} from 'nestjs-transactional-outbox';
import { InboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { rollBackAfter } from 'nestjs-transactional-outbox/testing';
import { DataSource, EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { cloudEventHeaders, orderPlaced, signature, startInboxApp, structured } from '../../core/inbox/inbox-app.js';

@Controller()
class Orders {
  @Post('events')
  @Inbox('shipping')
  async onEvent(@InboxTransaction() manager: EntityManager): Promise<void> {
    await manager.query(
      `insert into shipments ("orderId", consumer) values ('1', coalesce(current_setting('app.tenant', true), 'none'))`,
    );
  }
}

const TENANT = "select set_config('app.tenant', 'north', true)";
const FAILING_COMMIT = `alter table shipments add unique ("orderId") deferrable initially deferred;
  insert into shipments ("orderId") values ('1')`;

const outboxModule = () => OutboxModule.forRoot({ destinations: {}, routes: [], dispatcher: { enabled: false } });

/** @param statement what the middleware runs in its transaction before it calls the route. */
async function start(
  statement?: string,
  { rollsBackOn5xx = false, poolSize = 10, controller = Orders as Type, isPlain = false } = {},
) {
  let transaction: Promise<unknown> | undefined;
  const ambient = new AsyncLocalStorage<EntityManager>();
  const afterResponse = vi.fn();
  const app = await startInboxApp({
    controllers: [controller],
    imports: [outboxModule()],
    poolSize,
    inbox: { databaseTimeoutMs: 5000, ...(isPlain && { currentManager: () => ambient.getStore() }) },
    prepare(application) {
      application.use((_request: unknown, response: ServerResponse, next: () => void) => {
        const work = async (manager: EntityManager): Promise<void> => {
          if (statement !== undefined) await manager.query(statement);
          ambient.run(manager, next);
          await once(response, 'finish');
          await afterResponse(manager);
          if (rollsBackOn5xx && response.statusCode >= 500) throw new Error('the request failed');
        };
        const opened = isPlain
          ? application.get(DataSource).transaction(work)
          : application.get(OutboxService).transaction(work);
        transaction = opened.catch(String);
      });
    },
  });
  onTestFinished(() => app.close());
  const message = orderPlaced();
  const deliver = async (sent = message) => {
    const answer = await app.deliver(sent);
    await transaction;
    return answer;
  };
  return { app, deliver, afterResponse };
}

describe('an inbox route behind middleware that commits after the response', () => {
  it('acknowledges an event that it has committed', async () => {
    const { app, deliver } = await start();
    expect((await deliver()).status).toBe(201);
    expect(await app.counts()).toEqual({ shipments: 1, records: 1 });
  });

  it.each([undefined, TENANT])('does not acknowledge an event whose commit fails, after %s', async (statement) => {
    const { app, deliver } = await start(statement);
    await app.database.query(FAILING_COMMIT);
    expect((await deliver()).status).toBeGreaterThanOrEqual(500);
    expect(await app.counts()).toEqual({ shipments: 1, records: 0 });
  });

  it("runs in the middleware's transaction if that has local settings, responds with 503, and acknowledges the redelivery", async () => {
    const { app, deliver } = await start(TENANT);
    const first = await deliver();
    expect(first).toMatchObject({ status: 503, text: expect.stringContaining('Exclude the route') });
    expect(first.headers.has('inbox-retry-after-ms')).toBe(true);
    expect((await deliver()).status).toBe(200);
    expect(await app.database.query('select consumer from shipments')).toEqual([{ consumer: 'north' }]);
  });

  it('does not ask for endless retries of an event that breaks a deferred constraint', async () => {
    const { app, deliver } = await start(TENANT);
    await app.database.query(FAILING_COMMIT);
    expect([(await deliver()).status, (await deliver()).status]).toEqual([500, 500]);
  });

  it('processes an event if the middleware holds the last connection', async () => {
    const { app, deliver } = await start(undefined, { poolSize: 1 });
    await deliver();
    expect((await deliver()).status).toBe(200);
    expect(await app.counts()).toEqual({ shipments: 1, records: 1 });
  });

  it("does not acknowledge a redelivery while the middleware's commits keep failing", async () => {
    const { app, deliver } = await start(TENANT);
    const subscriber = {
      beforeQuery: ({ query }: { query: string }) => query === 'COMMIT' && Promise.reject(new Error('lost')),
    };
    app.dataSource.subscribers.push(Object(subscriber));
    expect([(await deliver()).status, (await deliver()).status]).toEqual([503, 503]);
    expect(await app.counts()).toEqual({ shipments: 0, records: 0 });
  });

  it('keeps responding with 503 while middleware that has committed before rolls its transactions back', async () => {
    const { app, deliver, afterResponse } = await start(TENANT);
    await deliver(orderPlaced());
    afterResponse.mockRejectedValue(new Error('the access log is unavailable'));
    expect([(await deliver()).status, (await deliver()).status]).toEqual([503, 503]);
    expect(await app.counts()).toEqual({ shipments: 1, records: 1 });
  });

  it('still responds with 503 until an event is committed, even if the middleware rolled back the very first request', async () => {
    const { deliver, afterResponse } = await start(TENANT);
    afterResponse.mockRejectedValueOnce(new Error('the access log is unavailable'));
    await deliver(orderPlaced());
    expect([(await deliver()).status, (await deliver()).status]).toEqual([503, 200]);
  });

  it('processes an event if the middleware rolls back on a 5xx', async () => {
    const { app, deliver } = await start(TENANT, { rollsBackOn5xx: true });
    expect([(await deliver()).status, (await deliver()).status]).toEqual([503, 201]);
    expect(await app.database.query('select consumer from shipments')).toEqual([{ consumer: 'north' }]);
  });

  it('waits for the commit again after the middleware has also rolled back an acknowledged event', async () => {
    const { deliver, afterResponse } = await start(TENANT);
    for (let count = 0; count < 4; count += 1) {
      afterResponse.mockRejectedValueOnce(new Error('the access log is unavailable'));
      await deliver(orderPlaced());
    }
    expect((await deliver()).status).toBe(503);
  });
});

describe('an event that was acknowledged before a commit that is lost', () => {
  const PATIENT = { timeout: 20_000 };

  const isLost = ({ error }: { error: string }) => !error.includes('before the commit of middleware');

  async function startEarly(options: Parameters<typeof start>[1] = {}, statement = TENANT) {
    const { app, deliver, afterResponse } = await start(statement, { rollsBackOn5xx: true, ...options });
    for (let count = 0; count < 3; count += 1) await deliver(orderPlaced());
    afterResponse.mockImplementationOnce((manager: EntityManager) =>
      manager.query('select pg_terminate_backend(pg_backend_pid())').catch(String),
    );
    const parked = app.app.get(ParkedMessageService);
    const untilParked = () => vi.waitUntil(async () => (await parked.list()).find(isLost), PATIENT);
    return { app, deliver, parked, untilParked, health: () => app.app.get(InboxHealthService).check() };
  }

  it.each([10, 1])(
    'is parked before the response, and removed after the commit, with a pool of %i',
    async (poolSize) => {
      const { app, deliver, afterResponse } = await start(TENANT, { rollsBackOn5xx: true, poolSize });
      const event = orderPlaced();
      const parkedIds = () =>
        app.database.query('select message_id from processed_events_failed where parked_at is not null');
      expect((await deliver(event)).status).toBe(503);
      // A crash at this point would leave only what another session sees.
      let beforeCommit: unknown;
      afterResponse.mockImplementationOnce(async () => {
        beforeCommit = await parkedIds();
      });
      expect((await deliver(event)).status).toBe(201);
      expect(beforeCommit).toEqual([{ message_id: event.id }]);
      await expect.poll(parkedIds, PATIENT).toEqual([]);
      expect(await app.counts()).toEqual({ shipments: 1, records: 1 });
      expect(app.app.get(InboxHealthService).check().status).toBe('up');
    },
  );

  it("is parked, degrades health, and is redriven with the middleware's settings", async () => {
    const { app, deliver, parked, untilParked, health } = await startEarly();
    const lost = orderPlaced();
    expect((await deliver(lost)).status).toBe(201);
    const message = await untilParked();
    expect(message).toMatchObject({ consumer: 'shipping', messageId: lost.id });
    expect(parked.maskedBody(message)).not.toContain('north');
    expect((await deliver()).status).toBe(201);
    expect(health()).toMatchObject({ status: 'degraded', reasons: [expect.stringContaining(lost.id)] });
    const indicator = new InboxHealthIndicator(app.app.get(InboxHealthService));
    expect(indicator.isHealthy('inbox').inbox).toMatchObject({ reasons: ['lost commit'] });

    await expect.poll(() => parked.list(), PATIENT).toHaveLength(1);
    expect(await parked.redrive()).toEqual({ processed: [message.id], failed: [] });
    expect((await deliver(lost)).status).toBe(200);
    expect(await app.database.query('select consumer from shipments')).toEqual(Array(2).fill({ consumer: 'north' }));
    await expect.poll(() => health().status, PATIENT).toBe('up');
  });

  it('is not redriven without a tenant that the middleware set for the session', async () => {
    const { app, deliver, parked, untilParked } = await startEarly({}, "set app.tenant = 'north'");
    await deliver();
    const { id } = await untilParked();
    const { failed } = await parked.redrive();
    expect(await app.database.query('select consumer from shipments')).toEqual([]);
    expect(failed).toEqual([id]);
  });

  it('is kept until the database can store it', async () => {
    const { app, deliver, untilParked, health } = await startEarly();
    await app.database.query(`create sequence tries;
      alter table processed_events_failed add check (nextval('tries') > 2)`);
    await deliver();
    await untilParked();
    expect(health().status).toBe('degraded');
  });

  const source: InboxSource = {
    read: ({ json: { id, type } }) => {
      return { id, type, aggregateType: 'order', aggregateId: id, payload: { cents: 1n }, stableContent: null };
    },
  };

  @Controller()
  class Converting {
    @Post('events')
    @Inbox('shipping', { source })
    onEvent(): string {
      return 'done';
    }
  }

  it('is processed and parked if its source returns a bigint, and can be erased', async () => {
    const { app, deliver, parked, untilParked } = await startEarly({ controller: Converting });
    expect((await deliver()).status).toBe(201);
    const message = await untilParked();
    expect(parked.maskedBody(message)).toBe('{"cents":"1"}');
    const request = { aggregateType: 'order', aggregateId: message.messageId, by: 'test', reason: 'test' };
    expect(await app.app.get(InboxService).erase(request)).toMatchObject({ parked: 1 });
  });

  @Controller()
  class NeedsRequest {
    @Post('events')
    @Inbox('shipping')
    onEvent(@Headers('host') host: string): string {
      return host;
    }
  }

  it.each([
    ['needs the request', { controller: NeedsRequest }],
    ['settings are unknown', { isPlain: true }],
  ])('stays parked with the reason "%s" until it is sent again', async (reason, options) => {
    const { deliver, parked, untilParked } = await startEarly(options);
    await deliver();
    const { id } = await untilParked();
    expect((await parked.redrive()).failed).toEqual([id]);
    expect((await untilParked()).error).toContain(reason);
    await deliver();
    await expect.poll(() => parked.list(), PATIENT).toEqual([]);
  });
});

it('a request from app.inject() inside rollBackAfter() gets 201, and its writes are rolled back afterwards', async () => {
  const inbox = await startInboxApp({ platform: 'fastify', controllers: [Orders], imports: [outboxModule()] });
  onTestFinished(() => inbox.close());
  const app = inbox.app as NestFastifyApplication; // by its platform
  const message = orderPlaced();
  const payload = structured(message);
  const headers = { ...cloudEventHeaders(message), ...signature(message.id, payload) };
  const response = await rollBackAfter(app, async () =>
    app.inject({ method: 'POST', url: '/events', payload, headers }),
  );
  expect(response.statusCode).toBe(201);
  expect(await inbox.counts()).toEqual({ shipments: 0, records: 0 });
});
