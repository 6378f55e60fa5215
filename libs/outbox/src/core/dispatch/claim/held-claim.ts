import { setMaxListeners } from 'node:events';
import { DeliveryError } from '../../support/errors.js';
import { busyMs, monotonicMs } from '../../support/timing.js';
import type { Published } from '../finalize/settle-outcomes.js';
import type { Claim, ClaimedDelivery, DispatchStore } from '../store/delivery-store.js';
import type { Visit } from '../store/receiver-store.js';

/** A claim, from its arrival until its last outcome is written. */
export interface HeldClaim {
  readonly lease: LeaseKeeper;
  /** The state of the destination at the time of the claim. */
  readonly visit: Visit;
  /** `Breakers.openings` at the time of the claim. If the circuit breaker opens again, no further publish starts. */
  readonly openings: number;
  /** Whether the claim has several deliveries of one aggregate. */
  readonly hasFollowers: boolean;
  /** Outcomes that wait to be written, in the order of each aggregate. */
  readonly finished: Published[];
  /** Monotonic time by which `finished` is written; infinite if it is empty. */
  writeAt: number;
  /** Whether `finished` has an outcome after which an aggregate has nothing left to publish here. */
  endsChain: boolean;
  /** Whether each outcome in `finished` has a follower that is still to be published, and may wait for it. */
  isMidChain: boolean;
  /** Allows one write at a time, so no follower is recorded before its head. `abandoned` ends all writing. */
  state: 'open' | 'writing' | 'abandoned';
}

export type Chain = Claim['deliveries'][number][];

/** The deliveries by aggregate, in order. Each unordered delivery is a chain of its own. */
export function chainsOf({ deliveries }: Claim): Chain[] {
  const chains: Chain[] = [];
  const byKey = new Map<string | undefined, Chain>();
  for (const delivery of deliveries) {
    const chain = byKey.get(delivery.orderingKey) ?? [];
    if (chain.push(delivery) > 1) continue;
    chains.push(chain);
    if (delivery.orderingKey !== undefined) byKey.set(delivery.orderingKey, chain);
  }
  return chains;
}

/** The ordering keys of the chains that have deliveries left. */
export function keysOf(chains: readonly Chain[]): string[] {
  return chains.flatMap(([head]) => head?.orderingKey ?? []);
}

/** The abort reason of publishes whose lease was lost. */
export class LeaseLost extends DeliveryError {}

/**
 * Keeps the lease of one claim while its events are published: renews it every third of its length. A delivery that was
 * erased or taken over stops only the later ones of its aggregate. When none is left, or no renewal succeeds in time, the
 * lease is lost: the signal aborts and nothing more is started.
 */
export class LeaseKeeper {
  private readonly interruption = new AbortController();
  private readonly onCutOff = (): void => this.interruption.abort(this.cutOff.reason);
  private readonly timer: NodeJS.Timeout;
  /** The aggregates and unordered deliveries that must not start any more. */
  private readonly lost = new Set<string>();
  private renewals = 0;
  private isSuspended = false;
  private isRenewalDue = false;
  private deadline: number;
  /** The value of `busyMs()` when the claim or its latest renewal was sent. */
  private busyAt: number;
  /** For how long the event loop had been busy since then, when a loss was first noticed. */
  private busyUntilLossMs: number | undefined;

  /** @param claimed times from before the claim was sent, so that our deadline is never later than PostgreSQL's. */
  constructor(
    private readonly store: DispatchStore,
    /** Lists only the deliveries whose outcome is not written yet. */
    public claim: Claim,
    private readonly leaseMs: number,
    claimed: { readonly requestedAt: number; readonly busyAt: number },
    /** Aborts when the shutdown grace period ends, which also interrupts the publishes. */
    private readonly cutOff: AbortSignal,
  ) {
    // A transport may add an abort listener for each delivery that waits for a slot.
    setMaxListeners(0, this.interruption.signal);
    cutOff.addEventListener('abort', this.onCutOff, { once: true });
    if (cutOff.aborted) this.onCutOff();
    this.deadline = claimed.requestedAt + leaseMs;
    this.busyAt = claimed.busyAt;
    this.timer = setInterval(() => this.startRenewal(), leaseMs / 3);
  }

  /** Aborts when the lease is lost or the process is about to end. */
  get signal(): AbortSignal {
    return this.interruption.signal;
  }

  /** False once the lease is lost, or may have ended without our noticing (a blocked event loop, a stopped process). */
  isHeld(): boolean {
    if (monotonicMs() >= this.deadline) this.lose('the lease expired before it could be renewed');
    return !this.interruption.signal.aborted;
  }

  /** After a loss: for how long the event loop was blocked, if that was enough to miss both renewals. */
  blockedMs(): number | undefined {
    const ms = this.noteLoss();
    return ms >= (2 * this.leaseMs) / 3 ? Math.ceil(ms) : undefined;
  }

  covers(delivery: ClaimedDelivery): boolean {
    return this.isHeld() && !this.lost.has(chainOf(delivery));
  }

  /**
   * Suspends renewals until `resumeWithout`: during a finalize, a renewal could deadlock or report finalized deliveries
   * as lost. Returns false while a renewal is still running and the lease is held.
   */
  suspend(): boolean {
    this.isSuspended = true;
    return this.renewals === 0 || !this.isHeld();
  }

  /** @param missed how many of the finalized deliveries were no longer held. */
  resumeWithout(finalized: readonly ClaimedDelivery[], missed: number): void {
    const gone = new Set(finalized);
    this.claim = { ...this.claim, deliveries: this.claim.deliveries.filter((delivery) => !gone.has(delivery)) };
    this.isSuspended = false;
    if (missed > 0) for (const delivery of finalized) this.lost.add(chainOf(delivery));
    if (this.claim.deliveries.length === 0) this.stop();
    else if (this.isRenewalDue || missed > 0) this.startRenewal();
  }

  private stop(): void {
    clearInterval(this.timer);
    this.cutOff.removeEventListener('abort', this.onCutOff);
  }

  private startRenewal(): void {
    this.isRenewalDue = this.isSuspended;
    if (this.isSuspended) this.isHeld();
    else if (!this.signal.aborted) void this.renew();
  }

  private async renew(): Promise<void> {
    const [requestedAt, busyAt] = [monotonicMs(), busyMs()];
    const { deliveries } = this.claim;
    const ids = deliveries.map(({ id }) => id);
    this.renewals += 1;
    try {
      const held = new Set(await this.store.renewHeld(this.claim, ids, this.leaseMs));
      for (const delivery of deliveries) if (!held.has(delivery.id)) this.lost.add(chainOf(delivery));
      if (held.size < ids.length) this.noteLoss();
      this.busyAt = busyAt;
      if (held.size === 0) this.lose('another dispatcher took the deliveries over, or they were removed');
      else this.deadline = requestedAt + this.leaseMs;
    } catch {
      // The renewal failed. The lease holds until its deadline, so a later renewal may still succeed.
      this.isHeld();
    } finally {
      this.renewals -= 1;
    }
  }

  private noteLoss(): number {
    this.busyUntilLossMs ??= busyMs() - this.busyAt;
    return this.busyUntilLossMs;
  }

  private lose(reason: string): void {
    this.noteLoss();
    this.stop();
    this.interruption.abort(new LeaseLost(reason));
  }
}

function chainOf({ id, orderingKey }: ClaimedDelivery): string {
  return orderingKey ?? `delivery ${id}`;
}
