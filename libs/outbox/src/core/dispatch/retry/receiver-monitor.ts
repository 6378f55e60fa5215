import { FAILURES_IN_A_ROW } from '../../database/sql-fragments.js';
import { storableText } from '../../support/log-text.js';
import { halfJitterMs } from '../../support/timing.js';
import type { ClaimPlanner } from '../claim/claim-planner.js';
import { type NextClaim, RESUME } from '../claim/claim-state.js';
import type { DispatchParts } from '../dispatch-parts.js';
import { attemptsSpent, type Published } from '../finalize/settle-outcomes.js';
import { type Claim, waitedMs } from '../queue/delivery-store.js';
import type { Breakers } from './breakers.js';
import { type Failure, type FailureStreak, failureOf, spendsAttempt, type Visit } from './receiver-store.js';

/** Retries are brought forward only after an outage this long. After a shorter one, they are due soon anyway. */
const SHORTEST_OUTAGE_MS = 60_000;
const UNKNOWN_STREAK: FailureStreak = { failingMs: 0, failedCount: 0, isOpen: false };

export interface Call {
  readonly claim: Claim;
  /** The receivers of the call: the destination, then the host and the endpoint if the event has an endpoint. */
  readonly visits: readonly Visit[];
  readonly results: readonly Published[];
}

interface Failed {
  readonly result: Published;
  readonly failure: Failure;
}

/**
 * Records how long each receiver has been failing, and applies the retry rule to each call. A call to a healthy receiver
 * costs no statement.
 *
 * Healthy: its last call delivered an event.
 * Failing: it has accepted nothing since a failure. Calls continue, each after the backoff of its event.
 * Paused:  its circuit breaker is open, because failures that spend no attempt have no backoff to limit them. It gets one
 *          probe at a time. A probe that gets any other response leads back to Failing.
 *
 * Only a delivery leads to Healthy. After an outage, it also makes the waiting retries due.
 */
export class ReceiverMonitor {
  /** This process has recorded a failure of the destination since it last recorded a delivery. */
  private isDestinationFailing = false;

  constructor(
    private readonly parts: DispatchParts,
    private readonly breakers: Breakers,
    private readonly planner: ClaimPlanner,
  ) {}

  /** Sets `failure` on each result that has failed. Returns what the call means for the next claim. */
  async observe(call: Call): Promise<NextClaim | undefined> {
    const hasDelivered = call.results.some(isDelivered);
    let next: NextClaim | undefined;
    for (const visit of call.visits) {
      const isDestination = visit.receiver.kind === 'destination';
      const wasFailing = visit.isProbe || visit.isFailing || (isDestination && this.isDestinationFailing);
      const recovers = hasDelivered && wasFailing;
      const streak = recovers ? await this.noteDelivery(visit) : undefined;
      const failed = failuresAt(visit, call);
      const worst = failed.find(({ failure }) => failure.didNothing) ?? failed[0];
      const pauseMs = worst && (await this.noteFailures(call, visit, failed, worst));
      if (pauseMs !== undefined) {
        if (isDestination) next = { kind: 'pause', ms: pauseMs };
        continue;
      }
      if (visit.isProbe)
        await (hasReached(visit, call) ? this.breakers.close(visit) : this.breakers.giveProbeBack(visit));
      if (recovers && (visit.isProbe || streak?.isOpen === false)) this.breakers.reportUp(visit);
      if (visit.isProbe || streak !== undefined) next ??= RESUME;
    }
    return next;
  }

  /** Records a successful delivery. Returns the failure streak that it has ended, if any. */
  private async noteDelivery(visit: Visit): Promise<FailureStreak | undefined> {
    const { destination, receivers, log } = this.parts;
    const { key, kind } = visit.receiver;
    visit.isFailing = false;
    if (kind === 'destination') this.isDestinationFailing = false;
    const streak = await log
      .withAvailability('breaker', () => receivers.noteDelivery(destination.name, key))
      .catch(() => undefined);
    const { failedCount, failingMs } = streak ?? UNKNOWN_STREAK;
    if (failedCount >= FAILURES_IN_A_ROW && failingMs >= SHORTEST_OUTAGE_MS) this.planner.retryEarly(key);
    return streak;
  }

  /** Returns the length of the pause in ms, if the failures open the circuit breaker or keep it open. */
  private async noteFailures(call: Call, visit: Visit, failed: Failed[], worst: Failed): Promise<number | undefined> {
    const { destination, random } = this.parts;
    const streak = await this.recordFailures(call, visit, failed, worst);
    const eventFailingMs = ({ delivery }: Published): number =>
      delivery.failedAtMs === undefined ? 0 : (call.claim.atMs ?? 0) - delivery.failedAtMs;
    const isFree = ({ failure, result }: Failed): boolean =>
      !spendsAttempt(failure, Math.max(streak.failingMs, eventFailingMs(result)), destination);

    const { failure, result } = worst;
    const isRepeated = streak.failedCount >= FAILURES_IN_A_ROW || (visit.isProbe && failure.didNothing);
    const isDown = failure.isOutage === 'yes' || (failure.isOutage === 'maybe' && isRepeated);
    // Pause a failing endpoint under a rate limit: even with backoff, its retries use up other endpoints' share.
    const sharesRateLimit = visit.endpoint !== undefined && destination.rateLimit !== undefined;
    const pauses = isDown && (isFree(worst) || sharesRateLimit || failure.requestedMs !== undefined);
    const pauseMs = pauses ? await this.breakers.open(visit, failure, result.delivery.id) : undefined;
    if (isDown) this.breakers.reportDown(visit, failure, pauseMs);

    for (const one of failed) {
      // The delay grows while an event fails, so that one refused event does not keep pausing a healthy receiver.
      const ownDelayMs = halfJitterMs(Math.min(eventFailingMs(one.result), destination.pauseCapMs), random);
      const delayMs = Math.max(ownDelayMs, pauseMs ?? halfJitterMs(destination.pauseBaseMs, random));
      one.result.failure = { receiver: visit.receiver.key, freeDelayMs: isFree(one) ? delayMs : undefined };
      this.adviseOnChosenAttempts(one);
    }
    return pauseMs;
  }

  /** An application that chose `maxAttempts` for version 0.2.0 expects the opposite result in these two cases. */
  private adviseOnChosenAttempts({ failure, result }: Failed): void {
    const { destination, log } = this.parts;
    const { isChosen, maxAttempts } = destination;
    if (!isChosen.maxAttempts || failure.isOutage !== 'maybe') return;
    if (failure.didNothing && !isChosen.maxOutageMs) {
      log.adviseOnce(
        'a refusal such as 429 or 503 does not count towards maxAttempts; set maxOutageMs to limit its retries',
      );
    } else if (!failure.didNothing && attemptsSpent(result.delivery) >= maxAttempts) {
      log.adviseOnce(
        'a failure that may be an outage has used up maxAttempts; raise or remove the option to outlast one',
      );
    }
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
