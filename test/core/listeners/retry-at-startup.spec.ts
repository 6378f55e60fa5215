import { Logger } from '@nestjs/common';
import { OutboxDispatcher, RetryLaterError } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { describe, expect, it, vi } from 'vitest';
import { DispatchLog } from '../../../libs/outbox/src/core/dispatch/diagnostics/dispatch-log.js';
import { eventually } from '../../support/eventually.js';
import { sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications();
const COMMAND = 'outbox events retry --destination mail --reason';

async function deploy(options = {}, error?: Error, outbox = {}) {
  const listener = recordingListener('mail', { transaction: false, ...options });
  listener.work = () => error && Promise.reject(error);
  const app = await start({ providers: [listener.provider], outbox: { ...automatic(), ...outbox } });
  const query = (sql: string) => app.get(DataSource).query(sql);
  return { app, listener, query, dispatcher: app.get(OutboxDispatcher) };
}

/** Leaves the events as the default schedule has them at minute 9: six attempts, and the next at minute 23. */
async function failForNineMinutes({ count = 1, options = {} } = {}) {
  const old = await deploy(options, new Error('a bug'));
  await sell(old.app, count);
  await old.dispatcher.drain();
  await old.query(`update outbox_delivery
    set attempts = 6, failed_at = now() - interval '9 minutes', available_at = now() + interval '14 minutes'`);
  return old;
}

describe('a dispatcher that starts', () => {
  it('retries the failed events of a listener', async () => {
    await failForNineMinutes({ count: 40 });
    const { listener } = await deploy({}, undefined, { dispatcher: {} });
    await eventually(() => expect(listener.calls).toHaveLength(40));
    expect(logs.join()).not.toContain(COMMAND);
  });

  it('retries all of them in its first drain()', async () => {
    await failForNineMinutes({ count: 250 });
    expect(await (await deploy()).dispatcher.drain()).toMatchObject({ delivered: 250 });
  });

  it('leaves none of these retries to a process that still has the bug', async () => {
    const old = await failForNineMinutes({ count: 100 });
    const { listener, dispatcher } = await deploy();
    const finish = listener.block();
    const drained = dispatcher.drain();
    await eventually(() => expect(listener.running).toBe(32));
    expect(await old.dispatcher.drain()).toMatchObject({ claimed: 0 });
    finish();
    expect(await drained).toMatchObject({ delivered: 100 });
  });

  it('makes retries due no faster than the rate limit lets it claim them', async () => {
    const { query } = await failForNineMinutes({ count: 40 });
    const { listener } = await deploy({ rateLimit: { limit: 1, intervalMs: 600_000 } }, undefined, { dispatcher: {} });
    await eventually(() => expect(listener.calls).toHaveLength(1));
    const due = await query('select from outbox_delivery where available_at <= now() and lease_until is null');
    // Concurrent claims make one due each. Without a rate limit, a claim would make 16 due.
    expect(due.length).toBeLessThan(8);
  });

  it('retries all of them under a rate limit', async () => {
    await failForNineMinutes({ count: 40 });
    expect(await (await deploy({ rateLimit: { limit: 100 } })).dispatcher.drain()).toMatchObject({ delivered: 40 });
  });

  it('retries them while new events use the whole rate limit', async () => {
    const old = await failForNineMinutes({ count: 4 });
    await sell(old.app, 40);
    const { dispatcher, query } = await deploy({ rateLimit: { limit: 10 } });
    for (let claims = 0; claims < 10; claims += 1) {
      await query("update outbox_destination set resume_at = 'epoch'");
      await dispatcher.dispatchOnce();
    }
    expect(await query('select from outbox_delivery where available_at > now()')).toEqual([]);
  });

  it.each([0, 9])('stays one attempt ahead if an outage has held an event up after %i attempts', async (attempts) => {
    const { query, dispatcher } = await failForNineMinutes();
    await query(`update outbox_delivery
      set attempts = ${attempts}, history = null, available_at = now(), failed_at = now() - interval '26 hours'`);
    await dispatcher.dispatchOnce();
    for (const _ of [1, 2, 3, 4, 5, 6]) await (await deploy({}, new Error('a bug'))).dispatcher.dispatchOnce();
    // The first delays are so short that they can pass during the test.
    const [row] = await query('select status, attempts from outbox_delivery');
    expect(row.status).toBe(0);
    expect(row.attempts).toBeGreaterThanOrEqual(attempts + 2);
    expect(row.attempts).toBeLessThanOrEqual(Math.max(5, attempts + 2));
  });

  it('gets at most one attempt ahead of the schedule, and then logs the command that retries', async () => {
    await failForNineMinutes();
    expect(await (await deploy({}, new Error('a bug'))).dispatcher.drain()).toMatchObject({ retried: 1 });
    expect(logs.join()).not.toContain(COMMAND);
    expect(await (await deploy()).dispatcher.drain()).toMatchObject({ claimed: 0 });
    expect(logs.filter((line) => line.includes(COMMAND))).toEqual([expect.stringContaining('count=1')]);
  });

  it('names its schema in that command, so that it retries the events of no other outbox', () => {
    const logger = new Logger();
    const warn = vi.spyOn(logger, 'warn').mockReturnValue();
    new DispatchLog(logger, 'mail', '"shop"').retriesWait({ left: 1, examined: 1, hasMore: false });
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(`${COMMAND} fixed --schema shop`));
  });

  it('retries no later than the schedule would have, if an unrelated start has used the early attempt', async () => {
    const { query } = await failForNineMinutes();
    await (await deploy({}, new Error('a bug'))).dispatcher.drain();
    await (await deploy()).dispatcher.drain();
    const due = await query('select extract(epoch from available_at - failed_at)::int as seconds from outbox_delivery');
    expect(due).toEqual([{ seconds: 2 + 10 + 30 + 120 + 300 + 900 }]);
  });

  it.each([{ backoff: () => 60_000 }, { retryCapMs: 3_600_000, retryBaseMs: 3_600_000 }, { maxAttempts: 7 }])(
    'keeps the time of a retry, or of the last attempt, that was chosen with %o',
    async (options) => {
      await failForNineMinutes({ options });
      expect(await (await deploy(options)).dispatcher.drain()).toMatchObject({ claimed: 0 });
      expect(logs.join()).toContain(COMMAND);
    },
  );

  it.each([
    [6, 1],
    [9, 0],
  ])('lets 11 attempts outlast a day: after attempt %i it retries %i events', async (attempts, delivered) => {
    const options = { maxAttempts: 11 };
    const { query } = await failForNineMinutes({ options });
    await query(`update outbox_delivery set attempts = ${attempts}, failed_at = now() - interval '5 hours'`);
    expect(await (await deploy(options)).dispatcher.drain()).toMatchObject({ delivered });
  });

  it('leaves a deferred event alone, even if it has failed before', async () => {
    const { listener, dispatcher, query } = await failForNineMinutes();
    listener.work = () => Promise.reject(new RetryLaterError('not yet', 600_000));
    await query('update outbox_delivery set available_at = now()');
    expect(await dispatcher.drain()).toMatchObject({ deferred: 1 });
    expect(await (await deploy()).dispatcher.drain()).toMatchObject({ claimed: 0 });
    expect(logs.join()).not.toContain(COMMAND);
  });
});
