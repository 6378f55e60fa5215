import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { ClsServiceManager } from 'nestjs-cls';
import {
  type AroundHandler,
  EmitsEvent,
  InboxModule,
  InboxService,
  InvalidEventError,
  OnOutboxEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { emittedEvents, OutboxTestingModule, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import {
  noted,
  OrderNoted,
  OrderStep,
  SkippableStep,
  skippable,
  startOutboxApp,
  step,
} from '../../support/outbox-app.js';

const cls = ClsServiceManager.getClsService();

// For OutboxModule.forRoot({ listeners: true, headers, aroundHandler })
const headers = () => ({ tenant: cls.get<string | undefined>('tenant') ?? null });

const aroundHandler: AroundHandler = (event, next) =>
  cls.run(() => {
    cls.set('tenant', event.headers.tenant);
    return next();
  });

@Injectable()
class Chain {
  @OnOutboxEvent('first', OrderNoted)
  @EmitsEvent(OrderStep)
  async first(): Promise<OrderStep> {
    return step(cls.get('tenant') ?? 'none', 1);
  }

  @OnOutboxEvent('second', OrderStep)
  @EmitsEvent(SkippableStep)
  async second(): Promise<SkippableStep> {
    return skippable(cls.get('tenant') ?? 'none', 2);
  }
}

function fail(): never {
  throw new Error('broken');
}

async function startChain(around: AroundHandler) {
  const app = await startOutboxApp({
    outbox: { headers, listeners: { transport: new InProcessTransport() }, dispatcher: { schedule: 'loop' } },
    imports: [InboxModule.forRoot({ migrate: 'auto', aroundHandler: around })],
    providers: [Chain],
  });
  onTestFinished(() => app.close());
  return app;
}

it('the context of nestjs-cls and the correlation id follow a chain of events', async () => {
  const app = await startChain(aroundHandler);
  const chainOf = async (tenant: string | undefined) => {
    const [root] = await cls.run(() => {
      cls.set('tenant', tenant);
      return app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
    });
    await app.memory.waitForCount(9, 20_000);
    const chain = (await emittedEvents(app.dataSource)).filter(
      ({ id, aggregateId }) => id === root || aggregateId === (tenant ?? 'none'),
    );
    expect(chain.map((event) => event.headers)).toEqual([
      { tenant },
      { tenant, 'correlation-id': root, 'causation-id': root },
      { tenant, 'correlation-id': root, 'causation-id': chain[1]?.id },
    ]);
  };
  await Promise.all(['north', 'south', undefined].map(chainOf));
});

it('a throwing aroundHandler is a failed attempt', async () => {
  const app = await startChain(fail);
  await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));
  await eventually(async () =>
    expect(await app.database.query('select last_error from outbox_delivery')).toEqual([
      { last_error: expect.stringContaining('broken') },
    ]),
  );
  expect(await app.database.query('select from processed_events')).toEqual([]);
});

describe('in the testing module', () => {
  async function start(around?: AroundHandler) {
    const module = await Test.createTestingModule({
      imports: [OutboxTestingModule.forRoot({ inbox: { aroundHandler: around } })],
    }).compile();
    onTestFinished(() => module.close());
    const process = (handler: () => Promise<unknown>, received?: Record<string, string>) =>
      module
        .get(InboxService)
        .process({ consumer: 'c', event: { id: 'cause', type: 't', payload: {}, headers: received } }, handler);
    return { process, outbox: module.get(RecordingOutbox) };
  }

  it('aroundHandler cannot skip the handler', async () => {
    const { process } = await start(() => undefined);
    await expect(process(async () => 1)).rejects.toThrow('without calling next()');
  });

  it.each<[string, AroundHandler]>([
    ['catches', (_event, next) => next().catch(() => undefined)],
    ['does not await', (_event, next) => void next()],
    ['repeats', (_event, next) => next().then(next, next)],
  ])('an aroundHandler that %s next() changes no outcome', async (_name, around) => {
    const { process } = await start(around);
    await expect(process(fail)).rejects.toThrow('broken');
    const handler = vi.fn(async () => 1);
    expect(await process(handler)).toEqual({ outcome: 'processed', result: 1 });
    expect(handler).toHaveBeenCalledOnce();
  });

  it.each(['\u0000', '\ud800', 'c'.repeat(20_000)])(
    'automatic correlation-id and causation-id headers never make emit() fail, even if invalid or too large (%#)',
    async (received) => {
      const { process, outbox } = await start();
      const full = { large: 'x'.repeat(16_370) };
      await process(
        async () => {
          await outbox.emit(step('a', 1), { headers: { 'causation-id': 'mine' } });
          await outbox.emit(step('a', 2), { headers: full });
        },
        { 'correlation-id': received },
      );
      expect(outbox.events.map((event) => event.headers)).toEqual([
        { 'correlation-id': 'cause', 'causation-id': 'mine' },
        full,
      ]);
    },
  );

  it('decorator options are computed from the result and the arguments, and override the module', async () => {
    class Steps {
      @EmitsEvent(OrderStep, (id: string) => (id === '' ? undefined : step(id, 1)), {
        headers: (_id, tenant: string) => ({ tenant }),
        dedupeKey: (id) => id || fail(),
      })
      async take(tenant: string): Promise<string> {
        return tenant.toUpperCase();
      }
    }
    const outbox = new RecordingOutbox({ headers: () => ({ tenant: 'module', user: 'ada' }) });
    for (const tenant of ['north', 'North', '']) await outbox.attach(new Steps()).take(tenant);
    expect(outbox.events).toMatchObject([{ headers: { tenant: 'north', user: 'ada' } }]);
  });

  it('"moduleHeaders: false" does not call the "headers" function of the module', async () => {
    const outbox = new RecordingOutbox({ headers: fail });
    await outbox.emit(step('a', 1), { moduleHeaders: false, headers: { tenant: 'north' } });
    expect(outbox.events.map((event) => event.headers)).toEqual([{ tenant: 'north' }]);
  });

  it.each([fail, async () => fail(), () => ({ count: 1 })])(
    'a "headers" callback that fails or returns an invalid value causes InvalidEventError, and stores nothing (%#)',
    async (bad) => {
      class Steps {
        @EmitsEvent(OrderStep, undefined, { dedupeKey: ({ orderId }: OrderStep) => orderId })
        @EmitsEvent(OrderStep, undefined, { headers: bad as never })
        async take(): Promise<OrderStep> {
          return step('a', 1);
        }
      }
      const outbox = new RecordingOutbox();
      await expect(outbox.attach(new Steps()).take()).rejects.toThrow(InvalidEventError);
      expect(outbox.events).toEqual([]);
      await expect(new RecordingOutbox({ headers: bad as never }).emit(step('a', 1))).rejects.toThrow(
        InvalidEventError,
      );
    },
  );
});
