import type { Completion } from '../../../libs/outbox/src/core/config/module-options.js';
import { FAILURES_IN_A_ROW } from '../../../libs/outbox/src/core/database/fragments.sql.js';
import type {
  Claim,
  ClaimAnswer,
  ClaimedDelivery,
  EarlyRetries,
  Finalization,
  ReapedDelivery,
  WindowRequest,
} from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type { EventEnvelope } from '../../../libs/outbox/src/core/event/envelope.js';
import type { DeliveryStore } from '../store-under-test.js';
import { passBreaker } from './in-memory-breaker-store.js';
import {
  chainsByHead,
  checkNext,
  hasEnded,
  isSpent,
  isSuspect,
  nextDueMs,
  reap,
  selectDue,
} from './in-memory-claim.js';
import { writeOutcomes } from './in-memory-finalize.js';
import type { InMemoryDelivery, InMemoryQueue } from './in-memory-queue.js';

/** The queue of deliveries without a database, with the answers of the PostgreSQL store: one contract suite has both. It has no rate limit. */
export class InMemoryDeliveryStore implements DeliveryStore {
  constructor(
    private readonly queue: InMemoryQueue,
    private readonly completion: Completion = 'delete',
  ) {}

  async prepare(destination: string): Promise<void> {
    this.queue.prepare(destination);
  }

  async claim(request: WindowRequest): Promise<ClaimAnswer> {
    const { queue } = this;
    const breaker = { ...queue.destinations.get(request.destination) };
    const passage = passBreaker(queue, request.destination, request.leaseMs);
    if (passage.kind !== 'open') return passage;
    const { taken, lastUs, isContended } = selectDue(queue, request, passage.isProbe ? 1 : Number.POSITIVE_INFINITY);
    const isFailing = queue.destinations.get(request.destination)?.failingSince !== undefined || undefined;
    const state = { isProbe: passage.isProbe, isFailing };
    if (taken.length === 0 && isContended) {
      // It does not use up the probe.
      Object.assign(queue.destinations.get(request.destination) ?? {}, breaker);
      return { kind: 'contended', madeProgress: false };
    }
    if (taken.length === 0) {
      return { kind: 'nothing', ...state, nextDueMs: nextDueMs(queue, request.destination) };
    }

    checkNext(queue, request.destination, taken);
    const leaseUntil = queue.clock() + request.leaseMs;
    const token = queue.nextToken();
    const deliveries: ClaimedDelivery[] = [];
    const reaped: ReapedDelivery[] = [];
    for (const delivery of taken) {
      if (isSpent(delivery, request)) {
        reap(delivery);
        reaped.push(toReaped(delivery));
      } else {
        const hasExpired = delivery.leaseUntil !== undefined && request.mayIsolate !== undefined;
        const expiries = hasExpired ? Math.min(delivery.expiries + 1, delivery.attempts) : 0;
        const isIsolated = isSuspect(delivery, request);
        Object.assign(delivery, { token, leaseUntil, expiries, isIsolated, attempts: delivery.attempts + 1 });
        deliveries.push(toClaimed(delivery, queue.clock()));
      }
    }
    const claim: Claim = {
      token: String(token),
      destination: request.destination,
      ...state,
      atMs: queue.clock(),
      deliveries,
      reaped,
      lastUs,
    };
    return { kind: 'claimed', claim };
  }

  async renew(claim: Claim, ids: readonly string[], leaseMs: number): Promise<number> {
    return (await this.renewHeld(claim, ids, leaseMs)).length;
  }

  async renewHeld(claim: Claim, ids: readonly string[], leaseMs: number): Promise<string[]> {
    const { queue } = this;
    const token = Number(claim.token);
    const leaseUntil = queue.clock() + leaseMs;
    const held = ids
      .flatMap((id) => queue.deliveries.get(id) ?? [])
      .filter((one) => one.token === token && one.status === 'pending' && one.leaseUntil !== undefined);
    for (const delivery of held) delivery.leaseUntil = leaseUntil;
    return held.map(({ id }) => id);
  }

  async finalize(claim: Claim, outcomes: Finalization): Promise<number> {
    const { delivered, rescheduled, dead, released } = outcomes;
    const intended = delivered.length + rescheduled.length + dead.length + released.length;
    return intended - writeOutcomes(this.queue, claim, outcomes, this.completion);
  }

  async finalizeAndClaim(
    claim: Claim,
    outcomes: Finalization,
    request: WindowRequest,
  ): Promise<{ missed: number; answer: ClaimAnswer }> {
    // Both have taken effect before the first of them is awaited.
    const [finalizing, claiming] = [this.finalize(claim, outcomes), this.claim(request)];
    return { missed: await finalizing, answer: await claiming };
  }

  async refundFollowers(destination: string, keys: readonly string[]): Promise<void> {
    const now = this.queue.clock();
    for (const one of this.queue.deliveriesOf(destination)) {
      if (!keys.includes(one.orderingKey ?? '') || (one.leaseUntil ?? now) >= now) continue;
      Object.assign(one, { attempts: Math.max(0, one.attempts - one.expiries - 1), leaseUntil: undefined });
    }
  }

  async findUntried(destination: string): Promise<number | undefined> {
    const now = this.queue.clock();
    const {
      failures = 0,
      resumeAt = 0,
      failingSince = now,
      failedCount = 0,
      isDown,
    } = this.queue.destinations.get(destination) ?? {};
    const isHeldUp = failures > 0 ? resumeAt <= now : failingSince < now - 5000;
    if (failedCount < FAILURES_IN_A_ROW || isDown || !isHeldUp) return undefined;
    const newest = [...chainsByHead(this.queue, destination).keys()].findLast(
      ({ lastError, leaseUntil }) => lastError === undefined && leaseUntil === undefined,
    );
    return newest && newest.availableAt * 1000;
  }

  async retryEarly({
    destination,
    attemptTimesMs,
    afterId,
    limit,
    dueAtMs,
  }: EarlyRetries): Promise<string | undefined> {
    const now = this.queue.clock();
    const chosen = this.waitingRetries(destination)
      .filter((one) => Number(one.id) > Number(afterId) && earliestRetry(one, attemptTimesMs) < one.availableAt)
      .slice(0, limit);
    for (const one of chosen) one.availableAt = Math.max(dueAtMs ?? now, earliestRetry(one, attemptTimesMs));
    return chosen[limit - 1]?.id;
  }

  async countWaitingRetries(destination: string, attemptTimesMs: readonly number[]) {
    const now = this.queue.clock();
    const waiting = this.waitingRetries(destination).filter(({ attempts }) => attempts > 0);
    const left = waiting.filter((one) => Math.min(one.availableAt, earliestRetry(one, attemptTimesMs)) > now + 60_000);
    return { examined: waiting.length, hasMore: false, left: left.length };
  }

  private waitingRetries(destination: string): InMemoryDelivery[] {
    return this.queue
      .deliveriesOf(destination)
      .filter((one) => one.status === 'pending' && one.awaitsReceiver && one.leaseUntil === undefined)
      .filter((one) => one.availableAt > this.queue.clock());
  }

  /** It sets nothing aside, and so has nothing to resume. */
  async sweep(destination: string, _perReceiver: number, { isUnordered = false } = {}): Promise<boolean> {
    if (!isUnordered) return false;
    for (const one of [...chainsByHead(this.queue, destination).values()].flat()) {
      if (one.envelope.sequence !== undefined || !hasEnded(one.leaseUntil, this.queue.clock())) continue;
      Object.assign(one, { orderingKey: undefined, holdsKey: false });
    }
    return false;
  }

  async unblock(ids: readonly string[]): Promise<void> {
    for (const id of ids) {
      const delivery = this.queue.deliveries.get(id);
      if (delivery?.status === 'dead') delivery.holdsKey = false;
    }
  }
}

function earliestRetry({ failedAt, attempts }: InMemoryDelivery, attemptTimesMs: readonly number[]) {
  return (failedAt ?? Infinity) + (attemptTimesMs[attempts - 1] ?? Infinity);
}

function toClaimed(delivery: InMemoryDelivery, now: number): ClaimedDelivery {
  const { id, attempts, redrives, orderingKey, createdAt, payloadBytes, expiries, isIsolated } = delivery;
  return {
    id,
    attempts,
    redrives,
    orderingKey,
    ageMs: now - createdAt,
    payloadBytes,
    expiries,
    isIsolated,
    failedAtMs: delivery.failedAt,
    receiver: undefined,
    redriveAgeMs: delivery.redrivenAt === undefined ? undefined : now - delivery.redrivenAt,
    envelope: asClaimed(delivery),
    problem: undefined,
  };
}

/** The delivery's key decides about `isOrdered`, because a sweep can have removed it. */
function asClaimed({ envelope, orderingKey }: InMemoryDelivery): EventEnvelope {
  const { isOrdered: _, ...stored } = envelope;
  const isOrdered = orderingKey !== undefined;
  return isOrdered || stored.sequence !== undefined ? { ...stored, isOrdered } : stored;
}

function toReaped(delivery: InMemoryDelivery): ReapedDelivery {
  const { id, attempts, orderingKey, envelope } = delivery;
  return { id, eventId: envelope.id, attempts, orderingKey, type: envelope.type };
}
