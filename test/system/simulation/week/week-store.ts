import type {
  ClaimOutcomes,
  DispatchStore,
  EarlyRetries,
  WindowRequest,
} from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { deliveryIdsOf } from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type {
  FailureNote,
  ReceiverStore,
  TripRequest,
} from '../../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import { InMemoryDeliveryStore } from '../../../support/in-memory/in-memory-delivery-store.js';
import type { InMemoryQueue } from '../../../support/in-memory/in-memory-queue.js';
import { InMemoryReceiverStore } from '../../../support/in-memory/in-memory-receiver-store.js';

export const DESTINATION = 'simulated';

/** The in-memory stores, with endpoints. Each endpoint or host has the state of a destination, under its key. */
export class WeekStore extends InMemoryDeliveryStore implements DispatchStore, ReceiverStore {
  /** By delivery: the receiver at which it last failed, or for which it is postponed. */
  private readonly receivers = new Map<string, string | undefined>();
  private readonly postponed = new Map<string, Set<string>>();

  constructor(private readonly rows: InMemoryQueue) {
    super(rows);
  }

  override claim(request: WindowRequest) {
    for (const { receiver, count, ignoresBreaker } of request.resumes ?? []) {
      if (ignoresBreaker || this.stateOf(receiver).failures === 0) this.resume(receiver, count);
    }
    return super.claim(request);
  }

  async finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined) {
    const missed: string[][] = [];
    for (const { claim, outcomes } of groups) {
      const before = outcomes.rescheduled.map(({ id }) => ({ ...this.rows.deliveries.get(id) }));
      missed.push(deliveryIdsOf(outcomes).filter((id) => this.rows.deliveries.get(id)?.token !== Number(claim.token)));
      await this.finalize(claim, outcomes);
      for (const { id } of claim.deliveries) this.postponed.get(this.receivers.get(id) ?? '')?.delete(id);
      for (const [index, { id, receiver, isPostponed }] of outcomes.rescheduled.entries()) {
        this.receivers.set(id, receiver);
        if (!isPostponed || receiver === undefined) continue;
        const { lastError, failedAt } = before[index] ?? {};
        Object.assign(this.rows.deliveries.get(id) ?? {}, { lastError, failedAt, awaitsReceiver: false });
        this.postponed.set(receiver, (this.postponed.get(receiver) ?? new Set()).add(id));
      }
    }
    return { missed, answer: request && (await this.claim(request)) };
  }

  override async sweep(_: string, perReceiver: number) {
    const awaited = [...this.postponed].filter(([, ids]) => ids.size > 0);
    for (const [receiver] of awaited) {
      const { failures, resumeAt } = this.stateOf(receiver);
      if (failures === 0) this.resume(receiver, perReceiver);
      else if (resumeAt <= this.rows.clock()) this.resume(receiver, 1);
    }
    return awaited.length > 0;
  }

  override retryEarly(request: EarlyRetries) {
    return new InMemoryDeliveryStore(this.viewOf(request.receiver)).retryEarly(request);
  }

  /** Stands in for `EventLogService.retryNow()` with the whole destination as its filter. */
  retryNow(): void {
    const now = this.rows.clock();
    for (const one of this.rows.deliveriesOf(DESTINATION)) {
      if (one.awaitsReceiver) one.availableAt = Math.min(one.availableAt, now);
    }
    for (const state of this.rows.destinations.values()) state.resumeAt = Math.min(state.resumeAt, now);
  }

  markIsolated(): Promise<void> {
    throw new Error('a simulated dispatcher has one destination');
  }

  refundRate(): Promise<void> {
    throw new Error('the defaults have no rate limit');
  }

  async read(_: string, keys: readonly string[]) {
    return keys.map((key) => {
      const { failures, resumeAt, failingSince } = this.stateOf(key);
      const probeInMs = failures > 0 ? Math.max(0, resumeAt - this.rows.clock()) : null;
      const hasPostponed = (this.postponed.get(key)?.size ?? 0) > 0;
      return { key, probeInMs, isFailing: failingSince !== undefined, hasPostponed };
    });
  }

  clearOwnFault(): Promise<void> {
    return Promise.reject(new Error('the simulation has no faults of the sender'));
  }

  async takeProbe(_: string, receiver: string, leaseMs: number) {
    const state = this.stateOf(receiver);
    if (state.failures === 0 || state.resumeAt > this.rows.clock()) return false;
    state.resumeAt = this.rows.clock() + leaseMs;
    return true;
  }

  noteFailure(note: FailureNote) {
    return this.storeOf(note.receiver.key).noteFailure(note);
  }

  noteDelivery(destination: string, receiver: string) {
    return this.storeOf(receiver).noteDelivery(destination);
  }

  trip(request: TripRequest) {
    return this.storeOf(request.receiver).trip(request);
  }

  close(destination: string, receiver?: string) {
    return this.storeOf(receiver).close(destination);
  }

  giveProbeBack(destination: string, receiver?: string) {
    return this.storeOf(receiver).giveProbeBack(destination);
  }

  private resume(receiver: string, count: number): void {
    const ids = this.postponed.get(receiver) ?? new Set<string>();
    let left = count;
    for (const id of ids) {
      if (left-- === 0) return;
      ids.delete(id);
      Object.assign(this.rows.deliveries.get(id) ?? {}, { availableAt: this.rows.clock() });
    }
  }

  private stateOf(receiver: string) {
    const key = receiver || DESTINATION;
    const state = this.rows.destinations.get(key) ?? { failures: 0, resumeAt: 0 };
    this.rows.destinations.set(key, state);
    return state;
  }

  private storeOf(receiver = '') {
    return new InMemoryReceiverStore(this.viewOf(receiver));
  }

  /** The queue as one receiver sees it. */
  private viewOf(receiver: string): InMemoryQueue {
    return Object.assign(Object.create(this.rows), {
      destinations: new Map([[DESTINATION, this.stateOf(receiver)]]),
      deliveriesOf: () => this.rows.deliveriesOf(DESTINATION).filter(({ id }) => this.receivers.get(id) === receiver),
    });
  }
}
