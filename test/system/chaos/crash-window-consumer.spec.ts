import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { diedAt, dieInside, startDoomed } from './crash-window-doomed.js';
import { type CrashScene, startCrashScene } from './crash-window-scene.js';

describe('a crash of the receiving application', { timeout: 60_000 }, () => {
  let scene: CrashScene;
  let ids: readonly string[];
  let outcomes: (string | undefined)[];
  beforeAll(async () => {
    scene = await startCrashScene();
  });
  afterAll(() => scene.close());
  afterEach(() => scene.expectNothingElseChanged());

  const handOn: CrashScene['handOn'] = async (request) => {
    const answer = await scene.handOn(request);
    outcomes.push(answer === 'reset' ? answer : (answer.headers['inbox-outcome'] ?? 'processed'));
    return answer;
  };
  const place = async (): Promise<void> => {
    outcomes = [];
    scene.receiver.answerWith(handOn);
    ids = await scene.place(1);
  };
  const startDoomedShipping = async (dieAt?: string) => {
    const doomed = startDoomed(scene.queue.database, 'crash-consumer', { dieAt });
    const [, url] = /^listens (.*)$/.exec(await doomed.waitForLine(/^listens/, 30_000)) ?? [];
    scene.shipAt(url);
    return doomed;
  };
  const recorded = async (): Promise<number> =>
    (await scene.queue.database.query('select from processed_events where event_id = any ($1)', [ids])).length;
  /** The sender has recorded that it got no response, and an attempt is spent. */
  const expectNoAnswer = async (): Promise<void> => {
    expect(outcomes).toEqual(['reset']);
    expect(await scene.undone(ids)).toMatchObject([{ status: 0, attempts: 1, hasLease: false }]);
  };
  const dieAt = async (point: string): Promise<void> => {
    await place();
    const doomed = await startDoomedShipping(point);
    await scene.deliver();
    await diedAt(scene.queue.database, doomed, point);
    await expectNoAnswer();
  };
  const dieInCommit = async (ending: 'abandon' | 'complete'): Promise<void> => {
    await place();
    let sending: Promise<void> | undefined;
    await dieInside(scene.queue.database, { operation: 'INSERT', ending }, async () => {
      const doomed = await startDoomedShipping();
      sending = scene.deliver();
      return doomed;
    });
    await sending;
    await expectNoAnswer();
  };
  const deliverAgain = async (): Promise<void> => {
    scene.shipAt();
    await scene.passTime();
    await scene.deliver();
    expect(await scene.undone(ids)).toEqual([]);
    expect(await scene.shipped(ids)).toEqual(ids);
    expect(await recorded()).toBe(1);
  };
  /** Neither record nor effect is there; the next delivery is processed. */
  const expectUntouchedThenProcessed = async (): Promise<void> => {
    expect([await recorded(), await scene.shipped(ids)]).toEqual([0, []]);
    await deliverAgain();
    expect(outcomes).toEqual(['reset', 'processed']);
  };
  /** Record and effect are there; the next delivery is a duplicate. */
  const expectProcessedThenDuplicate = async (): Promise<void> => {
    expect([await recorded(), await scene.shipped(ids)]).toEqual([1, ids]);
    await deliverAgain();
    expect(outcomes).toEqual(['reset', 'duplicate']);
  };

  it('a crash before the inbox record is written stores nothing, and the next delivery is processed', async () => {
    await dieAt('before record');
    await expectUntouchedThenProcessed();
  });

  it("a crash between the inbox record and the handler's write stores nothing, and the next delivery is processed", async () => {
    await dieAt('before shipment');
    await expectUntouchedThenProcessed();
  });

  it("a crash between the handler's write and COMMIT stores nothing, and the next delivery is processed", async () => {
    await dieAt('before commit');
    await expectUntouchedThenProcessed();
  });

  it('a crash during a COMMIT that PostgreSQL aborts stores nothing, and the next delivery is processed', async () => {
    await dieInCommit('abandon');
    await expectUntouchedThenProcessed();
  });

  it('a crash during a COMMIT that PostgreSQL completes ships once, and the next delivery is a duplicate', async () => {
    await dieInCommit('complete');
    await expectProcessedThenDuplicate();
  });

  it('a crash before the result of COMMIT arrives ships once, and the next delivery is a duplicate', async () => {
    await dieAt('after commit');
    await expectProcessedThenDuplicate();
  });

  it('a crash between COMMIT and the HTTP response ships once, and the next delivery is a duplicate', async () => {
    await dieAt('before answer');
    await expectProcessedThenDuplicate();
  });
});
