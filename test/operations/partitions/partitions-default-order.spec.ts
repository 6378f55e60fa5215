import { PartitionService, ReplayService } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { changed, startOrderApp } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { makeDay, partitionOf } from '../../support/partitioned-log.js';

it('events keep their order through the conversion of the log, and in each kind of partition', async () => {
  const app = await startOrderApp();
  await app.emit(changed('a', 1));
  expect(await app.module.get(PartitionService).partition()).toBe('partitioned');
  const slow = await app.begin();
  await slow.emit(changed('a', 3));
  await app.emit(changed('a', 2));
  await slow.commit();
  expect(await app.delivered()).toEqual([1, 2, 3]);

  // An id beyond the existing days moves an event to the default partition, and from there to a new one.
  const laterId = `${(Date.now() + 30 * 86_400_000).toString(16).padStart(12, '0')}70008000000000000000`;
  await app.database.query("update outbox_event set id = $1 where payload ->> 'step' = '2'", [laterId]);
  await makeDay(app, -30);
  expect(await app.database.query(`select ordered_for from ${partitionOf(-30)}`)).toEqual([
    { ordered_for: ['memory'] },
  ]);

  app.memory.clear();
  await app.module.get(ReplayService).replay({ aggregateType: 'order' }, byHand);
  app.answers.push({ kind: 'retry', error: 'busy', retryAfterMs: 3_600_000 });
  expect(await app.delivered()).toEqual([]);
  await app.makeDue();
  expect(await app.delivered()).toEqual([1, 3, 2]);
});
