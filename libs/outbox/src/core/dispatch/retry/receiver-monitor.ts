import { FAILURES_IN_A_ROW } from '../../database/fragments.sql.js';
import { storableText } from '../../support/log-text.js';
import type { ClaimPlanner } from '../claim/claim-planner.js';
import { type NextClaim, RESUME } from '../claim/claim-state.js';
import type { DispatchParts } from '../dispatch-parts.js';
import { attemptsSpent, type DecidedRetry, type Published } from '../finalize/settle-outcomes.js';
import { type Claim, waitedMs } from '../store/delivery-store.js';
import { type FailureStreak, SHORTEST_OUTAGE_MS, type Visit } from '../store/receiver-store.js';
import type { Breakers } from './breakers.js';
import { type CallFailure, decideRetry, failureOf, type RetryDecision } from './retry-rule.js';

const MOST_SINGLED_OUT = 10_000;
/** After a shorter run of failures, retries are due soon anyway. This also limits how often a recovery reads the retries. */
const SHORTEST_RUN_MS = 10_000;
const UNKNOWN_STREAK: FailureStreak = { failingMs: 0, failedCount: 0, isOpen: false };

export interface Call {
  readonly claim: Claim;
  /** The receivers of the call: the destination, then the host and the endpoint if the event has an endpoint. */
  readonly visits: readonly Visit[];
  readonly results: readonly Published[];
}

interface Failed {
  readonly result: Published;
  readonly failure: CallFailure;
}

export interface ObservedCall {
  /** The results of the call. Each failure now has its `retry`. */
  readonly results: Published[];
  /** What the call means for the next claim. */
  readonly next: NextClaim | undefined;
}

interface NotedFailures {
  readonly retries: ReadonlyMap<Published, DecidedRetry>;
  /** Set if the failures open the circuit breaker or keep it open: for how long. */
  readonly pauseMs: number | undefined;
}

/**
 * Records how long each receiver has been failing, and applies the retry rule to each call. A call to a healthy receiver
 * costs no statement.
 *
 * Healthy: its last call delivered an event.
 * Failing: it has accepted nothing since a failure. Calls continue, each after the backoff of its event.
 * Open:    its circuit breaker is open, because failures that spend no attempt have no backoff to limit them. It gets one
 *          probe at a time. A probe that gets any other response leads back to Failing.
 *
 * Only a delivery leads to Healthy. It also brings the waiting retries forward (EarlyRetrier).
 */
export class ReceiverMonitor {
  /** This process has recorded a failure of the destination since it last recorded a delivery. */
  private isDestinationFailing = false;
  /** By delivery: how long it had been failing when this process first saw it refused after another was accepted. */
  private readonly singledOutAfterMs = new Map<string, number>();

  constructor(
    private readonly parts: DispatchParts,
    private readonly breakers: Breakers,
    private readonly planner: ClaimPlanner,
  ) {}

  async observe(call: Call): Promise<ObservedCall> {
    const hasDelivered = call.results.some(isDelivered);
    const retries = new Map<Published, DecidedRetry>();
    let next: NextClaim | undefined;
    for (const visit of call.visits) {
      const isDestination = visit.receiver.kind === 'destination';
      const wasFailing = visit.isProbe || visit.isFailing || (isDestination && this.isDestinationFailing);
      const recovers = hasDelivered && wasFailing;
      const streak = recovers ? await this.noteDelivery(visit, call.claim) : undefined;
      if (visit.hasOwnFault && call.results.some(isPastOwnFault)) await this.clearOwnFault(visit);
      const failed = failuresAt(visit, call);
      const worst = failed.find(({ failure }) => failure.didNothing) ?? failed[0];
      const noted = worst && (await this.noteFailures(call, visit, failed, worst));
      for (const [result, retry] of noted?.retries ?? []) retries.set(result, retry);
      if (noted?.pauseMs !== undefined) {
        if (isDestination) next = { kind: 'pause', ms: noted.pauseMs };
        continue;
      }
      if (visit.isProbe)
        await (hasReached(visit, call) ? this.breakers.close(visit) : this.breakers.giveProbeBack(visit));
      if (recovers && (visit.isProbe || streak?.isOpen === false)) this.breakers.reportUp(visit);
      if (visit.isProbe || streak !== undefined) next ??= RESUME;
    }
    const results = call.results.map((result) =>
      retries.has(result) ? { ...result, retry: retries.get(result) } : result,
    );
    return { results, next };
  }

  /** Records a successful delivery. Returns the failure streak that it has ended, if any. */
  private async noteDelivery(visit: Visit, { atMs }: Claim): Promise<FailureStreak | undefined> {
    const { destination, receivers, log } = this.parts;
    const { key, kind } = visit.receiver;
    visit.isFailing = false;
    if (kind === 'destination') this.isDestinationFailing = false;
    const streak = await log
      .withAvailability('breaker', () => receivers.noteDelivery(destination.name, key))
      .catch(() => undefined);
    const { failedCount, failingMs } = streak ?? UNKNOWN_STREAK;
    if (failedCount >= FAILURES_IN_A_ROW && failingMs >= SHORTEST_OUTAGE_MS) this.planner.noteRecovery(key, atMs);
    else if (failingMs >= SHORTEST_RUN_MS) this.planner.earlyRetrier.noteShortRecovery(key, atMs);
    return streak;
  }

  /** If the write fails, the next call repeats it. */
  private async clearOwnFault({ receiver }: Visit): Promise<void> {
    const { destination, receivers, log } = this.parts;
    await log
      .withAvailability('breaker', () => receivers.clearOwnFault(destination.name, receiver.key))
      .catch(() => undefined);
  }

  /** Records the failures at one receiver, and decides about each. The worst of them decides about the circuit breaker. */
  private async noteFailures(call: Call, visit: Visit, failed: Failed[], worst: Failed): Promise<NotedFailures> {
    const streak = await this.recordFailures(call, visit, failed, worst);
    const decisions = new Map(failed.map((one) => [one, this.decide(call, visit, streak, one)]));
    const breaker = decisions.get(worst)?.breaker;
    const pauseMs =
      breaker === 'open' ? await this.breakers.open(visit, worst.failure, worst.result.delivery.id) : undefined;
    if (breaker !== 'leave') this.breakers.reportDown(visit, worst.failure, pauseMs);

    const retries = new Map<Published, DecidedRetry>();
    for (const [{ result, failure }, decision] of decisions) {
      retries.set(result, {
        ...decision,
        error: failure.error,
        receiver: visit.receiver.key,
        breakerOpenMs: pauseMs ?? 0,
      });
    }
    return { retries, pauseMs };
  }

  private decide({ claim }: Call, visit: Visit, streak: FailureStreak, { failure, result }: Failed): RetryDecision {
    const { destination, random } = this.parts;
    const { delivery } = result;
    const eventFailingMs = delivery.failedAtMs === undefined ? undefined : (claim.atMs ?? 0) - delivery.failedAtMs;
    const circumstances = {
      attempt: attemptsSpent(delivery),
      eventFailingMs,
      singledOutMs: failure.didNothing ? this.measureSingledOut(delivery.id, eventFailingMs ?? 0, streak) : 0,
      streak,
      isProbe: visit.isProbe,
      hasEndpoint: visit.endpoint !== undefined,
      jitter: random(),
    };
    return decideRetry(failure, circumstances, destination);
  }

  /** The event's age would not do, because it includes any outage before the receiver began to accept other events. */
  private measureSingledOut(deliveryId: string, eventFailingMs: number, streak: FailureStreak): number {
    // The receiver accepted an event before its present streak began.
    const beforeStreakMs = eventFailingMs - streak.failingMs;
    if (beforeStreakMs <= 0) return 0;
    const firstMs = Math.min(eventFailingMs, this.singledOutAfterMs.get(deliveryId) ?? eventFailingMs);
    if (this.singledOutAfterMs.size >= MOST_SINGLED_OUT) this.singledOutAfterMs.clear();
    this.singledOutAfterMs.set(deliveryId, firstMs);
    return Math.min(beforeStreakMs, eventFailingMs - firstMs);
  }

  private async recordFailures(
    { claim, results }: Call,
    { receiver, isProbe }: Visit,
    failed: readonly Failed[],
    { failure, result }: Failed,
  ): Promise<FailureStreak> {
    const { destination, receivers, log } = this.parts;
    if (receiver.kind === 'destination') this.isDestinationFailing = true;
    const note = {
      destination: destination.name,
      receiver,
      // If the same call also delivered an event, its failures count as one.
      count: results.some(isDelivered) ? 1 : failed.length,
      queuedAtMs: (claim.atMs ?? 0) - Math.max(...failed.map((one) => waitedMs(one.result.delivery))),
      isDown: failure.isOutage === 'yes',
      isOwnFault: failed.some((one) => one.failure.isOwnFault),
      isProbe,
      error: failure.isOutage === 'no' && receiver.kind === 'destination' ? undefined : storableText(failure.error),
      deliveryId: result.delivery.id,
    };
    const streak = await log.withAvailability('breaker', () => receivers.noteFailure(note)).catch(() => undefined);
    return streak ?? UNKNOWN_STREAK;
  }
}

function isDelivered({ outcome }: Published): boolean {
  return outcome.kind === 'delivered';
}

function isPastOwnFault({ outcome }: Published): boolean {
  return outcome.kind !== 'held' && !failureOf(outcome)?.isOwnFault;
}

/** A probe proves nothing about a receiver that it was not sent to, or about an endpoint whose host is down. */
function hasReached({ receiver }: Visit, { results }: Call): boolean {
  return results.some(
    ({ outcome }) => outcome.kind !== 'held' && !(receiver.kind === 'endpoint' && failureOf(outcome)?.scope === 'host'),
  );
}

/** The failures whose scope is this receiver. Without an endpoint, every scope is the destination. */
function failuresAt({ receiver }: Visit, { visits, results }: Call): Failed[] {
  return results.flatMap((result) => {
    const failure = failureOf(result.outcome);
    return failure !== undefined && (visits.length === 1 || failure.scope === receiver.kind) ? { result, failure } : [];
  });
}
