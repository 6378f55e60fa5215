import { InboxHealthService, RetryLaterError } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { closedAfterTest, PATIENT } from '../../../brokers/shared/server-harness.js';
import { gate } from '../../../support/gate.js';
import { startTcpProxy } from '../../../support/tcp-proxy.js';
import { JETSTREAM, RABBITMQ, REDIS, withoutSequences } from './brokers.js';
import { openLedger, publish } from './ledger.js';

const STEPS = ['a:1', 'a:2', 'a:3', 'a:4', 'a:5'];

for (const broker of [RABBITMQ, REDIS, JETSTREAM].flatMap((one) => [one, withoutSequences(one)])) {
  describe.skipIf(broker.mayLack)(`the active consumer of ${broker.name}`, () => {
    it.each(['closes', 'is cut off'])('hands its unfinished events over in order when it %s', async (end) => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const proxy = closedAfterTest(await startTcpProxy(queue.url));
      const first = await ledger.start(queue.consumer({ activeConsumer: true, url: proxy.through(queue.url) }), {
        work: (step) => step === 'a:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
      });
      await publish(queue, ...STEPS.slice(0, 3), 'b:1');
      await expect.poll(ledger.effects, PATIENT).toEqual(['b:1']);
      await ledger.start(queue.consumer({ activeConsumer: true }));
      if (end === 'closes') await first.close();
      else proxy.refuse(/^/);
      await publish(queue, ...STEPS.slice(3));
      await expect.poll(ledger.effects, PATIENT).toHaveLength(6);
      expect(await ledger.effects()).toEqual(['b:1', ...STEPS]);
    });
  });
}

for (const broker of [REDIS, JETSTREAM]) {
  it.skipIf(broker.mayLack)(
    `${broker.name}: the active consumer applies events that a disconnected process had received before it applies later events`,
    async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const resume = gate();
      const started = gate();
      await publish(queue, 'b:1');
      await ledger.start(queue.consumer({ activeConsumer: true }), {
        work() {
          started.open();
          return resume.opened;
        },
      });
      await started.opened;
      // Like a former active consumer, this one receives without the lease.
      const proxy = closedAfterTest(await startTcpProxy(queue.url));
      await ledger.start(queue.consumer({ url: proxy.through(queue.url) }), {
        work: (step) => step !== 'c:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
      });
      await publish(queue, ...STEPS.slice(0, 3), 'c:1');
      await expect.poll(ledger.effects, PATIENT).toEqual(['c:1']);
      proxy.refuse(/^/);
      await publish(queue, ...STEPS.slice(3));
      resume.open();
      await expect.poll(ledger.effects, PATIENT).toHaveLength(7);
      expect(await ledger.effects()).toEqual(['c:1', 'b:1', ...STEPS]);
    },
  );
}

it.skipIf(JETSTREAM.mayLack)('JetStream: health is down while another process keeps an earlier message', async () => {
  const [queue, ledger] = [await JETSTREAM.open(), await openLedger()];
  await publish(queue, 'a:1', 'b:1');
  const other = await ledger.start(queue.consumer(), {
    work: (step) => step === 'a:1' && Promise.reject(new RetryLaterError('not here', 3_600_000)),
  });
  await expect.poll(ledger.effects, PATIENT).toEqual(['b:1']);
  const service = await ledger.start(queue.consumer({ activeConsumer: true, stalledAfterMs: 1 }));
  await expect
    .poll(() => JSON.stringify(service.get(InboxHealthService).check()), PATIENT)
    .toContain('earlier messages');
  await other.close();
  await expect.poll(ledger.effects, PATIENT).toEqual(['b:1', 'a:1']);
});
