import { type OnOutboxEventOptions, OutboxDispatcher } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DestinationDispatch } from '../../../libs/outbox/src/core/dispatch/destination-dispatch.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { sell, useApplications } from './listener-app.js';
import { automatic, type RecordingListener, recordingListener } from './recording-listener.js';

const THREE_TIMEOUTS = JSON.stringify(Array(3).fill({ at: new Date(), error: 'no response within 60000 ms' }));
const { start } = useApplications();

/** Listeners with the names 0, 1, …, and one with the name `healthy`. */
async function startListeners(poolSize: number, count: number, options: OnOutboxEventOptions = {}) {
  const listeners = Array.from({ length: count }, (_, index) => recordingListener(String(index), options));
  const healthy = recordingListener('healthy');
  const providers = [...listeners, healthy].map(({ provider }) => provider);
  const app = await start({ outbox: automatic(), typeOrm: { poolSize }, providers });
  const query = (sql: string, ...values: unknown[]) => app.get(DataSource).query(sql, values);
  const dispatch = () => app.get(OutboxDispatcher).dispatchOnce();
  /** Queues an event for each of these listeners. Other deliveries are not due. */
  async function queue(names: readonly unknown[], history = THREE_TIMEOUTS) {
    await query("update outbox_delivery set available_at = now() + interval '1 day' where lease_until is null");
    const [{ last }] = await query('select coalesce(max(id), 0) as last from outbox_delivery');
    await sell(app);
    await query('delete from outbox_delivery where id > $1 and destination <> all ($2)', last, names.map(String));
    const attempts = JSON.parse(history).length;
    await query('update outbox_delivery set attempts = $2, history = $3 where id > $1', last, attempts, history);
  }
  return {
    listeners,
    healthy,
    query,
    queue,
    dispatch,
    running: () => listeners.filter(({ running }) => running > 0).length,
    /** Dispatches a call with the longest limit for one listener. */
    ask: (index: number) => queue([index]).then(dispatch),
    /** Starts such a call, which has its turn until the returned function makes it fail. */
    async hold(index: number) {
      const listener = listeners[index] as RecordingListener;
      const failed = gate();
      onTestFinished(failed.open);
      listener.work = () => failed.opened.then(() => Promise.reject(new Error('reset')));
      await queue([index]);
      const runs = vi.spyOn(DestinationDispatch.prototype, 'dispatchOnce');
      onTestFinished(() => runs.mockRestore());
      const dispatched = dispatch();
      await eventually(() => expect(listener.running).toBe(1));
      // A late claim for another listener would take the next event while `queue` is still preparing it.
      await eventually(() =>
        expect(runs.mock.settledResults.filter(({ type }) => type === 'incomplete')).toHaveLength(1),
      );
      return async () => {
        failed.open();
        await dispatched;
      };
    },
  };
}

describe('listeners that hang for the fourth time', () => {
  it.each([
    [5, 4],
    [10, 9],
    [3, 2],
  ])('leave a slot to a healthy listener (a pool of %i, %i listeners)', async (poolSize, count) => {
    const { listeners, query, queue, dispatch, running } = await startListeners(poolSize, count);
    const finishes = listeners.map((listener) => listener.block());
    await queue([...listeners.keys()]);
    const retries = dispatch();
    const deferred = "select attempts from outbox_delivery where last_error like 'deferred%'";
    await eventually(async () => expect([running(), await query(deferred)]).toEqual([count - 1, [{ attempts: 3 }]]));

    await queue(['healthy'], '[]');
    expect(await dispatch()).toMatchObject({ delivered: 1 });
    for (const finish of finishes) finish();
    expect(await retries).toMatchObject({ delivered: count - 1, deferred: 1 });
  });

  it('get their turn if there is only one slot', async () => {
    const { ask } = await startListeners(2, 1);
    expect(await ask(0)).toMatchObject({ delivered: 1 });
  });

  it('all run at once if they have no transaction', async () => {
    const { listeners, queue, dispatch, running } = await startListeners(3, 4, { transaction: false });
    const finishes = listeners.map((listener) => listener.block());
    await queue([...listeners.keys()]);
    const retries = dispatch();
    await eventually(() => expect(running()).toBe(4));
    for (const finish of finishes) finish();
    expect(await retries).toMatchObject({ delivered: 4 });
  });
});

describe('the only turn of two slots', () => {
  it('goes to the listener that has waited longest', async () => {
    const { ask, hold } = await startListeners(3, 3);
    const end = await hold(0);
    for (const index of [2, 1]) expect(await ask(index)).toMatchObject({ deferred: 1 });
    await end();
    for (const index of [0, 1]) expect(await ask(index)).toMatchObject({ deferred: 1 });
    expect(await ask(2)).toMatchObject({ delivered: 1 });
    expect(await ask(0)).toMatchObject({ deferred: 1 });
    expect(await ask(1)).toMatchObject({ delivered: 1 });
    expect(await ask(0)).toMatchObject({ retried: 1 });
  });

  it('is kept for only 30 seconds for a listener whose events have gone', async () => {
    const { ask, hold } = await startListeners(3, 3);
    const end = await hold(0);
    await ask(1);
    await end();
    expect(await ask(2)).toMatchObject({ deferred: 1 });
    const now = performance.now.bind(performance);
    const later = vi.spyOn(performance, 'now').mockImplementation(() => now() + 30_000);
    onTestFinished(() => later.mockRestore());
    expect(await ask(2)).toMatchObject({ delivered: 1 });
  });

  it('is not needed by a listener whose turn has succeeded', async () => {
    const { ask, hold } = await startListeners(3, 2);
    expect(await ask(1)).toMatchObject({ delivered: 1 });
    const end = await hold(0);
    expect(await ask(1)).toMatchObject({ delivered: 1 });
    await end();
  });
});
