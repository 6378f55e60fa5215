import { capabilitiesOf } from '../config/index.js';
import { sensitiveValues } from '../event/index.js';
import { runIsolated, waitFor } from '../runtime/index.js';
import type { ClaimedDelivery } from '../store/queue/index.js';
import { held, type OutgoingEvent } from '../transports/index.js';
import type { NextClaim } from './claim-state.js';
import type { Chain, HeldClaim } from './held-claim.js';
import { maskOutcome } from './mask-outcome.js';
import { type CallOutcome, callTransport } from './publish-call.js';
import type { Admission, Postponement } from './receivers/endpoint-gate.js';
import type { RunOptions, RunParts } from './run-parts.js';
import type { Published } from './settle-outcomes.js';

const NOT_TRIED: CallOutcome = { outcome: held, isUnclassified: false };
/** From this many expired leases on, the process has also stopped while the delivery was isolated. */
const EXPIRIES_IN_ISOLATION = 3;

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
  { mode, draining }: RunOptions,
  claim: HeldClaim,
  chains: readonly Chain[],
): Promise<{ results: Published[]; next: NextClaim | undefined }> {
  const sendables = nextSendables(parts, claim, chains);
  const [first] = sendables;
  const entry =
    parts.endpoints && first && mayStart(parts, claim, draining)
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
    const given = isSent ? await call(parts, claim, sendables, draining) : unsent;
    const answers = values.length === 0 ? given : given.map((answer) => maskOutcome(answer, values));
    const results = takeResults(chains, sendables, answers);
    if (entry !== undefined && entry.kind !== 'unlocated') noteEndpoint(results, entry);
    const visits = [claim.visit, ...(admission?.visits ?? [])];
    const hasCompany = admission?.hasCompany() ?? false;
    return { results, next: await parts.outages.judge({ claim: claim.lease.claim, visits, results, hasCompany }) };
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

/** Returns no answers if the call must not start. */
async function call(
  parts: RunParts,
  claim: HeldClaim,
  sendables: readonly Sendable[],
  draining: AbortSignal,
): Promise<readonly CallOutcome[]> {
  const { destination, telemetry, random } = parts;
  const { transport, name, publishTimeoutMs } = destination;
  const { lease } = claim;
  const [first] = sendables;
  if (first === undefined || !mayStart(parts, claim, draining)) return [];
  // Each destination isolates its own suspect. Without the delay, one could die in step with the poison event of another.
  if ((first.delivery.expiries ?? 0) >= EXPIRIES_IN_ISOLATION) await waitFor(random() * publishTimeoutMs, draining);
  // The wait for a slot is not part of the publish: the lease is renewed, and no timeout runs.
  const release = transport.capabilities.batch
    ? undefined
    : transport.acquireSlot && (await runIsolated(() => transport.acquireSlot?.(name, lease.signal)));
  try {
    if (!mayStart(parts, claim, draining)) return [];
    const events = sendables.map(({ event }) => event);
    return await telemetry.publishing(sendables, () =>
      callTransport(transport, events, publishTimeoutMs, lease.signal),
    );
  } finally {
    release?.();
  }
}

function mayStart({ breakers }: RunParts, { lease, openings, visit }: HeldClaim, draining: AbortSignal): boolean {
  return !draining.aborted && lease.isHeld() && (breakers.openings === openings || visit.isProbe);
}

function unreadable({ envelope, problem = 'the event cannot be read' }: ClaimedDelivery): CallOutcome | undefined {
  return envelope === undefined ? { outcome: { kind: 'dead', error: problem }, isUnclassified: false } : undefined;
}
