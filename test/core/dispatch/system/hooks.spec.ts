import {
  DeliveryError,
  type DestinationOptions,
  type OutboxHooks,
  type PublishOutcome,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, it, onTestFinished, vi } from 'vitest';
import { resolveOptions } from '../../../../libs/outbox/src/core/config/resolved-options.js';
import { detachHooks, UnfinishedWork } from '../../../../libs/outbox/src/core/support/background.js';
import { eventually } from '../../../support/eventually.js';
import { mustClaim, startOutboxQueue } from '../../../support/outbox-queue.js';
import { startRecordingServer } from '../../../support/recording-server.js';

const error = new RangeError('out of stock');
const throwing = (): never => {
  throw error;
};
const rejecting = {
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  publish: async () => throwing(),
};
const spies = () => ({
  onDelivered: vi.fn(),
  onFailed: vi.fn(),
  onDeadLettered: vi.fn(),
  onCircuitOpened: vi.fn(),
  onCircuitClosed: vi.fn(),
});

async function start(memory: DestinationOptions, hooks?: OutboxHooks) {
  const queue = await startOutboxQueue({ outbox: { destinations: { memory }, hooks } });
  onTestFinished(() => queue.close());
  const drainUntil = (check: () => unknown) => eventually(() => queue.dispatcher.drain().then(check));
  return { ...queue, drainUntil };
}

it('hooks get each failure and the dead letter, with the original error', async () => {
  const hooks = spies();
  const queue = await start({ transport: rejecting, maxAttempts: 3, backoff: () => 0 }, hooks);
  const [eventId] = await queue.emitUnordered(1);
  await queue.drainUntil(() => expect(hooks.onDeadLettered).toHaveBeenCalledOnce());
  expect(hooks.onFailed.mock.calls).toMatchObject([[{ attempt: 1, error }], [{ attempt: 2, error }]]);
  expect(hooks.onDeadLettered.mock.lastCall).toMatchObject([
    { destination: 'memory', eventId, attempt: 3, envelope: { id: eventId } },
  ]);
  expect(hooks.onDeadLettered.mock.lastCall?.[0].error).toBe(error);
  expect(hooks.onDelivered).not.toHaveBeenCalled();
});

it('hooks get a DeliveryError if the transport reports only a text', async () => {
  const hooks = spies();
  const transport = new MemoryTransport({
    respond: (): PublishOutcome => ({ kind: 'dead', error: 'unknown account' }),
  });
  const queue = await start({ transport }, hooks);
  await queue.emitUnordered(1);
  await queue.drainUntil(() => expect(hooks.onDeadLettered).toHaveBeenCalledOnce());
  const reported: unknown = hooks.onDeadLettered.mock.lastCall?.[0].error;
  expect(reported).toBeInstanceOf(DeliveryError);
  expect(reported).toMatchObject({ code: 'OUTBOX_DELIVERY', message: 'unknown account' });
});

it('an outage and its recovery call onCircuitOpened, onCircuitClosed and onDelivered once each', async () => {
  const hooks = spies();
  const gone = await startRecordingServer();
  await gone.close();
  const queue = await start(
    { transport: new HttpTransport({ url: gone.url, requireInbox: false }), pauseBaseMs: 20, pauseCapMs: 20 },
    hooks,
  );
  const [eventId] = await queue.emitUnordered(1);
  await eventually(async () => {
    await queue.dispatcher.dispatchOnce();
    expect(hooks.onFailed.mock.calls.length).toBeGreaterThan(2);
  });
  const back = await startRecordingServer(undefined, Number(new URL(gone.url).port));
  onTestFinished(() => back.close());
  await queue.drainUntil(() => expect(hooks.onDelivered.mock.calls).toMatchObject([[{ eventId }]]));
  expect(hooks.onCircuitOpened.mock.calls).toMatchObject([
    [{ destination: 'memory', error: { code: 'ECONNREFUSED' } }],
  ]);
  expect(hooks.onCircuitClosed.mock.calls).toEqual([[{ destination: 'memory' }]]);
});

it('onDeadLettered of a hooks provider is called for an event whose leases all expired, and for an unreadable event', async () => {
  const hooks = new (class Reporter {
    readonly ids: string[] = [];
    onDeadLettered({ eventId }: { eventId: string }) {
      this.ids.push(eventId);
    }
  })();
  const queue = await start({ transport: new MemoryTransport(), maxAttempts: 2 }, hooks);
  const ids = await queue.emitUnordered(1);
  for (const _ of [1, 2])
    await mustClaim(queue.openStore(), { maxAttempts: 2, mayIsolate: true }).then(queue.expireLeases);
  ids.push(...(await queue.emitUnordered(1)));
  await queue.database.query('delete from outbox_event where id = $1', [ids[1]]);
  await queue.drainUntil(() => expect(hooks.ids).toEqual(ids));
});

it.each([
  ['throws', throwing],
  ['rejects', async () => throwing()],
  ['never returns', () => new Promise(() => undefined)],
])('a hook that %s does not affect delivery', async (_, hook) => {
  const onDelivered = vi.fn(hook);
  const queue = await start({ transport: new MemoryTransport() }, { onDelivered });
  await queue.emitOrdered('o', 250);
  expect(await queue.dispatcher.drain()).toMatchObject({ claimed: 250, delivered: 250 });
  await eventually(() => expect(onDelivered).toHaveBeenCalledTimes(250));
});

it('backoff chooses the delay from the attempt and the error', async () => {
  const backoff = vi.fn(() => 7_200_000);
  const queue = await start({ transport: rejecting, backoff });
  await queue.emitUnordered(1);
  await queue.dispatcher.drain();
  expect(backoff.mock.calls).toMatchObject([[{ attempt: 1, error }]]);
  expect((await queue.deliveries())[0]?.dueInMs).toBeGreaterThan(7_000_000);
});

it('a negative backoff, such as the time until a past date, means now', async () => {
  const queue = await start({ transport: rejecting, retryBaseMs: 60_000, backoff: () => -5000 });
  await queue.emitUnordered(1);
  await queue.dispatcher.dispatchOnce();
  const [row] = await queue.deliveries();
  expect(row?.error).not.toContain('backoff');
  expect(row?.dueInMs).toBeLessThanOrEqual(0);
});

it.each([throwing, async () => throwing(), () => Number.NaN, () => 1e300, () => '5'])(
  'an unusable backoff falls back to the default and shows in the error: %s',
  async (backoff) => {
    const transport = new MemoryTransport({ respond: (): PublishOutcome => ({ kind: 'retry', error: 'busy' }) });
    const queue = await start({ transport, backoff: backoff as never });
    await queue.emitUnordered(1);
    await queue.dispatcher.dispatchOnce();
    const [row] = await queue.deliveries();
    expect(row).toMatchObject({ status: 0, attempts: 1, error: expect.stringMatching(/^busy \("backoff" /) });
    expect(row?.dueInMs).toBeLessThanOrEqual(2200);
  },
);

it.each([{ onDead: throwing }, { onFailed: 'log' }, throwing, null])(
  'the hooks %o are rejected at startup',
  (hooks) => {
    const options = { destinations: { a: { transport: new MemoryTransport() } }, routes: [], hooks: hooks as never };
    expect(() => resolveOptions(options)).toThrow('"hooks');
  },
);

it('a failing hook is logged once a minute, for each hook and application', async () => {
  const now = vi.spyOn(performance, 'now');
  onTestFinished(() => now.mockRestore());
  const calls = new UnfinishedWork();
  const lines: string[] = [];
  const application = () => detachHooks({ one: throwing, other: throwing }, calls, (line) => lines.push(line));
  const [first, second] = [application(), application()];
  const linesAt = async (ms: number): Promise<string[]> => {
    now.mockReturnValue(ms);
    for (const hook of [first.one, first.one, first.other, second.one]) hook();
    await calls.finish(60_000);
    return lines.splice(0);
  };

  const logged = await linesAt(0);
  expect(logged).toEqual(['one', 'other', 'one'].map((name) => `hook failed hook="${name}" error="${error}"`));
  expect(await linesAt(59_999)).toEqual([]);
  expect(await linesAt(60_000)).toEqual(logged);
});
