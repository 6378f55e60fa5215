import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { JETSTREAM, KAFKA, type Queue, RABBITMQ, REDIS, SQS_FIFO } from '../../core/inbox/order/brokers.js';
import { openLedger, publish } from '../../core/inbox/order/ledger.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { SeededRandom } from '../../support/seeded-random.js';
import { IS_LONG_RUN } from '../../support/shipping-effects.js';

const AGGREGATES = IS_LONG_RUN ? 2000 : 60;
const PUBLISHERS = 4;
const PATIENT = { timeout: IS_LONG_RUN ? 600_000 : 120_000, interval: IS_LONG_RUN ? 500 : 50 };

/** The events of even aggregates are numbered. Those of odd ones have the default order, and no sequence. */
async function publishAggregate(queue: Queue, id: number): Promise<void> {
  const steps = [1, 2, 3].map((position) => `${id}:${position}`);
  if (id % 2 === 0) return publish(queue, ...steps);
  for (const step of steps) {
    const event = outgoingEvent({ aggregateId: String(id), sequence: undefined, isOrdered: true, payload: { step } });
    expect(await publishOne(queue.transport, event)).toEqual({ kind: 'delivered' });
  }
}

describe(`${AGGREGATES} aggregates with 3 events, with and without a sequence, two consumers, uneven handler times and 5% failures`, () => {
  for (const broker of [RABBITMQ, KAFKA, REDIS, JETSTREAM, SQS_FIFO]) {
    it.skipIf(broker.mayLack)(
      `${broker.name}: no effect is out of order`,
      { timeout: 2 * PATIENT.timeout },
      async () => {
        const [queue, ledger] = [await broker.open(), await openLedger()];
        const random = new SeededRandom(20);
        const [first, second] = [{ calls: 0 }, { calls: 0 }];
        let failures = 0;
        const start = (tally: { calls: number }) =>
          ledger.start(queue.consumer({ concurrency: 10, activeConsumer: true }), {
            async work() {
              tally.calls += 1;
              const fails = random.chance(0.05);
              await sleep(random.chance(0.1) ? 50 : random.between(0, 3));
              if (!fails) return;
              failures += 1;
              throw new Error('failed');
            },
          });
        const replaced = await start(first);
        await start(second);

        const publishing = Array.from({ length: PUBLISHERS }, async (_, offset) => {
          for (let id = offset; id < AGGREGATES; id += PUBLISHERS) await publishAggregate(queue, id);
        });
        // A restart under load makes a standby consumer take over.
        await expect.poll(() => first.calls + second.calls, PATIENT).toBeGreaterThan(AGGREGATES);
        await replaced.close();
        await Promise.all([start({ calls: 0 }), ...publishing]);
        await expect.poll(async () => new Set(await ledger.effects()).size, PATIENT).toBe(3 * AGGREGATES);

        const effects = await ledger.effects();
        const last = new Map<unknown, number>();
        const outOfOrder = effects.filter((step) => {
          const [id, position] = step.split(':');
          const expected = (last.get(id) ?? 0) + 1;
          last.set(id, Number(position));
          return Number(position) !== expected;
        });
        const counts = { effects: effects.length, outOfOrder: outOfOrder.length };
        if (IS_LONG_RUN)
          process.stdout.write(`${broker.name} ${JSON.stringify({ ...counts, failures, first, second })}\n`);
        expect(counts).toEqual({ effects: 3 * AGGREGATES, outOfOrder: 0 });
        expect(failures).toBeGreaterThan(0);
      },
    );
  }
});
