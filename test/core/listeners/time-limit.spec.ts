import { type OnOutboxEventOptions, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { gate } from '../../support/gate.js';
import { routedTo, type Setup, sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const MINUTE_MS = 60_000;
const timeoutMs = 10 * MINUTE_MS;
const { start, logs } = useApplications();
afterEach(() => void vi.useRealTimers());

async function startMail(options: OnOutboxEventOptions, outbox: Setup['outbox'] = automatic()) {
  const listener = recordingListener('mail', options);
  const app = await start({ outbox, providers: [listener.provider] });
  const query = (sql: string) => app.get(DataSource).query(sql);
  await sell(app);

  /** Dispatches one attempt, which returns normally after this long on a simulated clock. */
  async function attemptLasting(ms: number, work?: () => Promise<unknown>) {
    const [started, finished] = [gate(), gate()];
    listener.work = async () => {
      await work?.();
      started.open();
      await finished.opened;
    };
    await makeRetriesDue(app);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
    const dispatched = app.get(OutboxDispatcher).dispatchOnce();
    await started.opened;
    vi.advanceTimersByTime(ms);
    finished.open();
    const summary = await dispatched.finally(() => vi.useRealTimers());
    return { ...summary, aborted: listener.calls.at(-1)?.signal.aborted };
  }
  return { query, attemptLasting };
}

describe('timeoutMs of a listener', () => {
  it.each<OnOutboxEventOptions>([{}, { transaction: false }, { batch: {} }])(
    'aborts the signal only when the call is given up, with %j',
    async (form) => {
      const { query, attemptLasting } = await startMail({ ...form, timeoutMs });
      expect(await attemptLasting(timeoutMs)).toMatchObject({ retried: 1, aborted: true });
      expect(await query('select last_error from outbox_delivery')).toEqual([
        { last_error: expect.stringContaining('no response within 600000 ms, which is timeoutMs') },
      ]);
      expect(await attemptLasting(9 * MINUTE_MS)).toMatchObject({ delivered: 1, aborted: false });
      expect(logs.join('\n')).not.toContain('handler stalled');
    },
  );

  it('keeps the usual lease, so that a crash is recovered as soon as without it', async () => {
    const { query, attemptLasting } = await startMail({ timeoutMs, transaction: false });
    const leases: unknown[] = [];
    const usual = "select from outbox_delivery where lease_until <= now() + interval '30 s'";
    await attemptLasting(0, async () => leases.push(...(await query(usual))));
    expect(leases).toHaveLength(1);
  });

  it('needs no publishTimeoutMs beside a short lease', async () => {
    await startMail({ timeoutMs, leaseMs: 1000 });
    expect(logs.join('\n')).not.toContain('publishTimeoutMs');
  });

  const entry = { ...automatic(), destinations: { mail: { transport: new InProcessTransport(), timeoutMs } } };
  it.each<[string, OnOutboxEventOptions, Setup['outbox'], boolean]>([
    ['applies from the listeners option', {}, automatic({ timeoutMs }), false],
    ['applies from an entry of destinations', { publishTimeoutMs: 5000 }, entry, false],
    ['overrides a more general publishTimeoutMs', { timeoutMs }, automatic({ publishTimeoutMs: 5000 }), false],
    ['overrides a publishTimeoutMs beside it', { timeoutMs, publishTimeoutMs: 5000 }, automatic(), false],
    ['yields to a more specific publishTimeoutMs', { publishTimeoutMs: 5000 }, automatic({ timeoutMs }), true],
  ])('%s', async (_title, options, outbox, aborted) => {
    const { attemptLasting } = await startMail(options, outbox);
    expect(await attemptLasting(2 * MINUTE_MS)).toMatchObject({ aborted, delivered: aborted ? 0 : 1 });
  });

  it('is checked at startup', async () => {
    await expect(startMail({ timeoutMs: 0 })).rejects.toThrow('Recorder.onEvent: options.timeoutMs is 0');
  });

  it('is refused at a destination that is not a listener', async () => {
    const started = start({ outbox: routedTo(['shop'], { transport: new MemoryTransport(), timeoutMs: 1000 }) });
    await expect(started).rejects.toThrow('destinations.shop.timeoutMs applies only to listeners');
  });
});
