import { capabilitiesOf, type ResolvedDestination } from '../../config/resolve-destination.js';
import { halfJitterMs, type Random } from '../../support/timing.js';
import type { PublishOutcome } from '../../transport/publish-outcome.js';
import { waitedMs } from '../finalize/settle-outcomes.js';
import { type ClaimedDelivery, TIMEOUT_PHRASE } from '../queue/delivery-store.js';

const HARD_LIMIT_FACTOR = 6;
const LONG_LIMIT_MINUTES = 15;
/** An event that waits for its turn at a long call is claimed again within this time. */
const TURN_DELAY_MS = 10_000;

interface TimeLimit {
  /** Counted from the start of the call. */
  readonly ms: number;
  /** Says what the limit was, and which option changes it. */
  readonly error: string;
}

export interface CallLimits {
  readonly kind: 'admitted';
  /** The call's signal aborts. */
  readonly timeout: TimeLimit;
  /** The call counts as failed, and a listener's transaction is rolled back. */
  readonly hardLimit: TimeLimit;
  /** Must be called when the call has ended. */
  readonly leave?: () => void;
}

/**
 * Chooses the time limits of one destination's calls.
 *
 * A listener that is slow cannot be told from one that hangs. Unless the application has chosen a timeout, an event first
 * gets the usual hard limit, which frees the locks of a call that hangs. Once it has reached that limit, it gets a long one.
 * Long calls take turns, so that new events still find a slot if they all hang.
 */
export class CallLimiter {
  private readonly usual: CallLimits;
  /** Zero if the destination makes none. */
  private readonly mostLongCalls: number;
  private longCalls = 0;

  constructor(
    private readonly destination: ResolvedDestination,
    private readonly random: Random,
  ) {
    const { publishTimeoutMs } = destination;
    this.mostLongCalls = mostLongCallsOf(destination);
    const outlook = this.mostLongCalls > 0 ? `. A retry or redrive gets ${LONG_LIMIT_MINUTES} minutes` : '';
    const origin = `, which is ${HARD_LIMIT_FACTOR} times publishTimeoutMs${outlook}`;
    this.usual = {
      kind: 'admitted',
      timeout: limitOf(publishTimeoutMs, isListener(destination) ? ', which is publishTimeoutMs' : ''),
      hardLimit: limitOf(HARD_LIMIT_FACTOR * publishTimeoutMs, origin),
    };
  }

  /** Returns the limits of the delivery's call, or a deferral if it has to wait for its turn. */
  enter(delivery: ClaimedDelivery): CallLimits | PublishOutcome {
    if (!delivery.hasTimedOut || this.mostLongCalls === 0) return this.usual;
    if (this.longCalls < this.mostLongCalls) return this.startLongCall();
    // At this age a deferral would make a dead letter.
    if (waitedMs(delivery) >= this.destination.maxDeferAgeMs) return this.usual;
    const reason = 'events that have timed out take turns. Set publishTimeoutMs to allow more time from the start';
    return { kind: 'defer', reason, delayMs: halfJitterMs(TURN_DELAY_MS, this.random) };
  }

  private startLongCall(): CallLimits {
    this.longCalls += 1;
    const origin = ', the default limit after a timeout. Set publishTimeoutMs to a sixth of the time to allow';
    const leave = (): void => {
      this.longCalls -= 1;
    };
    return { ...this.usual, hardLimit: limitOf(LONG_LIMIT_MINUTES * 60_000, origin), leave };
  }
}

/** A call with a transaction holds one of the few connections that all listeners share. */
function mostLongCallsOf(destination: ResolvedDestination): number {
  const { isChosen, listenerTransaction, callsPerBatch, batchesInFlight } = destination;
  if (!isListener(destination) || isChosen.publishTimeoutMs || capabilitiesOf(destination).batch) return 0;
  return listenerTransaction === false ? Math.ceil((callsPerBatch * batchesInFlight) / 2) : 1;
}

/** A listener from `useFactory` is not known when the options are resolved, so only its transport shows it. */
function isListener({ listenerTransaction, transport }: ResolvedDestination): boolean {
  return listenerTransaction !== undefined || (transport.attach !== undefined && transport.capabilities.deduplicates);
}

function limitOf(ms: number, origin: string): TimeLimit {
  return { ms, error: `${TIMEOUT_PHRASE} ${ms} ms${origin}` };
}
