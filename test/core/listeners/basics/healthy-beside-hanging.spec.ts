import { OutboxDispatcher, OutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterEach, expect, it, vi } from 'vitest';
import { eventually } from '../../../support/eventually.js';
import { sell, useApplications } from '../listener-app.js';
import { automatic, recordingListener } from '../recording-listener.js';

const { start } = useApplications();
afterEach(() => void vi.useRealTimers());

@OutboxEvent('user.registered', { aggregate: 'user', aggregateId: 'id' })
class UserRegistered {
  id = 'ada';
}

it.each([
  { when: 'at default settings', seconds: 60 },
  { when: 'if the same events keep hanging', timeouts: 2, seconds: 300 },
  { when: 'with timeoutMs', options: { timeoutMs: 30_000 }, seconds: 30 },
  { when: 'with publishTimeoutMs', options: { publishTimeoutMs: 20_000 }, seconds: 120 },
  { when: 'with one connection for listeners', poolSize: 2, timeouts: 3, seconds: 900 },
])(
  'hanging listeners delay a healthy one for $seconds s $when',
  async ({ options, poolSize = 10, timeouts = 0, seconds }) => {
    const hanging = Array.from({ length: poolSize - 1 }, (_, index) => recordingListener(`import-${index}`, options));
    const healthy = recordingListener('welcome', {}, UserRegistered);
    const providers = [...hanging, healthy].map(({ provider }) => provider);
    const outbox = automatic();
    const acquireSlot = vi.spyOn(outbox.listeners.transport, 'acquireSlot');
    const app = await start({ outbox, typeOrm: { poolSize }, providers });
    const query = (sql: string, ...values: unknown[]) => app.get(DataSource).query(sql, values);
    const finishes = hanging.map((listener) => listener.block());
    await sell(app);
    const history = Array(timeouts).fill({ at: new Date(), error: 'no response within 60000 ms' });
    await query('update outbox_delivery set attempts = $1, history = $2', timeouts, JSON.stringify(history));

    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
    const dispatches = [app.get(OutboxDispatcher).dispatchOnce()];
    try {
      await eventually(() => expect(hanging.filter(({ running }) => running === 0)).toEqual([]));
      await app.get(OutboxService).transaction(() => app.get(OutboxService).emit(new UserRegistered()));
      dispatches.push(app.get(OutboxDispatcher).dispatchOnce());
      await eventually(() => expect(acquireSlot).toHaveBeenCalledWith('welcome', expect.anything()));
      expect(healthy.calls).toEqual([]);
      vi.advanceTimersByTime(seconds * 1000);
      await eventually(() => expect(healthy.calls).toMatchObject([{ number: 1 }]));
    } finally {
      for (const finish of finishes) finish();
      await Promise.all(dispatches);
    }
  },
);
