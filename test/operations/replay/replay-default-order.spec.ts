import { ReplayService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it } from 'vitest';
import { changed, OrderChanged, startOrderApp } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { OrderNoted, step } from '../../support/outbox-app.js';

describe.each(['delete', 'keep', 'archive'] as const)('a replay with completion %s', (completion) => {
  it('sends events without a sequence in the order of their emits, and none passes a failing one', async () => {
    const app = await startOrderApp({ outbox: { completion } });
    const slow = await app.begin();
    await slow.emit(changed('a', 1));
    await app.emit(step('a', 2), changed('a', 3));
    await slow.commit();
    expect(await app.delivered()).toEqual([2, 3, 1]);
    app.memory.clear();

    expect(await app.module.get(ReplayService).replay({ aggregateType: 'order' }, byHand)).toBe(3);
    await app.emit(changed('a', 4));
    app.answers.push({ kind: 'retry', error: 'busy', retryAfterMs: 3_600_000 });
    expect(await app.delivered()).toEqual([]);
    await app.makeDue();
    expect(await app.delivered()).toEqual([1, 2, 3, 4]);
  });

  it('does not order them at a destination that has opted out', async () => {
    const destinations = {
      memory: { transport: new MemoryTransport() },
      mail: { transport: new MemoryTransport(), ordered: false },
    };
    const routes = [{ events: [OrderChanged, OrderNoted], to: ['memory', 'mail'] }];
    const app = await startOrderApp({ outbox: { completion, destinations, routes } });
    await app.emit(changed('a', 1));
    await app.delivered();
    for (const destination of ['memory', 'mail'])
      expect(await app.module.get(ReplayService).replay({ destination }, byHand)).toBe(1);
    const ordered = await app.database.query('select destination from outbox_delivery where ordering_key is not null');
    expect(ordered).toEqual([{ destination: 'memory' }]);
  });
});
