import type { InboxSource } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { outgoingEvent, publishOne } from '../../transport/transport-events.js';
import { JETSTREAM, RABBITMQ, REDIS } from './brokers.js';
import { openLedger } from './ledger.js';

/** Only the source knows the position of an event. */
const source: InboxSource = {
  read({ json }) {
    const payload = json.data ?? json;
    const [aggregateId, sequence] = payload.step.split(':');
    return { id: payload.step, type: 'order.placed', payload, aggregateType: 'order', aggregateId, sequence };
  },
};

const AS_DOCUMENTED = { concurrency: 20, activeConsumer: true };

for (const broker of [RABBITMQ, REDIS, JETSTREAM]) {
  describe.skipIf(broker.mayLack)(`events with a source on ${broker.name}`, () => {
    it('keep their order when they are redelivered after a restart', async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const steps = Array.from({ length: 30 }, (_, index) => `a:${index + 1}`);
      for (const step of steps) {
        await publishOne(queue.transport, outgoingEvent({ sequence: undefined, payload: { step } }));
      }
      let calls = 0;
      const work = () => {
        calls += 1;
        throw new Error('a downstream service is down');
      };
      const first = await ledger.start(queue.consumer(AS_DOCUMENTED), { consumer: { source }, work });
      await expect.poll(() => calls, PATIENT).toBeGreaterThan(1);
      await first.close();

      await ledger.start(queue.consumer(AS_DOCUMENTED), { consumer: { source } });
      await expect.poll(ledger.effects, PATIENT).toHaveLength(steps.length);
      expect(await ledger.effects()).toEqual(steps);
    });
  });
}
