import { capabilitiesOf } from '../../config/resolve-destination.js';
import { maskText, sensitiveValues } from '../../event/sensitive.js';
import { addValuesToMask, UNMARKED_PAYLOADS, valuesToMask } from '../../event/values-to-mask.js';
import { abandon, abandonRunningWork, hasCommitted, markStatedLimit } from '../../support/abandonment.js';
import { runIsolated } from '../../support/background.js';
import { within } from '../../support/deadline.js';
import { DeliveryError } from '../../support/errors.js';
import { describeErrorInDetail } from '../../support/log-text.js';
import type { SlotRelease } from '../../support/long-run-limiter.js';
import { onAbort, waitFor } from '../../support/timing.js';
import { withoutUrlPaths } from '../../support/url-paths.js';
import {
  delivered,
  held,
  lateRetry,
  outcomeOfThrown,
  type PublishOutcome,
  withCause,
} from '../../transport/publish-outcome.js';
import type { OutgoingEvent, Transport } from '../../transport/transport.js';
import type { NextClaim } from '../claim/claim-state.js';
import { type Chain, type HeldClaim, LeaseLost } from '../claim/held-claim.js';
import type { CallOutcome, Published } from '../finalize/settle-outcomes.js';
import type { Admission, Postponement } from '../retry/endpoint-gate.js';
import type { RunOptions, RunParts } from '../run-parts.js';
import type { ClaimedDelivery } from '../store/delivery-store.js';
import type { PublishTimeLimits } from './publish-time-limiter.js';

const NOT_TRIED: CallOutcome = { outcome: held, isUnclassified: false };
/** This many expired leases mean that the process has crashed even while the delivery was isolated. */
const EXPIRIES_IN_ISOLATION = 3;
/** A delivery that gets no slot of the transport within this time goes back to the queue, for other processes. */
const LONGEST_SLOT_WAIT_MS = 5000;

export interface ChainsPublished {
  readonly results: Published[];
  readonly next: NextClaim | undefined;
  /** Set if the transport had no slot for the call. Resolves when it has one. */
  readonly slotFreed: Promise<void> | undefined;
}

interface CallResult {
  /** Empty if the call did not start. */
  readonly callOutcomes: readonly CallOutcome[];
  readonly slotFreed?: Promise<void> | undefined;
}

interface Sendable {
  readonly delivery: ClaimedDelivery;
  readonly ageMs: number;
  readonly hasFailed: boolean;
  readonly event: OutgoingEvent;
}

/**
 * Makes one call of the transport with the next delivery of each chain, or with whole chains if the transport keeps their
 * order. Removes the deliveries that have an outcome from the chains. A failure releases the rest of its chain.
 */
export async function publishChains(
  parts: RunParts,
  options: RunOptions,
  claim: HeldClaim,
  chains: readonly Chain[],
): Promise<ChainsPublished> {
  const { mode, draining } = options;
  const sendables = nextSendables(parts, claim, chains);
  const [first] = sendables;
  const entry =
    parts.endpoints && first && mayStart(parts, claim, sendables, draining)
      ? await parts.endpoints.enter(first, mode === 'once' ? 'wait' : 'postpone', claim.lease.signal)
      : undefined;
  const admission = entry?.kind === 'admitted' ? entry : undefined;
  try {
    const isSent = entry === undefined || entry.kind === 'admitted';
    const unsent = entry?.kind === 'unlocated' ? [{ outcome: entry.outcome, isUnclassified: false }] : [];
    const stored = sendables.flatMap(({ delivery }) => keepSensitiveValues(delivery));
    const { callOutcomes: given, slotFreed }: CallResult = isSent
      ? await call(parts, options, claim, sendables)
      : { callOutcomes: unsent };
    // An error may quote any event of the call.
    const values = given.every(({ outcome }) => outcome.kind === 'delivered')
      ? []
      : [...stored, ...sendables.flatMap(({ event }) => valuesToMask(event.envelope.payload))];
    const callOutcomes = given.map((callOutcome) => maskOutcome(callOutcome, values));
    const results = takeResults(chains, sendables, callOutcomes);
    if (entry !== undefined && entry.kind !== 'unlocated') noteEndpoint(results, entry);
    const visits = [claim.visit, ...(admission?.visits ?? [])];
    const observed = await parts.monitor.observe({ claim: claim.lease.claim, visits, results });
    return { results: observed.results, next: observed.next, slotFreed };
  } finally {
    admission?.leave();
  }
}

function nextSendables(parts: RunParts, claim: HeldClaim, chains: readonly Chain[]): Sendable[] {
  const { name: destination } = parts.destination;
  const { batch, keepsOrderPerKey } = capabilitiesOf(parts.destination);
  const takesChains = batch && keepsOrderPerKey;
  const sendables: Sendable[] = [];
  for (const chain of chains) {
    for (const delivery of chain) {
      const { envelope, attempts: attempt, redrives, ageMs } = delivery;
      const hasFailed = delivery.failedAtMs !== undefined;
      if (envelope !== undefined)
        sendables.push({ delivery, ageMs, hasFailed, event: { envelope, destination, attempt, redrives } });
      if (envelope === undefined || !takesChains) break;
    }
  }
  if (takesChains && claim.hasFollowers)
    sendables.sort((one, other) => Number(one.delivery.id) - Number(other.delivery.id));
  return sendables;
}

function takeResults(
  chains: readonly Chain[],
  sendables: readonly Sendable[],
  callOutcomes: readonly CallOutcome[],
): Published[] {
  const outcomeByDelivery = new Map(
    sendables.map(({ delivery }, index) => [delivery, callOutcomes[index] ?? NOT_TRIED]),
  );
  const results: Published[] = [];
  for (const chain of chains) {
    const before = results.length;
    let isBroken = false;
    for (const delivery of chain) {
      let callOutcome = outcomeByDelivery.get(delivery) ?? unreadable(delivery);
      // Only a chain's first failure may block the aggregate, even if the transport wrongly continued after it.
      if (isBroken && callOutcome?.outcome.kind !== 'delivered')
        callOutcome = { ...(callOutcome ?? NOT_TRIED), outcome: held };
      if (callOutcome === undefined) break;
      isBroken ||= callOutcome.outcome.kind !== 'delivered';
      results.push({ delivery, outcome: callOutcome.outcome, isUnclassified: callOutcome.isUnclassified });
    }
    chain.splice(0, results.length - before);
  }
  return results;
}

/** A transport with endpoints gets one event per call, so the first result is that event's. */
function noteEndpoint([result]: readonly Published[], entry: Admission | Postponement): void {
  if (result === undefined) return;
  result.endpoint = entry.endpoint.label;
  if (entry.kind === 'postponed') result.postponement = entry;
}

/** Empties the chains without publishing them. */
export function releaseChains(chains: readonly Chain[]): Published[] {
  return chains.flatMap((chain) => chain.splice(0).map((delivery) => ({ delivery, ...NOT_TRIED })));
}

async function call(
  parts: RunParts,
  { mode, draining, cutOff }: RunOptions,
  claim: HeldClaim,
  sendables: readonly Sendable[],
): Promise<CallResult> {
  const { destination, telemetry, random, calls, suspectScheduler, store, log } = parts;
  const { transport, name, publishTimeoutMs } = destination;
  const lease = claim.lease.signal;
  const [first] = sendables;
  if (first === undefined || !mayStart(parts, claim, sendables, draining)) return { callOutcomes: [] };
  const { id, attempts, expiries = 0, isIsolated = false } = first.delivery;
  // This process has claimed the delivery again after its lease expired. The earlier call supplies the outcome.
  if (calls.has(id)) return { callOutcomes: (await calls.get(id)) ?? [] };
  // Each outbox of a process isolates its suspects separately. The random delay keeps a harmless event from always
  // running at the same time as another outbox's event that crashes the process.
  if (expiries >= EXPIRIES_IN_ISOLATION) await waitFor(random() * publishTimeoutMs, draining);
  const expired = sendables.find(({ delivery }) => delivery.expiries);
  // Other destinations wait only if the next crash would make a dead letter, or if the crashes go on.
  const isExclusive = isIsolated && (attempts >= destination.maxAttempts || expiries >= EXPIRIES_IN_ISOLATION);
  if (expired !== undefined)
    await suspectScheduler?.enter({ destination: name, delivery: expired.delivery, isExclusive }, draining);
  // The wait for a slot is not part of the publish: the lease is renewed, and no timeout runs.
  const { acquireSlot } = transport.capabilities.batch ? {} : transport;
  const slot = acquireSlot && Promise.resolve(runIsolated(() => acquireSlot.call(transport, name, lease)));
  const release: SlotRelease | 'late' | undefined = await (slot && mode !== 'once'
    ? within(LONGEST_SLOT_WAIT_MS, 'no slot', slot, draining).catch(() => 'late' as const)
    : slot);
  if (release === 'late') return { callOutcomes: [], slotFreed: slot?.then((unused) => unused?.()) };
  try {
    if (isExclusive && suspectScheduler !== undefined && !draining.aborted) {
      // If this write fails, a crash is blamed on no event, and this one is isolated again.
      await log.withAvailability('claim', () => store.markIsolated(claim.lease.claim, id)).catch(() => undefined);
    }
    if (!mayStart(parts, claim, sendables, draining)) return { callOutcomes: [] };
    // The call of another claim can have started during the waits above.
    if (calls.has(id)) return { callOutcomes: (await calls.get(id)) ?? [] };
    const events = sendables.map(({ event }) => event);
    const limits = parts.timeLimiter.enter(destination, first.delivery, release?.turns, random);
    if (limits.kind !== 'admitted') return { callOutcomes: sameForAll(events, limits, false) };
    const running = telemetry.publishing(sendables, () => callTransport(parts, events, limits, { lease, cutOff }));
    if (!capabilitiesOf(destination).batch) calls.set(id, running);
    let callOutcomes: readonly CallOutcome[] = [];
    try {
      callOutcomes = await running;
      return { callOutcomes };
    } finally {
      calls.delete(id);
      limits.leave?.(callOutcomes[0]?.outcome);
    }
  } finally {
    release?.();
  }
}

function mayStart(
  { breakers }: RunParts,
  { lease, openings, visit }: HeldClaim,
  sendables: readonly Sendable[],
  draining: AbortSignal,
): boolean {
  const isLeased = sendables.every(({ delivery }) => lease.covers(delivery));
  return !draining.aborted && isLeased && (breakers.openings === openings || visit.isProbe);
}

function unreadable({ envelope, problem = 'the event cannot be read' }: ClaimedDelivery): CallOutcome | undefined {
  return envelope === undefined ? { outcome: { kind: 'dead', error: problem }, isUnclassified: false } : undefined;
}

/** Reads the values before the call, because a listener may change the payload, and keeps them for later log lines. */
function keepSensitiveValues({ envelope, sensitivePaths }: ClaimedDelivery): string[] {
  if (!sensitivePaths?.length) UNMARKED_PAYLOADS.add(Object(envelope?.payload));
  if (sensitivePaths === undefined) return [];
  const values = sensitiveValues(envelope?.payload, sensitivePaths);
  addValuesToMask(envelope?.payload, () => values);
  return values;
}

/** Masks the paths of URLs and sensitive values in the text of an outcome, before it is logged or stored. Hooks still get the original error. */
function maskOutcome(callOutcome: CallOutcome, values: readonly string[]): CallOutcome {
  const { outcome } = callOutcome;
  if (outcome.kind === 'delivered' || outcome.kind === 'held') return callOutcome;
  const mask = (text: string): string => maskText(withoutUrlPaths(text), values);
  const masked =
    outcome.kind === 'defer'
      ? { ...outcome, reason: mask(outcome.reason) }
      : { ...outcome, error: mask(outcome.error) };
  return { ...callOutcome, outcome: withCause(masked, 'cause' in outcome ? outcome.cause : undefined) };
}

/** How long a transport may take at shutdown to return its outcomes. */
const LAST_WAIT_MS = 100;

/**
 * Calls the transport. The call's signal aborts at the timeout, with a TimeoutError, or with the lease's signal. A
 * call that ignores the abort is awaited until the hard limit or shutdown, so that its retry does not overlap it. Never
 * rejects.
 */
async function callTransport(
  { destination, log }: RunParts,
  events: readonly OutgoingEvent[],
  { timeout, hardLimit, stated }: PublishTimeLimits,
  { lease, cutOff }: { readonly lease: AbortSignal; readonly cutOff: AbortSignal },
): Promise<readonly CallOutcome[]> {
  const call = new AbortController();
  markStatedLimit(call.signal, stated);
  const timers: NodeJS.Timeout[] = [];
  let hasTimedOut = false;
  let end: (callOutcomes: readonly CallOutcome[]) => void = () => undefined;
  const ended = new Promise<readonly CallOutcome[]>((resolve) => {
    end = resolve;
  });
  // A batch listener reports its commits itself, because they can cover only some of the events.
  const isDelivered = (): boolean => events.length === 1 && hasCommitted(call.signal);
  const giveUp = (error: string): void =>
    end(sameForAll(events, isDelivered() ? delivered : { kind: 'retry', error }, false));
  const onHardLimit = (): void => {
    if (!isDelivered()) log.callAbandoned(events[0]?.envelope.id, hardLimit.error);
    giveUp(hardLimit.error);
    abandon(call.signal, timeoutError(hardLimit.error));
  };
  const onTimeout = (): void => {
    hasTimedOut = !call.signal.aborted;
    call.abort(timeoutError(timeout.error));
    // Without a delay, so that a listener that returns early on the abort does not commit half of its work.
    if (hardLimit.ms === timeout.ms) onHardLimit();
    else timers.push(setTimeout(onHardLimit, hardLimit.ms - timeout.ms));
  };
  const interrupted = (): string => `interrupted, outcome unknown: ${describeReason(lease.reason)}`;
  const onCutOff = (): void => {
    // A listener that returns early on the abort must not commit half of its work.
    abandonRunningWork(call.signal);
    timers.push(setTimeout(() => giveUp(interrupted()), LAST_WAIT_MS));
  };
  const onInterruption = (): void => {
    call.abort(new DeliveryError(interrupted()));
    if (cutOff.aborted) onCutOff();
    else cutOff.addEventListener('abort', onCutOff, { once: true });
  };
  timers.push(setTimeout(onTimeout, timeout.ms));
  const stopListening = onAbort(lease, onInterruption);
  if (lease.aborted) onInterruption();
  void publish(destination.transport, events, call.signal).then(end);
  const callOutcomes = await ended;
  for (const timer of timers) clearTimeout(timer);
  stopListening();
  if (lease.aborted) cutOff.removeEventListener('abort', onCutOff);
  if (hasTimedOut) return callOutcomes.map(timedOut);
  return lease.aborted && !(lease.reason instanceof LeaseLost) ? callOutcomes.map(withoutAttempt) : callOutcomes;
}

async function publish(
  transport: Transport,
  events: readonly OutgoingEvent[],
  signal: AbortSignal,
): Promise<readonly CallOutcome[]> {
  try {
    const outcomes = await transport.publish(events, signal);
    if (outcomes.length === events.length) return outcomes.map(checked);
    const error = `the transport returned ${outcomes.length} outcomes for ${events.length} events`;
    return sameForAll(events, { kind: 'retry', error }, true);
  } catch (error) {
    const chosen = outcomeOfThrown(error, 'the publish failed');
    // With several events, the error cannot be attributed to one of them.
    const isAttributable = events.length === 1 && chosen.kind !== 'retry';
    // A rejection is expected after an abort, so it does not count as unclassified.
    if (signal.aborted)
      return sameForAll(events, lateRetry(isAttributable ? chosen : held, describeReason(signal.reason)), false);
    if (isAttributable) return sameForAll(events, chosen, false);
    return sameForAll(events, { kind: 'retry', error: describeErrorInDetail(error), cause: error }, true);
  }
}

function timeoutError(message: string): DOMException {
  return new DOMException(message, 'TimeoutError');
}

function timedOut(callOutcome: CallOutcome): CallOutcome {
  const { outcome } = callOutcome;
  return outcome.kind === 'retry'
    ? { ...callOutcome, outcome: { mayBeOutage: true, ...outcome, cause: outcome.cause } }
    : callOutcome;
}

/** A shutdown is not the event's fault, so it spends no attempt. A lost lease does, because the event may have caused it. */
function withoutAttempt(callOutcome: CallOutcome): CallOutcome {
  return callOutcome.outcome.kind === 'retry'
    ? { outcome: held, isUnclassified: callOutcome.isUnclassified }
    : callOutcome;
}

/** Replaces an invalid outcome, which a JavaScript transport can return, so that it does not fail the whole batch. */
function checked(outcome: PublishOutcome): CallOutcome {
  if (isOutcome(outcome)) return { outcome, isUnclassified: false };
  return {
    outcome: { kind: 'retry', error: 'the transport returned no outcome for this event' },
    isUnclassified: true,
  };
}

function isOutcome(outcome: Partial<Record<'kind' | 'error' | 'reason', unknown>> | null | undefined): boolean {
  switch (outcome?.kind) {
    case 'delivered':
    case 'held':
      return true;
    case 'defer':
      return typeof outcome.reason === 'string';
    case 'retry':
    case 'dead':
    case 'unreachable':
      return typeof outcome.error === 'string';
    default:
      return false;
  }
}

function sameForAll(events: readonly OutgoingEvent[], outcome: PublishOutcome, isUnclassified: boolean): CallOutcome[] {
  return events.map(() => ({ outcome, isUnclassified }));
}

function describeReason(reason: unknown): string {
  return reason instanceof Error ? reason.message : 'aborted';
}
