import { once } from 'node:events';
import { RetryLaterError, type Transport } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished } from 'vitest';
import { BareDispatcher } from '../../support/bare-dispatcher.js';
import { startOutboxQueue } from '../../support/outbox-queue.js';

it('a RetryLaterError that a transport throws after its timeout spends an attempt, and keeps its delay', async () => {
  const queue = await startOutboxQueue();
  onTestFinished(() => queue.close());
  await queue.emitUnordered(1);
  const transport: Transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    async publish(_, signal) {
      await once(signal, 'abort');
      throw new RetryLaterError('quota exceeded', 3_600_000);
    },
  };
  await new BareDispatcher({ store: queue.openStore(), transport, publishTimeoutMs: 200 }).dispatchOnce();
  expect(
    await queue.database.query(
      "select attempts, available_at > now() + interval '59 minutes' as waits from outbox_delivery",
    ),
  ).toEqual([{ attempts: 1, waits: true }]);
});
