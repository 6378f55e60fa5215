import { expect, it, onTestFinished } from 'vitest';
import {
  destinationReceiver,
  type ReceiverStore,
} from '../../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import { claimRequest, DESTINATION, finalization, type StoreUnderTest } from '../../../support/store-under-test.js';
import { SeededRandom } from '../../../system/simulation/seeded-random.js';
import { openInMemoryStore } from './delivery-store-contract-memory.js';
import { openPostgresStore } from './delivery-store-contract-postgres.js';

const receiver = destinationReceiver(DESTINATION);

/** Emits, claims and reports random outcomes. Returns everything that the store said about failures. */
async function run(store: StoreUnderTest, seed: number): Promise<unknown[]> {
  const random = new SeededRandom(seed);
  const said: unknown[] = [];
  await store.reset();
  const receivers = store.breakers as ReceiverStore;
  await store.deliveries.prepare(DESTINATION);
  for (let round = 0; round < 80; round += 1) {
    await store.passTime(random.pick([1000, 1000, 60_000, 600_000]));
    if (random.chance(0.4)) await store.emit({});
    const answer = await store.deliveries.claim(claimRequest({ batchSize: 1, maxAttempts: 1000 }));
    if (answer.kind === 'nothing' && answer.isProbe) await receivers.giveProbeBack(DESTINATION);
    const [delivery] = answer.kind === 'claimed' ? answer.claim.deliveries : [];
    if (answer.kind !== 'claimed' || delivery === undefined) continue;
    const { claim } = answer;
    const { isProbe, atMs = 0 } = claim;
    said.push([atMs, claim.isFailing, delivery.failedAtMs]);
    await store.passTime(1000);
    const { id } = delivery;
    if (random.chance(0.35)) {
      said.push(await receivers.noteDelivery(DESTINATION, ''));
      await receivers.close(DESTINATION);
      await store.deliveries.finalize(claim, finalization({ delivered: [id] }));
      continue;
    }
    const failure = { destination: DESTINATION, isProbe, error: 'failed' };
    const note = {
      ...failure,
      receiver,
      count: 1,
      queuedAtMs: atMs - delivery.ageMs,
      isDown: random.chance(0.3),
    };
    said.push(await receivers.noteFailure(note));
    if (isProbe || random.chance(0.3)) await receivers.trip({ ...failure, baseMs: 500, capMs: 500, jitter: 1 });
    const waits = {
      id,
      delayMs: 1000,
      refundAttempt: true,
      error: 'failed',
      receiver: '',
    };
    const dies = { id, error: 'failed', blocksKey: false };
    await store.deliveries.finalize(
      claim,
      finalization(random.chance(0.7) ? { rescheduled: [waits] } : { dead: [dies] }),
    );
  }
  return said;
}

it('the simulated store gives the same failure streaks as PostgreSQL', { timeout: 120_000 }, async () => {
  const postgres = await openPostgresStore();
  onTestFinished(() => postgres.close());
  for (const seed of [1, 2, 3, 4]) {
    const said = await run(postgres, seed);
    expect(said.length).toBeGreaterThan(50);
    expect(await run(openInMemoryStore('delete'), seed)).toEqual(said);
  }
});
