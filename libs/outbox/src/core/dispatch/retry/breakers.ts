import type { EndpointReport } from '../../config/module-options.js';
import { DeliveryError } from '../../support/errors.js';
import { storableText } from '../../support/log-text.js';
import { halfJitterMs } from '../../support/timing.js';
import type { Endpoint } from '../../transport/transport.js';
import { rateOf } from '../claim/rate-limit.js';
import type { DispatchParts } from '../dispatch-parts.js';
import { destinationReceiver, type TripRequest, type Visit } from '../store/receiver-store.js';
import { type CallFailure, deferralMs } from './retry-rule.js';

const MOST_REPORTED = 10_000;

/**
 * Opens and closes the circuit breakers of one destination, and reports changes to the log and the hooks. Their state
 * is in the database. A write that fails is not repeated: the next failure opens the breaker, and an unreturned probe
 * ends with its lease.
 */
export class Breakers {
  /** How often this process has opened the destination's own breaker. Deliveries claimed before that are not started. */
  openings = 0;
  /** How often this process has closed the destination's breaker or freed its probe. Reveals stale `paused` results. */
  closings = 0;
  /** The keys of the receivers that this process has reported as down. */
  private readonly reported = new Set<string>();

  constructor(private readonly parts: DispatchParts) {}

  get isDestinationReportedDown(): boolean {
    return this.reported.has('');
  }

  /** Returns the length of the pause in ms. */
  async open(visit: Visit, failure: CallFailure, deliveryId: string): Promise<number> {
    const { destination, receivers, log } = this.parts;
    const { receiver, isProbe } = visit;
    const pause = this.pauseAfter(visit, failure);
    const error = storableText(failure.error);
    const request = { destination: destination.name, receiver: receiver.key, isProbe, error, deliveryId, ...pause };
    const pauseMs = await log
      .withAvailability('breaker', () => receivers.trip(request))
      .catch(() => pause.baseMs * pause.jitter);
    if (receiver.kind === 'destination') this.openings += 1;
    return pauseMs;
  }

  close(visit: Visit): Promise<void> {
    return this.end(visit, 'close');
  }

  /** Releases a probe that was not sent, so that another call can take it. */
  giveProbeBack(visit: Visit): Promise<void> {
    return this.end(visit, 'giveProbeBack');
  }

  /** @param pauseMs undefined if calls to the receiver continue. */
  reportDown(visit: Visit, failure: CallFailure, pauseMs: number | undefined): void {
    const { receiver, isProbe } = visit;
    const isFirstReport = this.announceDown(visit, failure.cause ?? new DeliveryError(storableText(failure.error)));
    const isStillDown = isProbe && receiver.kind === 'destination' && failure.isOutage === 'yes';
    if (isFirstReport || isStillDown) this.parts.log.receiverDown(receiver, failure, pauseMs);
  }

  /** The receiver has accepted an event after failures. */
  reportUp(visit: Visit): void {
    const { destination, hooks, log } = this.parts;
    const { receiver, endpoint, isProbe } = visit;
    if (!isProbe && !this.reported.has(receiver.key)) return;
    if (endpoint === undefined) {
      this.reportDestinationUp();
      return;
    }
    this.reported.delete(receiver.key);
    log.reachable(receiver);
    hooks?.onEndpointCircuitClosed?.(reportOf(destination.name, visit, endpoint));
  }

  /** Also called when a claim finds that another process has delivered to the destination. */
  reportDestinationUp(): void {
    const { destination, hooks, log } = this.parts;
    if (!this.reported.delete('')) return;
    log.reachable(destinationReceiver(destination.name));
    hooks?.onCircuitClosed?.({ destination: destination.name });
  }

  /** This process cannot connect. Others may be connected, so the shared breaker stays closed. */
  reportUnconnected(error: unknown): void {
    this.announceDown(undefined, error);
  }

  /** An endpoint or host is accepting events, so its next outage is reported again. */
  forget(key: string): void {
    this.reported.delete(key);
  }

  private async end({ receiver }: Visit, write: 'close' | 'giveProbeBack'): Promise<void> {
    const { destination, receivers, log } = this.parts;
    await log
      .withAvailability('breaker', () => receivers[write](destination.name, receiver.key))
      .catch(() => undefined);
    if (receiver.kind === 'destination') this.closings += 1;
  }

  private pauseAfter(
    { receiver }: Visit,
    { requestedPauseMs }: CallFailure,
  ): Pick<TripRequest, 'baseMs' | 'capMs' | 'jitter' | 'isRequested'> {
    const { destination, random } = this.parts;
    // A destination's probe bypasses the rate limit, so the pause must enforce it, even when jitter halves the pause.
    const spacingMs = receiver.kind === 'destination' ? (rateOf(destination)?.spacingMs ?? 0) : 0;
    if (requestedPauseMs !== undefined) {
      const pauseMs = Math.max(spacingMs, deferralMs(requestedPauseMs, destination));
      return { baseMs: pauseMs, capMs: pauseMs, jitter: 1, isRequested: true };
    }
    const baseMs = Math.max(destination.pauseBaseMs, 2 * spacingMs);
    return { baseMs, capMs: Math.max(destination.pauseCapMs, baseMs), jitter: halfJitterMs(1, random) };
  }

  /** Calls the hook and returns true, unless this process has already reported the outage. */
  private announceDown(visit: Visit | undefined, error: unknown): boolean {
    const { destination, hooks } = this.parts;
    const key = visit?.receiver.key ?? '';
    if (this.reported.has(key)) return false;
    if (this.reported.size >= MOST_REPORTED) this.reported.clear();
    this.reported.add(key);
    if (visit?.endpoint === undefined) hooks?.onCircuitOpened?.({ destination: destination.name, error });
    else hooks?.onEndpointCircuitOpened?.({ ...reportOf(destination.name, visit, visit.endpoint), error });
    return true;
  }
}

function reportOf(destination: string, { receiver }: Visit, { label, host }: Endpoint): EndpointReport {
  return { destination, endpoint: label, host, scope: receiver.kind === 'host' ? 'host' : 'endpoint' };
}
