import { randomUUID } from 'node:crypto';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { ChildProgram } from '../../support/child-process.js';
import { environmentOf } from '../../support/dispatcher-process.js';
import { diedAt, dieInside, startDoomed } from './crash-window-doomed.js';
import { type CrashScene, startCrashScene } from './crash-window-scene.js';

describe('when a dispatcher process is killed', { timeout: 60_000 }, () => {
  let scene: CrashScene;
  beforeAll(async () => {
    scene = await startCrashScene();
  });
  afterAll(() => scene.close());
  afterEach(() => scene.expectNothingElseChanged());

  const start = (dieAt?: string): ChildProgram =>
    startDoomed(scene.queue.database, 'dispatcher', {
      dieAt,
      env: environmentOf(scene.queue.database, scene.receiver, { TAKES_BATCHES: true, LEASE_MS: 60_000 }),
    });
  const dieAfterClaim = (): Promise<void> => diedAt(scene.queue.database, start('after claim'), 'after claim');
  const dieInClaim = (ending: 'abandon' | 'complete'): Promise<void> =>
    dieInside(scene.queue.database, { operation: 'UPDATE', afterRows: 1, ending }, start);

  const expectSentAndShippedOnce = async (ids: readonly string[]): Promise<void> => {
    expect(scene.sent(ids).toSorted()).toEqual(ids.toSorted());
    expect((await scene.shipped(ids)).toSorted()).toEqual(ids.toSorted());
    expect(await scene.undone(ids)).toEqual([]);
  };
  const expectDeliveredWhenTheLeaseEnds = async (ids: readonly string[]): Promise<void> => {
    for (const delivery of await scene.undone(ids))
      expect(delivery).toMatchObject({ status: 0, attempts: 1, isLeased: true });
    await scene.deliver();
    expect(scene.sent(ids)).toEqual([]);
    await scene.passTime();
    await scene.deliver();
    await expectSentAndShippedOnce(ids);
  };

  it('a claim that PostgreSQL rolls back spends no attempt, and the next dispatcher delivers immediately', async () => {
    const ids = await scene.place(3);
    await dieInClaim('abandon');
    for (const delivery of await scene.undone(ids))
      expect(delivery).toMatchObject({ status: 0, attempts: 0, token: '0', hasLease: false });
    await scene.deliver();
    await expectSentAndShippedOnce(ids);
  });

  it('a claim that PostgreSQL still commits spends an attempt, and the next dispatcher delivers after the lease expires', async () => {
    const ids = await scene.place(3);
    await dieInClaim('complete');
    await expectDeliveredWhenTheLeaseEnds(ids);
  });

  it('a claim whose result was never received spends an attempt, and the next dispatcher delivers after the lease expires', async () => {
    const ids = await scene.place(3);
    await dieAfterClaim();
    await expectDeliveredWhenTheLeaseEnds(ids);
  });

  it('the events of a claimed aggregate wait until the lease expires, and are then delivered in order', async () => {
    const aggregate = randomUUID();
    const claimed = await scene.queue.emitOrdered(aggregate, 2);
    await diedAt(scene.queue.database, start('after ordered-claim'), 'after ordered-claim');
    const ids = [...claimed, ...(await scene.queue.emitOrdered(aggregate, 2))];
    await scene.deliver();
    expect(scene.sent(ids)).toEqual([]);
    expect((await scene.undone(ids)).map(({ attempts }) => attempts)).toEqual([1, 1, 0, 0]);

    await scene.passTime();
    await scene.deliver();
    expect(scene.sent(ids)).toEqual(ids);
    expect(await scene.shipped(ids)).toEqual(ids);
  });
});
