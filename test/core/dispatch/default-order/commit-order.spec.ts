import { setImmediate } from 'node:timers/promises';
import { ValidateBy } from 'class-validator';
import { OutboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { noted, step } from '../../../support/outbox-app.js';
import { changed, OrderChanged, startOrderApp } from './order-app.js';

const LEVELS = ['READ COMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'] as const;
const steps = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);

describe.each(LEVELS)('events without the option "ordered", at %s', (isolation) => {
  it('arrive in commit order, and the later emit does not wait for the open transaction', async () => {
    const app = await startOrderApp();
    const [slow, quick] = [await app.begin(isolation), await app.begin(isolation)];
    await slow.emit(changed('a', 2));
    await quick.emit(changed('a', 1));
    await quick.commit();
    await slow.commit();
    expect(await app.delivered()).toEqual([1, 2]);
    expect(await app.database.query('select from outbox_aggregate')).toEqual([]);
  });

  it("keep the order of their transaction's emits when it is moved behind another", async () => {
    const app = await startOrderApp();
    const slow = await app.begin(isolation);
    await slow.emit(changed('a', 2), changed('a', 3));
    await app.emit(changed('a', 1));
    await slow.emit(changed('a', 4));
    await slow.runner.startTransaction();
    await slow.emit(changed('a', 99));
    await slow.runner.rollbackTransaction();
    await slow.runner.startTransaction();
    await slow.emit(changed('a', 5), changed('a', 6));
    await slow.runner.commitTransaction();
    await slow.commit();
    expect(await app.delivered()).toEqual(steps(1, 6));
  });

  it('commit when transactions emit for the same aggregates in opposite orders', async () => {
    const app = await startOrderApp();
    const open = await Promise.all(steps(1, 8).map(() => app.begin(isolation)));
    for (const round of [0, 1]) {
      for (const [index, one] of open.entries()) await one.emit(changed((index + round) % 2 ? 'a' : 'b', index));
    }
    await Promise.all(open.map((one) => one.commit()));
    expect(await app.delivered()).toHaveLength(16);
  });
});

describe('events without the option "ordered"', () => {
  it('follow a delivery that another transaction has queued in the middle of their list', async () => {
    const app = await startOrderApp();
    const slow = await app.begin();
    // Leaves gaps between the ids of one statement, and puts the other transaction's delivery into one.
    await app.database.query('alter table outbox_delivery alter id set increment by 10');
    await slow.emit(...steps(2, 5).map((number) => changed('a', number)));
    await app.database.query(`select setval(pg_get_serial_sequence('outbox_delivery', 'id'), 15)`);
    await app.emit(changed('a', 1));
    await app.database.query(`select setval(pg_get_serial_sequence('outbox_delivery', 'id'), 100)`);
    await slow.commit();
    expect(await app.delivered()).toEqual(steps(1, 5));
  });

  it('are not written again at the commit if nothing has overtaken their list', async () => {
    const app = await startOrderApp();
    await app.emit(...steps(1, 50).map((number) => changed('a', number)));
    expect((await app.deliveries()).map(({ id }) => Number(id))).toEqual(steps(1, 50));
  });

  it('share one order with the numbered events of their aggregate, which alone have a sequence', async () => {
    const app = await startOrderApp();
    const slow = await app.begin();
    await slow.emit(step('a', 2), changed('a', 3), step('a', 4));
    await app.emit(changed('a', 1));
    await slow.commit();
    expect(await app.delivered()).toEqual(steps(1, 4));
    expect(app.memory.accepted.map(({ envelope }) => envelope.sequence)).toEqual([undefined, 1n, undefined, 2n]);
  });

  it('are stored in the order of the calls, although the first takes longer to prepare', async () => {
    @OutboxEvent('order.checked', { aggregate: 'order', aggregateId: 'orderId' })
    class OrderChecked {
      orderId = 'a';

      @ValidateBy({ name: 'isKnown', async: true, validator: { validate: () => setImmediate(true) } })
      step = 1;
    }
    const app = await startOrderApp({ events: [OrderChanged, OrderChecked] });
    const { outbox } = app;
    await outbox.transaction(() => Promise.all([outbox.emit(new OrderChecked()), outbox.emit(changed('a', 2))]));
    expect(await app.delivered()).toEqual([1, 2]);
  });

  it('wait behind a retry and a dead letter, unlike other aggregates and unordered events', async () => {
    const app = await startOrderApp();
    const orderId = crypto.randomUUID();
    await app.emit(changed(orderId, 1), changed(orderId, 2));
    app.answers.push({ kind: 'retry', error: 'busy' }, { kind: 'dead', error: 'rejected' });
    expect(await app.delivered()).toEqual([]);
    await app.makeDue();
    expect(await app.delivered()).toEqual([]);
    await app.emit(changed('b', 7), noted(orderId));
    expect((await app.delivered()).sort()).toEqual([7, undefined]);
    expect(await app.deliveries()).toMatchObject([{ status: 1 }, { status: 0 }]);
  });
});

it('a conflict on a counter names the aggregate and "ordered: true"', async () => {
  const app = await startOrderApp();
  await app.emit(step('a', 1));
  const reader = await app.begin('REPEATABLE READ');
  await reader.runner.query('select from orders');
  await app.emit(step('a', 2));
  await expect(reader.emit(step('a', 3))).rejects.toMatchObject({
    name: 'EventNotStoredError',
    retryable: true,
    message: expect.stringContaining('"ordered: true" locks the counter of order "a"'),
  });
});
