import type {
  Claim,
  ClaimAnswer,
  ClaimOutcomes,
  DispatchStore,
  Finalized,
  WindowRequest,
} from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { deliveryIdsOf } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import type {
  FailureNote,
  FailureStreak,
  ReceiverState,
  ReceiverStore,
  TripRequest,
} from '../../../libs/outbox/src/core/dispatch/store/receiver-store.js';
import type { InMemoryQueue } from '../../support/in-memory/in-memory-queue.js';
import type { DeliveryStore } from '../../support/store-under-test.js';
import { checkClaim, type Effect } from './check-claim.js';
import { checkOutageCharges } from './check-outage.js';
import { checkFinalize, checkRenew, noteTrip } from './check-writes.js';
import type { Ledger } from './ledger.js';
import { changedRows, snapshotOf } from './queue-snapshot.js';
import type { Scenario } from './scenario.js';

export type Store = Omit<
  DispatchStore,
  'finalizeMany' | 'sweep' | 'retryEarly' | 'countWaitingRetries' | 'markIsolated' | 'refundRate'
> &
  Pick<DeliveryStore, 'finalize'> &
  Omit<ReceiverStore, 'read' | 'takeProbe' | 'clearOwnFault'>;

interface Watched<T> {
  readonly answer: T;
  readonly effect: Effect;
}

/** The database: every operation takes effect at once, and is compared with the ledger. */
export class CheckedStore
  implements Omit<DispatchStore, 'retryEarly' | 'countWaitingRetries' | 'markIsolated' | 'refundRate'>, ReceiverStore
{
  constructor(
    private readonly queue: InMemoryQueue,
    private readonly store: Store,
    private readonly ledger: Ledger,
    private readonly scenario: Scenario,
    private readonly complain: (problem: string) => void,
  ) {}

  async prepare(destination: string): Promise<void> {
    await this.unchanged(() => this.store.prepare(destination));
  }

  async claim(request: WindowRequest): Promise<ClaimAnswer> {
    return this.checkedClaim(request, await this.watch(() => this.store.claim(request)));
  }

  async renewHeld(claim: Claim, ids: readonly string[], leaseMs: number): Promise<readonly string[]> {
    const { answer, effect } = await this.watch(() => this.store.renewHeld(claim, ids, leaseMs));
    checkRenew(this.ledger, claim, ids, answer.length, effect);
    return answer;
  }

  /** Through the single operations, so that a mistake planted in one of them is in here too. */
  async finalizeMany(groups: readonly ClaimOutcomes[], request: WindowRequest | undefined): Promise<Finalized> {
    const finalizing = groups.map((group) => ({
      ...group,
      watched: this.watch(() => this.store.finalize(group.claim, group.outcomes)),
    }));
    const claiming = request && this.watch(() => this.store.claim(request));
    const missed: string[][] = [];
    for (const { claim, outcomes, watched } of finalizing) {
      const { answer, effect } = await watched;
      const applied = checkFinalize(this.ledger, claim, outcomes, answer, effect);
      const isApplied = ({ id }: { id: string }) => applied.includes(id);
      const written = { rescheduled: outcomes.rescheduled.filter(isApplied), dead: outcomes.dead.filter(isApplied) };
      checkOutageCharges(this.ledger, this.scenario, claim, written, this.complain);
      missed.push(deliveryIdsOf(outcomes).filter((id) => !applied.includes(id)));
    }
    return { missed, answer: request && claiming && this.checkedClaim(request, await claiming) };
  }

  noteFailure(note: FailureNote): Promise<FailureStreak | undefined> {
    return this.store.noteFailure(note);
  }

  noteDelivery(destination: string, receiver: string): Promise<FailureStreak | undefined> {
    return this.store.noteDelivery(destination, receiver);
  }

  /** The simulated store sets nothing aside and has no endpoints. */
  async sweep(): Promise<boolean> {
    return false;
  }

  read(): Promise<readonly ReceiverState[]> {
    throw new Error('the simulated transport has no endpoints');
  }

  clearOwnFault(): Promise<void> {
    return Promise.reject(new Error('the simulation has no faults of the sender'));
  }

  takeProbe(): Promise<boolean> {
    throw new Error('the simulated transport has no endpoints');
  }

  async refundFollowers(destination: string, keys: readonly string[]): Promise<void> {
    const { before, after } = (await this.watch(() => this.store.refundFollowers(destination, keys))).effect;
    for (const id of changedRows(before, after)) {
      const entry = this.ledger.entry(id);
      if ((before.rows.get(id)?.leaseUntil ?? before.now) >= before.now)
        this.complain(`delivery ${id} was refunded without an expired lease`);
      Object.assign(entry, { attempts: Math.max(0, entry.attempts - entry.expiries - 1), isOpen: false });
    }
  }

  findUntried(destination: string): Promise<number | undefined> {
    return this.store.findUntried(destination);
  }

  /** Only followers of an event whose type says so are let past it without a person. */
  async unblock(ids: readonly string[]): Promise<void> {
    for (const id of ids) {
      const { event } = this.ledger.entry(id);
      if (event.type !== 'skipping') this.complain(`the followers of ${id} were let past it, which blocks its key`);
    }
    await this.letPass(ids);
    this.ledger.counts.skipped += ids.length;
  }

  /** As a person decides it. */
  async letPass(ids: readonly string[]): Promise<void> {
    await this.store.unblock(ids);
    for (const id of ids) {
      const entry = this.ledger.entry(id);
      if (entry.state === 'dead') entry.isPassed = true;
    }
  }

  async trip(request: TripRequest): Promise<number> {
    const { answer, effect } = await this.watch(() => this.store.trip(request));
    noteTrip(this.ledger, request, answer, effect);
    return answer;
  }

  async close(destination: string): Promise<void> {
    await this.unchanged(() => this.store.close(destination));
    Object.assign(this.ledger.breaker, { failures: 0, resumeAt: 0 });
  }

  async giveProbeBack(destination: string): Promise<void> {
    await this.unchanged(() => this.store.giveProbeBack(destination));
    const { breaker } = this.ledger;
    if (breaker.failures > 0) breaker.resumeAt = this.queue.clock();
  }

  private checkedClaim(request: WindowRequest, { answer, effect }: Watched<ClaimAnswer>): ClaimAnswer {
    checkClaim(this.ledger, request, answer, effect);
    if (answer.kind === 'claimed') {
      const record = {
        claim: answer.claim,
        deadline: 0,
        published: new Set<string>(),
        acknowledged: new Set<string>(),
        failures: new Map(),
      };
      this.ledger.claims.set(Number(answer.claim.token), record);
    }
    return answer;
  }

  private async unchanged(operation: () => Promise<void>): Promise<void> {
    const { effect } = await this.watch(operation);
    const { before, after } = effect;
    if (changedRows(before, after).length > 0) {
      this.complain('deliveries changed without a reason');
    }
  }

  private async watch<T>(operation: () => Promise<T>): Promise<Watched<T>> {
    const before = snapshotOf(this.queue);
    const running = operation();
    // The in-memory store has done all of it by now; later operations belong to others.
    const after = snapshotOf(this.queue);
    return { answer: await running, effect: { before, after, complain: this.complain } };
  }
}
