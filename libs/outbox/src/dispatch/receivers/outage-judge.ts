import { storableText } from '../../errors/index.js';
import { halfJitterMs } from '../../runtime/index.js';
import type { Evidence } from '../../store/destinations/index.js';
import type { Claim } from '../../store/queue/index.js';
import { type NextClaim, RESUME } from '../claim-state.js';
import type { DispatchParts } from '../dispatch-parts.js';
import type { Published } from '../settle-outcomes.js';
import type { Breakers } from './breakers.js';
import {
  opensBreaker,
  type ReceiverFailure,
  receiverFailureOf,
  spendsAttempt,
  unclearDelayMs,
  waitedMs,
} from './outage-rule.js';
import type { Visit } from './visit.js';

/** One finished call of the transport. */
export interface Call {
  readonly claim: Claim;
  /** The destination; then the host and the endpoint, if the event has one. */
  readonly visits: readonly Visit[];
  readonly results: readonly Published[];
  /** Other calls to the same endpoint are running in this process. */
  readonly hasCompany: boolean;
}

interface Failed {
  readonly result: Published;
  readonly failure: ReceiverFailure;
}

/**
 * Applies the outage rule to each call: records what its receivers did, decides which failures spend an attempt, and
 * operates the circuit breakers. A call to a healthy receiver costs no statement. If a failure cannot be recorded, it spends
 * no attempt.
 */
export class OutageJudge {
  /** This process has recorded a failure of the destination since it last recorded an acceptance. */
  private hasUnansweredFailure = false;

  constructor(
    private readonly parts: DispatchParts,
    private readonly breakers: Breakers,
  ) {}

  /** Sets `verdict` on each result that a receiver can have caused. Returns what a change of the destination's breaker means. */
  async judge(call: Call): Promise<NextClaim | undefined> {
    const isAccepted = call.results.some(isDelivered);
    let next: NextClaim | undefined;
    for (const visit of call.visits) {
      const isDestination = visit.receiver.kind === 'destination';
      const isNews = visit.isFailing || (isDestination && this.hasUnansweredFailure);
      const endsDoubt = isAccepted && isNews && (await this.noteAcceptance(call, visit));
      const [first, ...others] = failuresAt(visit, call);
      let change: NextClaim | undefined;
      if (first !== undefined) change = await this.judgeFailures(call, visit, [first, ...others]);
      else if (visit.isProbe || endsDoubt) change = await this.endPause(call, visit);
      if (isDestination) next = change;
    }
    return next;
  }

  private async judgeFailures(
    call: Call,
    visit: Visit,
    failed: readonly [Failed, ...Failed[]],
  ): Promise<NextClaim | undefined> {
    const { destination, random } = this.parts;
    const { failure } = failed.find((one) => one.failure.certainty !== 'unclear') ?? failed[0];
    const evidence = await this.gatherEvidence(call, visit, failed, failure);
    let next: NextClaim | undefined;
    let delayMs = halfJitterMs(destination.pauseBaseMs, random);
    if (evidence === undefined ? visit.isProbe : opensBreaker(failure, evidence, destination)) {
      delayMs = await this.breakers.open(visit, failure);
      next = { kind: 'pause', ms: delayMs };
    } else if (visit.isProbe && evidence?.isOpen) {
      // Only a probe ends the wait. A call that was already running could otherwise end a pause of `Retry-After`.
      await this.breakers.stopWaiting(visit);
      next = RESUME;
    }
    if (evidence !== undefined && failure.certainty === 'unclear') {
      delayMs = Math.max(delayMs, halfJitterMs(unclearDelayMs(evidence, destination), random));
    }
    for (const one of failed) {
      const isCharged =
        evidence !== undefined && spendsAttempt(one.failure, one.result.delivery, evidence, destination);
      const freeDelayMs = isCharged ? undefined : delayMs;
      one.result.verdict = { receiver: visit.receiver.key, failedAtMs: evidence?.nowMs, freeDelayMs };
    }
    return next;
  }

  /** If each event has a URL of its own, each endpoint looks alone in an outage. The host then has the last word. */
  private async gatherEvidence(
    call: Call,
    visit: Visit,
    failed: readonly [Failed, ...Failed[]],
    failure: ReceiverFailure,
  ): Promise<Evidence | undefined> {
    const evidence = await this.noteFailure(call, visit, failed, failure);
    const host = call.visits.find(({ receiver }) => receiver.kind === 'host');
    const asksHost = failure.certainty === 'unclear' && this.parts.destination.hasExplicitMaxAttempts;
    if (!evidence?.isAlone || !asksHost || host === undefined) return evidence;
    return { ...evidence, isAlone: (await this.noteFailure(call, host, failed, failure))?.isAlone === true };
  }

  private noteFailure(
    { claim, hasCompany, results }: Call,
    { receiver, isProbe }: Visit,
    failed: readonly [Failed, ...Failed[]],
    { certainty, error, deliveryId }: ReceiverFailure,
  ): Promise<Evidence | undefined> {
    const { destination, receivers, log } = this.parts;
    if (receiver.kind === 'destination') this.hasUnansweredFailure = true;
    const { id, orderingKey } = failed[0].result.delivery;
    const note = {
      destination: destination.name,
      receiver,
      // Failures beside an acceptance are not failures in a row.
      count: results.some(isDelivered) ? 1 : failed.length,
      only: failed.length > 1 || hasCompany ? undefined : { id, orderingKey },
      queuedAtMs: (claim.atMs ?? 0) - Math.max(...failed.map(({ result }) => waitedMs(result.delivery))),
      isDown: certainty !== 'unclear',
      isProbe,
      error: storableText(error),
      deliveryId,
    };
    return log.withAvailability('breaker', () => receivers.noteFailure(note)).catch(() => undefined);
  }

  /** Returns whether the acceptance shows that bad events, and no outage, opened the circuit breaker. */
  private noteAcceptance({ claim }: Call, visit: Visit): Promise<boolean> {
    const { destination, receivers, log } = this.parts;
    const { receiver, isProbe } = visit;
    visit.isFailing = false;
    if (receiver.kind === 'destination') this.hasUnansweredFailure = false;
    const note = { destination: destination.name, receiver, claimedAtMs: claim.atMs ?? 0, isProbe };
    return log.withAvailability('breaker', () => receivers.noteAcceptance(note)).catch(() => false);
  }

  /** Any response closes the breaker. A probe that did not reach its receiver proves nothing. */
  private async endPause({ results }: Call, visit: Visit): Promise<NextClaim> {
    const hasResponded = results.some(
      ({ outcome }) =>
        outcome.kind !== 'held' &&
        !(visit.receiver.kind === 'endpoint' && receiverFailureOf(outcome)?.scope === 'host'),
    );
    await (hasResponded ? this.breakers.close(visit) : this.breakers.giveProbeBack(visit));
    return RESUME;
  }
}

function isDelivered({ outcome }: Published): boolean {
  return outcome.kind === 'delivered';
}

/** The failures whose scope is this receiver. Without an endpoint, every scope is the destination. */
function failuresAt({ receiver }: Visit, { visits, results }: Call): Failed[] {
  const failed: Failed[] = [];
  for (const result of results) {
    const failure = receiverFailureOf(result.outcome);
    if (failure !== undefined && (visits.length === 1 || failure.scope === receiver.kind))
      failed.push({ result, failure: { ...failure, deliveryId: result.delivery.id } });
  }
  return failed;
}
