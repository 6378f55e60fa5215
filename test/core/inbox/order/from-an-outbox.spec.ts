import { describe, expect, it, vi } from 'vitest';
import { PATIENT } from '../../../brokers/shared/server-harness.js';
import { OPT_OUTS, STEPS, sendSteps } from '../../../brokers/shared/step-sender.js';
import { gate } from '../../../support/gate.js';
import { JETSTREAM, KAFKA, RABBITMQ, REDIS, SQS_FIFO } from './brokers.js';
import { openLedger } from './ledger.js';

/** Includes the start of a JVM on a loaded machine. */
const WITH_SERVER_START = { timeout: 240_000 };

for (const broker of [RABBITMQ, REDIS, JETSTREAM, SQS_FIFO, KAFKA]) {
  it.skipIf(broker.mayLack)(
    `${broker.name}: events keep their order by default when the first fails at the sender and in the handler`,
    WITH_SERVER_START,
    async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      // The first call fails only when the later events could overtake it.
      const sent = gate();
      const work = vi.fn().mockImplementationOnce(() => sent.opened.then(() => Promise.reject(new Error('failed'))));
      await ledger.start(queue.consumer(), { work });
      await sendSteps(queue.transport).finally(sent.open);
      await expect.poll(ledger.effects, PATIENT).toHaveLength(STEPS.length);
      expect(await ledger.effects()).toEqual(STEPS);
      expect(work.mock.calls.map(([step]) => step)).toEqual(['a1', ...STEPS]);
    },
  );
}

// A Kafka partition and a FIFO group wait for any failing message.
for (const broker of [RABBITMQ, REDIS, JETSTREAM]) {
  describe.skipIf(broker.mayLack)(broker.name, () => {
    it.each(OPT_OUTS)('with %j, later events pass one that fails in the handler', async (options) => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      await sendSteps(queue.transport, options);
      await ledger.start(queue.consumer(), { work: (step) => step === 'a2' && Promise.reject(new Error('failed')) });
      await expect.poll(async () => (await ledger.effects()).sort(), PATIENT).toEqual(['a1', 'a3', 'a4']);
    });
  });
}
