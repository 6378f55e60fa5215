import { setTimeout as sleep } from 'node:timers/promises';
import { type InboxSource, RetryLaterError } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { JETSTREAM, RABBITMQ, REDIS, withoutSequences } from './brokers.js';
import { openLedger, publish } from './ledger.js';

const BROKERS = [RABBITMQ, REDIS, JETSTREAM];

for (const broker of [...BROKERS, ...BROKERS.map(withoutSequences)]) {
  describe.skipIf(broker.mayLack)(`ordered events over ${broker.name}, one consumer`, () => {
    it('take effect in order when guards and handlers take uneven times', async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const steps = Array.from({ length: 30 }, (_, index) => `a:${index + 1}`);
      await publish(queue, ...steps);
      await ledger.start(queue.consumer({ concurrency: 20 }), {
        guard: (step) => !step.endsWith('1') || sleep(50, true),
        work: (step) => step.endsWith('5') && sleep(50),
      });
      await expect.poll(ledger.effects, PATIENT).toHaveLength(30);
      expect(await ledger.effects()).toEqual(steps);
    });

    it.each(['handler', 'guard', 'deferral'])(
      'wait while an earlier event of their aggregate is retried (cause: %s), and unrelated events still run',
      async (cause) => {
        const [queue, ledger] = [await broker.open(), await openLedger()];
        let failing = 'a:1';
        await publish(queue, 'a:1', 'a:2', 'a:3', 'a', 'b:1');
        await ledger.start(queue.consumer(), {
          guard: (step) => cause !== 'guard' || step !== failing,
          work(step) {
            if (step === failing) throw cause === 'deferral' ? new RetryLaterError('not yet', 20) : new Error('failed');
          },
        });
        await expect.poll(ledger.effects, PATIENT).toEqual(expect.arrayContaining(['a', 'b:1']));
        failing = '';
        await expect.poll(ledger.effects, PATIENT).toHaveLength(5);
        expect((await ledger.effects()).slice(2)).toEqual(['a:1', 'a:2', 'a:3']);
      },
    );
  });
}

for (const broker of BROKERS) {
  describe.skipIf(broker.mayLack)(`numbered events over ${broker.name}, one consumer`, () => {
    it('keep the order that a custom source reports', async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      await publish(queue, 'a1', 'a2', 'a3', 'b1');
      const source: InboxSource = {
        read({ json: payload }) {
          const [aggregateId, sequence] = payload.step;
          return {
            id: payload.step,
            type: 'order.placed',
            payload,
            aggregateType: 'order',
            aggregateId,
            sequence: BigInt(sequence),
          };
        },
      };
      await ledger.start(queue.consumer(), {
        consumer: { source },
        async work(step) {
          if (step === 'a1' && !(await ledger.effects()).includes('b1')) throw new Error('failed');
        },
      });
      await expect.poll(ledger.effects, PATIENT).toHaveLength(4);
      expect(await ledger.effects()).toEqual(['b1', 'a1', 'a2', 'a3']);
    });

    it('do not deadlock when an older event arrives after a newer event that waits for it', async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      await publish(queue, 'a:2', 'a:3', 'a:1');
      await ledger.start(queue.consumer(), {
        async work(step) {
          if (step === 'a:2' && !(await ledger.effects()).includes('a:1')) throw new Error('a:1 is missing');
        },
      });
      await expect.poll(ledger.effects, PATIENT).toHaveLength(3);
      expect(await ledger.effects()).toEqual(['a:1', 'a:2', 'a:3']);
    });
  });
}
