import { randomUUID } from 'node:crypto';
import { Test } from '@nestjs/testing';
import { type InboxMessage, InboxService, ParkedMessageService } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { closedAfterTest, PATIENT } from '../../../brokers/shared/server-harness.js';
import { gate } from '../../../support/gate.js';
import { publishOne } from '../../transport/transport-events.js';
import { JETSTREAM, RABBITMQ, REDIS } from './brokers.js';
import { eventOf, openLedger, publish } from './ledger.js';
import { STORES } from './stores.js';

const STALE = { error: expect.stringMatching(/is stale.*--allow-out-of-order/) };

describe.each(Object.entries(STORES))('without "onStale", an inbox on %s', (_, imports) => {
  async function start() {
    const app = await closedAfterTest(await Test.createTestingModule({ imports: await imports() }).compile()).init();
    return (sequence: unknown, atMs: number, more: object = {}, onStale?: InboxMessage['onStale']) => {
      const place = { source: '/orders', aggregateType: 'order', aggregateId: 'a', sequence };
      const event = { id: randomUUID(), type: 'changed', payload: {}, createdAt: new Date(atMs), ...place, ...more };
      return app
        .get(InboxService)
        .process({ consumer: 'ledger', event, onStale }, async () => undefined)
        .then(
          ({ outcome }) => outcome,
          ({ code }) => code,
        );
    };
  }

  it("rejects a stale event, and applies a restored producer's new one", async () => {
    const deliver = await start();
    expect([await deliver(4, 40), await deliver(3, 30)]).toEqual(['processed', 'NON_RETRYABLE']);
    expect([await deliver(2, 100), await deliver(3, 110)]).toEqual(['processed', 'processed']);
  });

  it('applies an older event that is unordered or has no usable sequence', async () => {
    const deliver = await start();
    await deliver(4, 40);
    expect(await deliver(3, 30, { isOrdered: false })).toBe('processed');
    for (const sequence of [undefined, null, 'third', 1.5]) expect(await deliver(sequence, 30)).toBe('processed');
    expect(await deliver(3, 30, {}, 'apply')).toBe('processed');
  });

  it("applies a stale event with an operator's permission for it, and keeps its position", async () => {
    const deliver = await start();
    const allowed = (id: string) => ({ id, headers: { 'allow-out-of-order': id } });
    await deliver(4, 40);
    expect(await deliver(1, 10, allowed('one'))).toBe('processed');
    expect(await deliver(2, 20, { headers: allowed('one').headers })).toBe('NON_RETRYABLE');
    expect(await deliver(2, 20, allowed('two'), 'park')).toBe('processed');
    expect(await deliver(3, 30, allowed('three'), 'skip')).toBe('duplicate');
    expect(await deliver(2, 100, allowed('restored'), 'park')).toBe('processed');
  });
});

for (const broker of [REDIS, JETSTREAM]) {
  it.skipIf(broker.mayLack)(`${broker.name}: an event that another replica has overtaken is parked`, async () => {
    const [queue, ledger] = [await broker.open(), await openLedger()];
    const [received, resume] = [gate(), gate()];
    const guard = (step: string) => {
      received.open();
      return step !== 'a:1' || resume.opened.then(() => true);
    };
    await publish(queue, 'a:1');
    const slow = await ledger.start(queue.consumer({ activeConsumer: false }), { guard });
    await received.opened;
    await ledger.start(queue.consumer({ activeConsumer: false }), { guard });
    await publish(queue, 'a:2');
    await expect.poll(ledger.effects, PATIENT).toEqual(['a:2']);
    resume.open();
    await expect.poll(() => slow.get(ParkedMessageService).list(), PATIENT).toMatchObject([STALE]);
    expect(await ledger.effects()).toEqual(['a:2']);
  });
}

describe.skipIf(RABBITMQ.mayLack)('RabbitMQ', () => {
  it('a parked event that a later one has passed is redriven only with permission', async () => {
    const [queue, ledger] = [await RABBITMQ.open(), await openLedger()];
    let isBroken = true;
    const work = (step: string) => isBroken && step === 'a:1' && Promise.reject(new Error('failed'));
    const service = await ledger.start(queue.consumer(), { work, inbox: { parkAfter: 1 } });
    const parked = service.get(ParkedMessageService);
    await publish(queue, 'a:1', 'a:2');
    await expect.poll(() => parked.release({}), PATIENT).toBe(1);
    await expect.poll(ledger.effects, PATIENT).toEqual(['a:2']);
    isBroken = false;

    expect((await parked.redrive()).failed).toHaveLength(1);
    expect(await parked.list()).toMatchObject([STALE]);
    expect((await parked.redrive({}, {}, { allowOutOfOrder: true })).processed).toHaveLength(1);
    expect(await ledger.effects()).toEqual(['a:2', 'a:1']);
    expect(await parked.operations({ limit: 1 })).toMatchObject([{ details: { allowOutOfOrder: true } }]);
  });

  it.each([
    [undefined, ['a:2'], [STALE]],
    ['apply', ['a:2', 'a:1'], []],
  ] as const)('one consumer name on two queues has one position (onStale: %s)', async (onStale, effects, parked) => {
    const [payments, shipments, ledger] = [await RABBITMQ.open(), await RABBITMQ.open(), await openLedger()];
    const service = await ledger.start(payments.consumer(), { consumer: { onStale } });
    await ledger.start(shipments.consumer(), { consumer: { onStale } });
    const [paid, shipped] = [eventOf('a:1'), eventOf('a:2')];
    await publishOne(shipments.transport, shipped);
    await expect.poll(ledger.effects, PATIENT).toEqual(['a:2']);
    await publishOne(payments.transport, paid);
    await expect.poll(() => service.get(ParkedMessageService).list(), PATIENT).toMatchObject(parked);
    await expect.poll(ledger.effects, PATIENT).toEqual(effects);
  });
});
