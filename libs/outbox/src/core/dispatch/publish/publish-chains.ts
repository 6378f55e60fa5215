import { capabilitiesOf } from '../../config/resolve-destination.js';
import { sensitiveValues } from '../../event/sensitive/mask.js';
import { runIsolated } from '../../support/runtime/detached.js';
import { waitFor } from '../../support/runtime/wait.js';
import { within } from '../../support/runtime/within.js';
import { held } from '../../transport/publish-outcome.js';
import type { OutgoingEvent } from '../../transport/transport.js';
import type { NextClaim } from '../claim/claim-state.js';
import type { Chain, HeldClaim } from '../claim/held-claim.js';
import { maskOutcome } from '../finalize/mask-outcome.js';
import type { Published } from '../finalize/settle-outcomes.js';
import type { ClaimedDelivery } from '../queue/delivery-store.js';
import type { Admission, Postponement } from '../retry/endpoint-gate.js';
import type { RunOptions, RunParts } from '../run-parts.js';
import { type CallOutcome, callTransport } from './publish-call.js';

const NOT_TRIED: CallOutcome = { outcome: held, isUnclassified: false };
/** From this many expired leases on, the process has also stopped while the delivery was isolated. */
const EXPIRIES_IN_ISOLATION = 3;
/** A delivery that gets no slot of the transport within this time goes back to the queue, for other processes. */
const LONGEST_SLOT_WAIT_MS = 5000;

/** What became of one call. */
export interface ChainsPublished {
  readonly results: Published[];
  readonly next: NextClaim | undefined;
  /** Set if the transport had no slot for the call. Resolves when it has one. */
  readonly slotFreed: Promise<void> | undefined;
}

interface Called {
  /** Empty if the call did not start. */
  readonly answers: readonly CallOutcome[];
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
    // An error of the call may quote any of its events, and a listener may change the payload.
    const values = sendables.flatMap(({ delivery: { envelope, sensitivePaths } }) =>
      sensitivePaths === undefined ? [] : sensitiveValues(envelope?.payload, sensitivePaths),
    );
    const { answers: given, slotFreed }: Called = isSent
      ? await call(parts, options, claim, sendables)
      : { answers: unsent };
    const answers = values.length === 0 ? given : given.map((answer) => maskOutcome(answer, values));
    const results = takeResults(chains, sendables, answers);
    if (entry !== undefined && entry.kind !== 'unlocated') noteEndpoint(results, entry);
    const visits = [claim.visit, ...(admission?.visits ?? [])];
    return { results, slotFreed, next: await parts.monitor.observe({ claim: claim.lease.claim, visits, results }) };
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
  answers: readonly CallOutcome[],
): Published[] {
  const answerTo = new Map(sendables.map(({ delivery }, index) => [delivery, answers[index] ?? NOT_TRIED]));
  const results: Published[] = [];
  for (const chain of chains) {
    const before = results.length;
    let isBroken = false;
    for (const delivery of chain) {
      let answer = answerTo.get(delivery) ?? unreadable(delivery);
      // Only the first failure may hold the aggregate, even if a transport went on against its promise.
      if (isBroken && answer?.outcome.kind !== 'delivered') answer = { ...(answer ?? NOT_TRIED), outcome: held };
      if (answer === undefined) break;
      isBroken ||= answer.outcome.kind !== 'delivered';
      results.push({ delivery, outcome: answer.outcome, isUnclassified: answer.isUnclassified });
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
): Promise<Called> {
  const { destination, telemetry, random, calls } = parts;
  const { transport, name, publishTimeoutMs } = destination;
  const lease = claim.lease.signal;
  const [first] = sendables;
  if (first === undefined || !mayStart(parts, claim, sendables, draining)) return { answers: [] };
  const { id, expiries = 0 } = first.delivery;
  // This process has claimed the delivery again after its lease expired. The earlier call supplies the outcome.
  if (calls.has(id)) return { answers: (await calls.get(id)) ?? [] };
  // Each destination isolates its own suspect. Without the delay, one could die in step with the poison event of another.
  if (expiries >= EXPIRIES_IN_ISOLATION) await waitFor(random() * publishTimeoutMs, draining);
  // The wait for a slot is not part of the publish: the lease is renewed, and no timeout runs.
  const { acquireSlot } = transport.capabilities.batch ? {} : transport;
  const slot = acquireSlot && runIsolated(async () => acquireSlot.call(transport, name, lease));
  const release = await (slot && mode !== 'once'
    ? within(LONGEST_SLOT_WAIT_MS, 'no slot', slot, draining).catch(() => 'late' as const)
    : slot);
  if (release === 'late') return { answers: [], slotFreed: slot?.then((unused) => unused?.()) };
  try {
    if (!mayStart(parts, claim, sendables, draining)) return { answers: [] };
    const events = sendables.map(({ event }) => event);
    const running = telemetry.publishing(sendables, () =>
      callTransport(transport, events, publishTimeoutMs, { lease, cutOff }),
    );
    if (!capabilitiesOf(destination).batch) calls.set(id, running);
    return { answers: await running.finally(() => calls.delete(id)) };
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
