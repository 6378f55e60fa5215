import { randomUUID } from 'node:crypto';
import { UseGuards } from '@nestjs/common';
import { MessagePattern } from '@nestjs/microservices';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { controller, inboxController, on, PLACED, publish, type Queue, startConsumer, UNORDERED } from './consumer.js';

export interface RuleSubject {
  readonly name: string;
  readonly mayLack: boolean;
  open(): Promise<Queue>;
  /** Default: Nest's two decorators. */
  readonly decorators?: readonly string[];
  /** The server's options for a limit of 2,000 bytes, if it has such a limit. */
  readonly sizeLimit?: object;
}

const LARGE = { payload: { text: 'x'.repeat(3000) } };

/** An inbox handler's event leaves the broker only if it is committed, a duplicate, parked, or counted as skipped. */
export function describeSettlementRule(subject: RuleSubject): void {
  const { name, mayLack, open, sizeLimit, decorators = ['@EventPattern', '@MessagePattern'] } = subject;

  describe.skipIf(mayLack).each(decorators)(`on ${name}, an event for a %s handler`, (decorator) => {
    async function start(options?: object, ...others: MethodDecorator[]) {
      const queue = await open();
      const subscribe = decorator === '@MessagePattern' ? MessagePattern(queue.pattern) : on(queue.pattern);
      const shipping = inboxController('shipping', queue.decorator ?? subscribe, PLACED, ...others);
      const consumer = await startConsumer(queue.consumer(options), [shipping]);
      const expectEmptyBroker = async () => {
        await expect.poll(queue.remaining).toBe(0);
        await consumer.close();
        expect(await queue.remaining()).toBe(0);
      };
      return { queue, work: shipping.work, expectEmptyBroker, ...consumer };
    }

    it('is retried after a failure, and its duplicate is not handled', async () => {
      const { queue, work, committed, expectEmptyBroker } = await start();
      work.mockRejectedValueOnce(new Error('out of stock'));
      const envelope = await publish(queue, UNORDERED);
      await expect.poll(committed).toHaveLength(1);
      await publish(queue, envelope);
      await publish(queue);
      await expect.poll(committed).toHaveLength(2);
      await expectEmptyBroker();
      expect(work).toHaveBeenCalledTimes(3);
    });

    it.each(['the handler', 'a guard'])('is parked if %s keeps failing, and can be redriven', async (culprit) => {
      let isBroken = true;
      const guard = { canActivate: () => !(isBroken && culprit === 'a guard') };
      const { queue, work, parked, committed, logged, expectEmptyBroker } = await start({}, UseGuards(guard));
      work.mockImplementation(() => (isBroken ? Promise.reject(new Error('out of stock')) : undefined));
      const { id } = await publish(queue);
      const error = expect.stringMatching(/out of stock|Forbidden/);
      await expect.poll(() => parked.list()).toMatchObject([{ messageId: id, error }]);
      isBroken = false;
      expect((await parked.redrive()).failed).toEqual([]);
      expect(await committed()).toEqual(['shipping']);
      await expectEmptyBroker();
      expect(logged(/during or after settlement|crashed/)).toEqual([]);
    });

    it('is committed after an outage of the database', async () => {
      const { queue, database, health, committed, expectEmptyBroker } = await start();
      await shutOut(database);
      for (let count = 0; count < 5; count += 1) await publish(queue, { aggregateId: randomUUID() });
      await expect.poll(() => JSON.stringify(health())).toContain('cannot use its database');
      await letInAgain(database);
      await expect.poll(committed).toHaveLength(5);
      await expectEmptyBroker();
    });

    it('is counted if its type is skipped, and the first of each type is logged', async () => {
      const { queue, health, logged, expectEmptyBroker } = await start();
      for (const type of ['order.paid', 'order.paid', 'order.lost']) await publish(queue, { type });
      await expect.poll(health).toMatchObject({ status: 'up', ignored: 3 });
      expect(logged(/skipping|^error/).sort()).toEqual([
        expect.stringMatching(/^log: skipping .* type="order.lost" source=/),
        expect.stringMatching(/^log: skipping .* type="order.paid" source=/),
      ]);
      await expectEmptyBroker();
    });

    if (sizeLimit === undefined) return;
    it("is parked if it exceeds Nest's size limit, and can be redriven", async () => {
      const { queue, work, parked, committed, health, expectEmptyBroker } = await start(sizeLimit);
      await publish(queue, { ...LARGE, type: 'order.paid' });
      const { id } = await publish(queue, LARGE);
      const error = expect.stringContaining('maxMessageSize');
      await expect.poll(() => parked.list()).toMatchObject([{ messageId: id, eventType: 'order.placed', error }]);
      expect(work).not.toHaveBeenCalled();
      await expect.poll(health).toMatchObject({ ignored: 1 });
      await parked.redrive();
      expect(await committed()).toEqual(['shipping']);
      await expectEmptyBroker();
    });
  });

  if (sizeLimit === undefined) return;
  describe.skipIf(mayLack)(`on ${name}, a message above Nest's size limit`, () => {
    it('is parked for each consumer without being parsed, even after an outage', async () => {
      const queue = await open();
      const ordinary = controller('Metrics', on(queue.pattern));
      const consumers = ['audit', 'shipping'].map((consumer) => inboxController(consumer, on(queue.pattern)));
      const { parked, database, logged, committed } = await startConsumer(queue.consumer(sizeLimit), [
        ordinary,
        ...consumers,
      ]);
      const event = { specversion: '1.0', id: randomUUID(), source: '/orders', type: 'order.placed', sequence: '1' };
      const body = JSON.stringify({ ...event, data: LARGE.payload });
      const parse = vi.spyOn(JSON, 'parse');
      onTestFinished(() => parse.mockRestore());
      await shutOut(database);
      await queue.publishRaw(body);
      await expect.poll(() => logged(/could not record/)).not.toEqual([]);
      await letInAgain(database);
      await expect.poll(() => parked.list()).toHaveLength(2);
      expect(parse.mock.calls.filter(([text]) => text === body)).toEqual([]);
      await parked.redrive();
      expect(await committed()).toEqual(['audit', 'shipping']);
      expect(ordinary.work).not.toHaveBeenCalled();
    });
  });
}
