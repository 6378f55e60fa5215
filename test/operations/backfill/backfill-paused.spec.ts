import { DestinationService, ReplayService } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { changed } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { step } from '../../support/outbox-app.js';
import { CONFIRMED, startLate } from './late-destination.js';

const numbersTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);

async function startPaused() {
  const app = await startLate();
  const destinations = app.module.get(DestinationService);
  await destinations.pause('late', byHand);
  return {
    ...app,
    destinations,
    /** Resumes, and returns the steps that each aggregate has received. */
    async resume(): Promise<Record<string, number[]>> {
      await destinations.resume('late', byHand);
      await app.received();
      const steps: Record<string, number[]> = {};
      for (const { envelope } of app.late.accepted)
        steps[envelope.aggregateId] = [...(steps[envelope.aggregateId] ?? []), Object(envelope.payload).step];
      return steps;
    },
  };
}

describe.each([
  { type: 'order.changed', event: changed },
  { type: 'order.step', event: step },
])('a backfill of $type into a paused destination', { timeout: 120_000 }, ({ type, event }) => {
  const filter = { destination: 'late', types: [type] };

  it('merges the missed events with those that wait, also across batches', async () => {
    const app = await startPaused();
    const mixed = (id: string, last: number) =>
      numbersTo(last).map((number) => (number % 3 === 2 ? app.asLive(event(id, number)) : event(id, number)));
    await app.emit(...mixed('a', 7), ...mixed('long', 800), event('quiet', 1));
    expect(await app.backfills.preview(filter)).toMatchObject({ count: 539, outOfOrder: 0 });
    expect(await app.backfill(filter)).toEqual({ queued: 539, outOfOrder: 0, unsettled: 0 });
    await app.emitLive(event('a', 8));
    expect(await app.resume()).toEqual({ a: numbersTo(8), long: numbersTo(800), quiet: [1] });
  });

  it('keeps the order of aggregates that go on emitting', async () => {
    const app = await startPaused();
    const ids = ['a', 'b', 'c'];
    for (const id of ids) await app.emit(event(id, 1), app.asLive(event(id, 2)), event(id, 3));
    let isDone = false;
    const traffic = ids.map(async (id) => {
      let last = 3;
      while (!isDone) await app.emitLive(event(id, ++last));
      return [id, numbersTo(last)];
    });
    // A counter that an emit holds leaves its aggregate to a repetition.
    await expect.poll(() => app.backfill(filter)).toMatchObject({ outOfOrder: 0, unsettled: 0 });
    isDone = true;
    const emitted = Object.fromEntries(await Promise.all(traffic));
    expect(await app.resume()).toEqual(emitted);
  });

  it('leaves out an event if a newer one was delivered, also if a replay has queued that again', async () => {
    const app = await startLate();
    await app.emit(event('a', 1), app.asLive(event('a', 2)));
    await app.received();
    await app.module.get(DestinationService).pause('late', byHand);
    expect(await app.module.get(ReplayService).replay({ destination: 'late' }, byHand)).toBe(1);
    expect(await app.backfill(filter)).toEqual({ queued: 0, outOfOrder: 1, unsettled: 0 });
  });

  it('leaves out the rest if the newer event is delivered in the meantime', async () => {
    const app = await startPaused();
    await app.emit(event('a', 1), event('a', 2), app.asLive(event('a', 3)));
    // A batch looks at recent events itself, and recognizes them by their ids.
    const old = (column: string) => `${column} = overlay(${column}::text placing '00' from 1)::uuid`;
    await app.database.query(`update outbox_event set ${old('id')}; update outbox_delivery set ${old('event_id')}`);
    let resumed: Promise<unknown> | undefined;
    const onProgress = () => {
      resumed ??= app.resume();
    };
    await app.backfill(filter, { perSecond: 1, onProgress });
    await resumed;
    const { a = [] } = await app.resume();
    expect(a).toEqual(a.toSorted());
    expect(a).toEqual(expect.arrayContaining([1, 3]));
  });
});

it('the command suggests a resume only when nothing is left to repeat', { timeout: 120_000 }, async () => {
  const app = await startPaused();
  await app.emit(step('a', 1), step('b', 1));
  const open = app.dataSource.createQueryRunner();
  await open.startTransaction();
  await app.outbox.emit(open.manager, app.asLive(step('a', 2)));
  const backfill = () => app.cli('backfill', 'late', '--type', 'order.step', ...CONFIRMED);
  const incomplete = await backfill();
  await open.commitTransaction().finally(() => open.release());
  expect(incomplete).toMatchObject({ code: 1, err: expect.not.stringContaining('outbox resume') });
  expect(await backfill()).toMatchObject({ code: 0, err: expect.stringContaining('outbox resume late') });
});

it('only "pause --new" accepts an unknown name, and "--replaces" needs a paused one', async () => {
  const app = await startLate();
  expect(await app.cli('pause', 'later', ...CONFIRMED)).toMatchObject({ code: 2 });
  expect(await app.cli('pause', 'x'.repeat(101), '--new', ...CONFIRMED)).toMatchObject({ code: 2 });
  expect(await app.cli('pause', 'later', '--new', ...CONFIRMED)).toMatchObject({ code: 0, out: 'later is paused.\n' });
  await app.emit(changed('a', 1));
  expect(await app.cli('backfill', 'late', '--replaces', 'memory', ...CONFIRMED)).toMatchObject({
    code: 2,
    err: expect.stringContaining('"memory" is not a paused destination'),
  });
});
