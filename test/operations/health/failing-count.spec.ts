import { InboxBacklogService, ParkedMessageService, RetryLaterError } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { PATIENT } from '../../brokers/shared/server-harness.js';
import { REDIS } from '../../core/inbox/order/brokers.js';
import { openLedger, publish } from '../../core/inbox/order/ledger.js';

describe.skipIf(REDIS.mayLack)('the count of failing messages', () => {
  it.each([
    ['a failure', new Error('not yet')],
    ['a deferral', new RetryLaterError('not yet', 1)],
  ])('is zero once the messages succeed after %s', async (_, error) => {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    const tried = new Set<string>();
    const work = async (step: string): Promise<void> => {
      if (tried.has(step)) return;
      tried.add(step);
      throw error;
    };
    await publish(queue, 'a:1', 'b:1', 'c:1', 'd:1');
    const service = await ledger.start(queue.consumer(), { work });
    await expect.poll(ledger.effects, PATIENT).toHaveLength(4);
    expect(await service.get(InboxBacklogService).read()).toMatchObject([{ processed: 4, failing: 0, parked: 0 }]);
  });

  it('is zero after a redrive', async () => {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    let isBroken = true;
    const work = async (): Promise<void> => {
      if (isBroken) throw new Error('broken');
    };
    await publish(queue, 'a:1');
    const service = await ledger.start(queue.consumer(), { work, inbox: { parkAfter: 2 } });
    const backlog = () => service.get(InboxBacklogService).read();
    await expect.poll(backlog, PATIENT).toMatchObject([{ failing: 0, parked: 1 }]);
    isBroken = false;
    await service.get(ParkedMessageService).redrive();
    expect(await backlog()).toMatchObject([{ processed: 1, failing: 0, parked: 0 }]);
  });
});
