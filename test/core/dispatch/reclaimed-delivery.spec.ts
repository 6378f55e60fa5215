import type { Transport } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { startOutboxQueue } from '../../support/outbox-queue.js';

it('a delivery that its process claims again while it waits for a slot is published once', async () => {
  const slots = gate();
  const acquireSlot = vi.fn(() => slots.opened.then(() => () => undefined));
  const publish = vi.fn<Transport['publish']>(async () => [{ kind: 'delivered' }]);
  const capabilities = { batch: false, keepsOrderPerKey: false, deduplicates: false };
  const transport: Transport = { capabilities, acquireSlot, publish };
  const queue = await startOutboxQueue({ outbox: { destinations: { memory: { transport, leaseMs: 600_000 } } } });
  onTestFinished(() => queue.close());
  onTestFinished(slots.open);
  await queue.emitUnordered(1);

  const first = queue.dispatcher.dispatchOnce();
  await eventually(() => expect(acquireSlot).toHaveBeenCalledTimes(1));
  await queue.expireLeases();
  const second = queue.dispatcher.dispatchOnce();
  await eventually(() => expect(acquireSlot).toHaveBeenCalledTimes(2));
  slots.open();
  await Promise.all([first, second]);

  expect(publish).toHaveBeenCalledTimes(1);
  expect(await queue.deliveries()).toEqual([]);
});
