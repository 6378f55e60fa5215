import { setTimeout as wait } from 'node:timers/promises';
import type { Claim, Finalization } from '../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { QueueStore } from './outbox-queue.js';
import type { SeededRandom } from './seeded-random.js';

export interface StoreWitness {
  claimed(claim: Claim): void;
  finalizing(claim: Claim, outcomes: Finalization): void;
  unblocking(ids: readonly string[]): void;
}

/**
 * The connection of a dispatcher in trouble: responses get lost after the statement was executed, renewals fail for a
 * whole claim, and outcomes are written long after the lease is over, as by a process that was paused.
 */
export function unreliable(
  store: QueueStore,
  random: SeededRandom,
  leaseMs: number,
  witness: StoreWitness,
): QueueStore {
  const withoutRenewals = new Set<string>();
  return {
    breakers: store.breakers,
    prepare: (destination) => store.prepare(destination),
    async claim(request) {
      const answer = await store.claim(request);
      if (answer.kind !== 'claimed') return answer;
      if (random.chance(0.02)) throw new Error('the answer to the claim was lost');
      if (random.chance(0.1)) withoutRenewals.add(answer.claim.token);
      witness.claimed(answer.claim);
      return answer;
    },
    async renewHeld(claim, ids, forMs) {
      if (withoutRenewals.has(claim.token)) throw new Error('the renewal did not get through');
      return store.renewHeld(claim, ids, forMs);
    },
    finalize: (claim, outcomes) => store.finalize(claim, outcomes),
    sweep: (destination, perReceiver) => store.sweep(destination, perReceiver),
    refundFollowers: (destination, keys) => store.refundFollowers(destination, keys),
    findUntried: (destination) => store.findUntried(destination),
    retryEarly: (request) => store.retryEarly(request),
    countWaitingRetries: (destination, times) => store.countWaitingRetries(destination, times),
    markIsolated: (claim, id) => store.markIsolated(claim, id),
    refundRate: (destination, ms) => store.refundRate(destination, ms),
    async finalizeMany(groups, request) {
      if (random.chance(0.03)) await wait(leaseMs * 1.5);
      for (const { claim, outcomes } of groups) witness.finalizing(claim, outcomes);
      const both = await store.finalizeMany(groups, request);
      if (random.chance(0.03)) throw new Error('the answer to the finalize was lost');
      if (both.answer?.kind === 'claimed') witness.claimed(both.answer.claim);
      return both;
    },
    async unblock(ids) {
      witness.unblocking(ids);
      await store.unblock(ids);
    },
  };
}
