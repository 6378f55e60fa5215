import { OutboxHealthService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { resolveDestination } from '../../../../libs/outbox/src/core/config/resolve-destination.js';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';

describe('a rate limit', () => {
  let queue: OutboxQueue;
  beforeEach(async () => {
    queue = await startOutboxQueue();
  });
  afterEach(() => queue.close());

  it('is shared by all dispatchers, and waiting for it spends no attempt', async () => {
    await queue.database.query(`create table claimed (at timestamptz default now());
      create function note() returns trigger language plpgsql as 'begin insert into claimed default values; return null; end';
      create trigger note after update of attempts on outbox_delivery for each row execute function note()`);
    await queue.emitUnordered(100);
    await queue.emitOrdered('o', 50);
    const transport = new MemoryTransport();
    const options = { transport, maxAttempts: 1, rateLimit: { limit: 50, intervalMs: 500 } };
    await Promise.all([1, 2, 3].map(() => new BareDispatcher({ store: queue.openStore(), ...options }).drain()));
    expect(transport.received.map(({ attempt }) => attempt)).toEqual(Array(150).fill(1));
    const [row] = await queue.database.query(
      `select max((select count(*) from claimed b where b.at >= a.at and b.at < a.at + '499 ms'))::int as most from claimed a`,
    );
    expect(row?.most).toBeLessThanOrEqual(50);
  });

  it('applies at once when it is raised', async () => {
    await queue.emitUnordered(5);
    const withLimit = (rateLimit: { limit: number; intervalMs: number }) =>
      new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport(), rateLimit });
    expect(await withLimit({ limit: 1, intervalMs: 3_600_000 }).dispatchOnce()).toMatchObject({ delivered: 1 });
    expect(await withLimit({ limit: 100, intervalMs: 1000 }).drain()).toMatchObject({ delivered: 4 });
  });

  it('keeps health up while overdue events wait for the limit', async () => {
    await queue.emitUnordered(2);
    await queue.database.query("update outbox_delivery set available_at = now() - interval '2 minutes'");
    const health = queue.module.get(OutboxHealthService);
    expect(await health.check()).toMatchObject({ status: 'down' });
    const rateLimit = { limit: 1, intervalMs: 3_600_000 };
    await new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport(), rateLimit }).dispatchOnce();
    expect(await health.check()).toMatchObject({ status: 'up' });
  });

  it('does not block dispatchOnce(), and a drain() that waits for the limit resolves at shutdown', async () => {
    await queue.emitUnordered(3);
    const rateLimit = { limit: 1, intervalMs: 3_600_000 };
    const dispatcher = new BareDispatcher({ store: queue.openStore(), transport: new MemoryTransport(), rateLimit });
    expect(await dispatcher.dispatchOnce()).toMatchObject({ delivered: 1 });
    const drained = dispatcher.drain();
    expect(await dispatcher.dispatchOnce()).toBeUndefined();
    dispatcher.startDraining();
    expect(await drained).toMatchObject({ claimed: 0 });
    expect(await queue.deliveries()).toMatchObject([{ attempts: 0 }, { attempts: 0 }]);
  });
});

it.each([
  100,
  null,
  {},
  { limit: 0 },
  { limit: 1.5 },
  { limit: '5' },
  { limit: 5, intervalMs: -1 },
  { limit: 5, interval: 60 },
])('the rate limit %j is rejected with the name of the option', (rateLimit) => {
  expect(() => resolveDestination('d', { transport: new MemoryTransport(), rateLimit: rateLimit as never })).toThrow(
    'destinations.d.rateLimit',
  );
});
