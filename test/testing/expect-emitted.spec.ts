import { AssertionError } from 'node:assert';
import { randomUUID } from 'node:crypto';
import { createEvent, OutboxEvent, OutboxModule, OutboxService, outsideTransaction } from 'nestjs-transactional-outbox';
import {
  clearOutbox,
  emittedEvents,
  expectEmitted,
  expectNothingEmitted,
  RecordingOutbox,
  rollBackAfter,
} from 'nestjs-transactional-outbox/testing';
import { DataSource, type QueryRunner } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ModuleHarness, outboxOptions } from '../support/module-harness.js';
import { noted, Order, OrderNoted, OrderStep, type OutboxApp, startOutboxApp, step } from '../support/outbox-app.js';

describe('emitted events in the testing kit', () => {
  let app: OutboxApp;
  let ofThisTest: QueryRunner | undefined;
  const order = (amountCents = 100): Order => Object.assign(new Order(), { id: randomUUID(), amountCents });
  beforeAll(async () => {
    app = await startOutboxApp({ outbox: { currentManager: () => ofThisTest?.manager } });
  });
  beforeEach(async () => {
    await clearOutbox(app.module);
    await app.dataSource.query('delete from orders');
  });
  afterAll(() => app.close());

  it('are visible inside a test transaction that application services join, and are gone after its rollback', async () => {
    const placed = order();
    await rollBackAfter(app.module, async (manager) => {
      await app.service.place(placed);
      const [event] = await expectEmitted(manager, OrderNoted, { orderId: placed.id });
      expect(event).toMatchObject({
        type: 'order.noted',
        aggregateType: 'order',
        aggregateId: placed.id,
        payload: { orderId: placed.id, amountCents: 100 },
        destinations: ['memory'],
      });
      expect(await app.orders.countBy({ id: placed.id })).toBe(1);
      await outsideTransaction(() => expectNothingEmitted(app.dataSource));
    });
    await expectNothingEmitted(app.dataSource);
    expect(await app.orders.countBy({ id: placed.id })).toBe(0);
  });

  it('are rolled back, and the connection is released, if the test fails or leaves a nested transaction open', async () => {
    const failure = new Error('the test failed');
    await expect(
      rollBackAfter(app.module, async () => {
        await app.service.place(order());
        throw failure;
      }),
    ).rejects.toBe(failure);
    for (let run = 0; run < 20; run += 1) {
      await rollBackAfter(app.module, async (manager) => {
        await app.service.place(order());
        await manager.queryRunner?.startTransaction();
      });
    }
    expect(await app.orders.count()).toBe(0);
    await expectNothingEmitted(app.dataSource);
  });

  it('are rolled back even if the test runs inside a transaction that commits', async () => {
    await app.outbox.transaction(async () => {
      await rollBackAfter(app.module, () => app.service.place(order()));
    });
    await expectNothingEmitted(app.dataSource);
  });

  it('are visible in the transaction of the test’s query runner, and to all connections after a commit', async () => {
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    await app.outbox.emit(runner.manager, noted(randomUUID()));
    await expectEmitted(runner, OrderNoted);
    await expectNothingEmitted(app.dataSource);
    await runner.commitTransaction();
    await runner.release();
    await expectEmitted(app.dataSource, OrderNoted, {}, { times: 1 });
  });

  it('are visible in a per-test transaction whose manager `currentManager` returns', async () => {
    ofThisTest = app.dataSource.createQueryRunner();
    await ofThisTest.startTransaction();
    const placed = order();
    await app.service.place(placed);
    await expectEmitted(ofThisTest, OrderNoted, { orderId: placed.id });
    await ofThisTest.rollbackTransaction();
    await expectNothingEmitted(ofThisTest);
    await ofThisTest.release();
    ofThisTest = undefined;
  });

  it('are returned oldest first, optionally filtered by type', async () => {
    const id = randomUUID();
    await rollBackAfter(app.module, async (manager) => {
      await app.outbox.emit([step(id, 1), noted(id), step(id, 2)]);
      expect((await emittedEvents(manager)).map(({ type }) => type)).toEqual([
        'order.step',
        'order.noted',
        'order.step',
      ]);
      const steps = await emittedEvents(manager, OrderStep);
      expect(steps.map(({ payload, sequence }) => [payload, sequence])).toEqual([
        [{ orderId: id, step: 1 }, 1n],
        [{ orderId: id, step: 2 }, 2n],
      ]);
    });
  });

  it('can be asserted by partial payload and by count, and a failure lists the actual events', async () => {
    const id = randomUUID();
    await rollBackAfter(app.module, async (manager) => {
      await app.outbox.emit([step(id, 1), step(id, 2), noted(id, 7)]);
      expect(await expectEmitted(manager, OrderStep, { orderId: id }, { times: 2 })).toHaveLength(2);
      expect(await expectEmitted(manager, OrderStep, { step: 2 })).toHaveLength(1);
      await expectEmitted(manager, OrderStep, { step: 3 }, { times: 0 });

      const failure = await failureOf(expectEmitted(manager, OrderStep, { step: 3 }));
      expect(failure.message).toBe(
        `expected at least 1 order.step with {"step":3}, found 0. Emitted:
  order.step {"step":1,"orderId":"${id}"}
  order.step {"step":2,"orderId":"${id}"}
  order.noted {"orderId":"${id}","amountCents":7}`,
      );
      expect(failure).toMatchObject({ expected: { step: 3 }, actual: [{ step: 1 }, { step: 2 }] });
      const tooMany = await failureOf(expectEmitted(manager, OrderStep, {}, { times: 1 }));
      expect(tooMany.message).toMatch(/^expected 1 order\.step, found 2\. Emitted:/);
    });
    const nothing = await failureOf(expectEmitted(app.dataSource, OrderStep));
    expect(nothing.message).toBe('expected at least 1 order.step, found 0. Nothing was emitted.');
  });

  it('can be asserted to be absent, altogether or for one type, and a failure lists the actual events', async () => {
    await rollBackAfter(app.module, async (manager) => {
      await app.outbox.emit(noted(randomUUID(), 7));
      await expectNothingEmitted(manager, OrderStep);
      const failure = await failureOf(expectNothingEmitted(manager));
      expect(failure.message).toMatch(/^expected no event, found 1\. Emitted:\n {2}order\.noted .*"amountCents":7/);
      expect((await failureOf(expectNothingEmitted(manager, OrderNoted))).message).toMatch(/^expected no order\.noted/);
    });
  });

  it('cannot be queried with a class that is not an event', async () => {
    await expect(expectEmitted(app.dataSource, Order)).rejects.toThrow('Order is not an outbox event');
    await expect(expectNothingEmitted(app.dataSource, Order)).rejects.toThrow('Order is not an outbox event');
  });

  it('are found with custom table and schema names, and in the outbox of a named DataSource', async () => {
    const harness = new ModuleHarness();
    try {
      const database = await harness.database();
      const place = { schema: 'messaging', tables: { event: 'log', delivery: 'queue' } };
      const module = await harness.start({
        imports: [
          await harness.typeOrm(database, { name: 'sales' }),
          OutboxModule.forRoot({ ...outboxOptions(), ...place, dataSource: 'salesDataSource' }),
        ],
      });
      const choice = { dataSource: 'salesDataSource' };
      await rollBackAfter(
        module,
        async (manager) => {
          await module
            .get<OutboxService>('nestjs-transactional-outbox:OutboxService:salesDataSource')
            .emit(noted(randomUUID()));
          await expectEmitted(manager, OrderNoted, {}, { ...place, times: 1 });
        },
        choice,
      );
      expect(await clearOutbox(module, choice)).toBe(0);
      await expect(clearOutbox(module)).rejects.toThrow('no OutboxModule for that DataSource');
      expect(module.get<DataSource>('salesDataSource').isInitialized).toBe(true);
    } finally {
      await harness.end();
    }
  });
});

async function failureOf(work: Promise<unknown>): Promise<AssertionError> {
  const failure: unknown = await work.then(
    () => undefined,
    (error) => error,
  );
  if (!(failure instanceof AssertionError)) throw new Error(`expected an AssertionError, got ${String(failure)}`);
  return failure;
}

describe('asymmetric matchers in expectEmitted()', () => {
  @OutboxEvent('cart.filled', { aggregate: 'cart', aggregateId: 'id' })
  class CartFilled {
    id!: string;
    total!: number;
    lines!: { sku: string; count: number }[];
    note?: string;
  }
  const outbox = new RecordingOutbox();
  beforeAll(() =>
    outbox.emit(createEvent(CartFilled, { id: 'c-1', total: 0.1 + 0.2, lines: [{ sku: 'a', count: 2 }] })),
  );

  it.each<[string, () => object, () => object]>([
    ['{"id":Any<Number>}', () => ({ id: expect.any(String) }), () => ({ id: expect.any(Number) })],
    ['{"note":Anything}', () => ({ id: expect.anything() }), () => ({ note: expect.anything() })],
    [
      '{"id":StringNotMatching /^c-/}',
      () => ({ id: expect.not.stringMatching(/^d-/) }),
      () => ({ id: expect.not.stringMatching(/^c-/) }),
    ],
    [
      '{"note":StringNotContaining "x"}',
      () => ({ id: expect.not.stringContaining('x'), note: undefined }),
      () => ({ note: expect.not.stringContaining('x') }),
    ],
    [
      '{"note":ArrayContaining []}',
      () => ({ lines: expect.arrayContaining([]) }),
      () => ({ note: expect.arrayContaining([]) }),
    ],
    [
      '{"total":NumberCloseTo 0.4 (2 digits)}',
      () => ({ total: expect.closeTo(0.3) }),
      () => ({ total: expect.closeTo(0.4) }),
    ],
    [
      '{"lines":[{"sku":"a","count":Any<String>}]}',
      () => ({ lines: [{ count: expect.any(Number) }] }),
      () => ({ lines: [{ sku: 'a', count: expect.any(String) }] }),
    ],
    [
      '{"lines":ArrayNotContaining [ObjectContaining {"sku":Any<String>}]}',
      () => ({ lines: expect.arrayContaining([expect.objectContaining({ sku: expect.any(String) })]) }),
      () => ({ lines: expect.not.arrayContaining([expect.objectContaining({ sku: expect.any(String) })]) }),
    ],
    [
      'ObjectNotContaining {"id":"c-1"}',
      () => expect.objectContaining({ id: 'c-1' }),
      () => expect.not.objectContaining({ id: 'c-1' }),
    ],
  ])('match, or fail with %s', async (shown, matching, other) => {
    await expectEmitted(outbox, CartFilled, matching(), { times: 1 });
    const { message } = await failureOf(expectEmitted(outbox, CartFilled, other()));
    expect(message).toContain(`expected at least 1 cart.filled with ${shown}, found 0.`);
  });
});
