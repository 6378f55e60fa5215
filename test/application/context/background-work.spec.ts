import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { ClsServiceManager } from 'nestjs-cls';
import {
  DeadLetterService,
  EmitsEvent,
  InboxModule,
  OnOutboxEvent,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain, emittedEvents, OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { noted, OrderNoted, OrderStep, type OutboxApp, step } from '../../support/outbox-app.js';
import { asEachTenant, requests, startInRequest } from './tenants.js';

const CHANGE = { by: 'operator', reason: 'test' };

it('a follow-up event is not stored with the tenant of another request', async () => {
  const cls = ClsServiceManager.getClsService();
  @Injectable()
  class FollowUp {
    @OnOutboxEvent('follow-up', OrderNoted)
    @EmitsEvent(OrderStep)
    async onNoted(): Promise<OrderStep> {
      return step(randomUUID(), 1);
    }
  }
  const app = await startInRequest({
    outbox: { headers: () => ({ tenant: cls.get('tenant') }), listeners: { transport: new InProcessTransport() } },
    imports: [InboxModule.forRoot({ migrate: 'auto' })],
    providers: [FollowUp],
  });
  onTestFinished(() => app.close());
  await asEachTenant((tenant) =>
    cls.run(async () => {
      cls.set('tenant', tenant);
      for (let count = 0; count < 10; count++) await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
    }),
  );
  await app.memory.waitForCount(80, 20_000);
  const followUps = (await emittedEvents(app.dataSource)).filter(({ type }) => type === 'order.step');
  expect(followUps.flatMap(({ headers }) => headers.tenant ?? [])).toEqual([]);
});

it.each<[string, (app: OutboxApp) => Promise<unknown>]>([
  ['a redrive', ({ module }) => module.get(DeadLetterService).redrive({ destination: 'memory' }, CHANGE)],
  ['a replay', ({ module }) => module.get(ReplayService).replay({ destination: 'memory', type: 'order.step' }, CHANGE)],
  ['a scheduled event', ({ outbox }) => outbox.transaction(() => outbox.emit(step('c', 1), { delayMs: 50 }))],
  [
    "the testing kit's drain",
    (app) => app.outbox.transaction(() => app.outbox.emit(step('c', 1))).then(() => drain(app.module)),
  ],
])("%s from a request publishes without the request's async context", async (_name, request) => {
  const seen: unknown[] = [];
  const memory = new MemoryTransport({
    respond() {
      seen.push(requests.getStore());
      return seen.length === 1 ? { kind: 'dead', error: 'rejected' } : { kind: 'delivered' };
    },
  });
  const app = await startInRequest({ memory });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() => app.outbox.emit([step('a', 1), step('b', 1)]));
  await eventually(async () =>
    expect(await app.database.query('select state from outbox_event_status order by aggregateid')).toEqual([
      { state: 'dead' },
      { state: 'done' },
    ]),
  );
  await requests.run('operator', () => request(app));
  await eventually(() => expect(seen).toHaveLength(3));
  expect(seen).toEqual([undefined, undefined, undefined]);
});

it('retention does not run in the context of the startup', async () => {
  const app = await startInRequest({ outbox: { retention: { deliveredForMs: 2_592_000_000, everyMs: 100 } } });
  onTestFinished(() => app.close());
  const seen = await new Promise((resolve) => {
    const enforce = vi.spyOn(app.module.get(RetentionService), 'enforce').mockImplementation((...args) => {
      resolve(requests.getStore());
      enforce.mockRestore();
      return app.module.get(RetentionService).enforce(...args);
    });
  });
  expect(seen).toBeUndefined();
});

it('TestListeners calls a listener without the context of the test, as the dispatcher does', async () => {
  const seen: unknown[] = [];
  @Injectable()
  class Listener {
    @OnOutboxEvent('listener', OrderStep)
    async onStep(): Promise<void> {
      seen.push(requests.getStore());
    }
  }
  const module = await Test.createTestingModule({
    imports: [OutboxTestingModule.forRoot()],
    providers: [Listener],
  }).compile();
  onTestFinished(() => module.close());
  await requests.run('test', () => module.get(TestListeners).deliver(step('a', 1)));
  expect(seen).toEqual([undefined]);
});

it('background work has no context even if the library was first imported inside a request', async () => {
  const runtime = new URL('../../../libs/outbox/build/core/support/background.js', import.meta.url);
  const program = `
    import { AsyncLocalStorage } from 'node:async_hooks';
    const requests = new AsyncLocalStorage();
    requests.enterWith('first request');
    const { runDetached } = await import('${runtime}');
    console.log(requests.getStore(), '/', String(runDetached(() => requests.getStore())));`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program]);
  expect(stdout.trim()).toBe('first request / undefined');
});
