import { capabilitiesOf } from '../config/index.js';
import { runIsolated, waitFor } from '../runtime/index.js';
import type { ClaimedDelivery } from '../store/queue/index.js';
import { held, type OutgoingEvent } from '../transports/index.js';
import type { DispatchParts } from './dispatch-parts.js';
import type { Chain, HeldClaim } from './held-claim.js';
import { type CallOutcome, callTransport } from './publish-call.js';
import type { Published } from './settle-outcomes.js';

const NOT_TRIED: CallOutcome = { outcome: held, isUnclassified: false };
/** From this many expired leases on, the process has also stopped while the delivery was isolated. */
const EXPIRIES_IN_ISOLATION = 3;

interface Sendable {
  readonly delivery: ClaimedDelivery;
  readonly ageMs: number;
  readonly event: OutgoingEvent;
}

/**
 * Makes one call of the transport with the next delivery of each chain, or with whole chains if the transport keeps their
 * order. Removes the deliveries that have an outcome from the chains. A failure releases the rest of its chain.
 */
export async function publishChains(
  parts: DispatchParts,
  claim: HeldClaim,
  chains: readonly Chain[],
  draining: AbortSignal,
): Promise<Published[]> {
  const { name: destination } = parts.destination;
  const { batch, keepsOrderPerKey } = capabilitiesOf(parts.destination);
  const takesChains = batch && keepsOrderPerKey;
  const sendables: Sendable[] = [];
  for (const chain of chains) {
    for (const delivery of chain) {
      const { envelope, attempts: attempt, redrives, ageMs } = delivery;
      if (envelope !== undefined)
        sendables.push({ delivery, ageMs, event: { envelope, destination, attempt, redrives } });
      if (envelope === undefined || !takesChains) break;
    }
  }
  if (takesChains && claim.hasFollowers)
    sendables.sort((one, other) => Number(one.delivery.id) - Number(other.delivery.id));
  const answers = await call(parts, claim, sendables, draining);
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

/** Empties the chains without publishing them. */
export function releaseChains(chains: readonly Chain[]): Published[] {
  return chains.flatMap((chain) => chain.splice(0).map((delivery) => ({ delivery, ...NOT_TRIED })));
}

/** Returns no answers if the call must not start. */
async function call(
  { destination, telemetry, breaker, random }: DispatchParts,
  { lease, trips }: HeldClaim,
  sendables: readonly Sendable[],
  draining: AbortSignal,
): Promise<readonly CallOutcome[]> {
  const { transport, name, publishTimeoutMs } = destination;
  const mayStart = (): boolean =>
    !draining.aborted && lease.isHeld() && (breaker.trips === trips || lease.claim.isProbe);
  const [first] = sendables;
  if (first === undefined || !mayStart()) return [];
  // Each destination isolates its own suspect. Without the delay, one could die in step with the poison event of another.
  if ((first.delivery.expiries ?? 0) >= EXPIRIES_IN_ISOLATION) await waitFor(random() * publishTimeoutMs, draining);
  // The wait for a slot is not part of the publish: the lease is renewed, and no timeout runs.
  const release = transport.capabilities.batch
    ? undefined
    : transport.acquireSlot && (await runIsolated(() => transport.acquireSlot?.(name, lease.signal)));
  try {
    if (!mayStart()) return [];
    const events = sendables.map(({ event }) => event);
    return await telemetry.publishing(sendables, () =>
      callTransport(transport, events, publishTimeoutMs, lease.signal),
    );
  } finally {
    release?.();
  }
}

function unreadable({ envelope, problem = 'the event cannot be read' }: ClaimedDelivery): CallOutcome | undefined {
  return envelope === undefined ? { outcome: { kind: 'dead', error: problem }, isUnclassified: false } : undefined;
}
