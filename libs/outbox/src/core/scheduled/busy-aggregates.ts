import { waitFor } from '../support/runtime/wait.js';
import { type BusyAggregate, CONCURRENT_WAITS } from './postgres-scheduled-store.js';

const FIRST_WAIT_MS = 1000;
/** A first wait, and the time to open its connection. */
const SETTLE_MS = FIRST_WAIT_MS + 500;
/** Below the statement timeout of the dispatcher's connections. */
const CONTENDED_WAIT_MS = 20_000;

/** Waits up to `waitMs` for the aggregate, and resolves to the number of events that it promoted. Never rejects. */
type PromoteAggregate = (aggregate: BusyAggregate, waitMs: number, signal: AbortSignal) => Promise<number>;

/**
 * Keeps the writers of an aggregate from starving its due events. A pass skips a locked aggregate, and one that always
 * has a writer is never unlocked. This class queues for the lock beside the passes, as another writer would.
 *
 * New: the aggregate gets one short wait.
 * Held: the same transaction still has the lock. Nothing waits, because a pass finds the aggregate free when it ends.
 * Contended: the lock has changed hands. The aggregate gets a long wait, ahead of the new ones.
 */
export class BusyAggregates {
  private readonly stopped = new AbortController();
  /** Both by ordering key. */
  private readonly waits = new Map<string, Promise<void>>();
  private known = new Map<string, { readonly holder: string; readonly hasWaited: boolean }>();
  private promoted = 0;

  constructor(private readonly promote: PromoteAggregate) {}

  /** Starts waits for the aggregates that a pass skipped, as far as connections are free. */
  queueFor(skipped: readonly BusyAggregate[]): void {
    const before = this.known;
    this.known = new Map();
    const fresh: BusyAggregate[] = [];
    for (const aggregate of skipped) {
      const state = before.get(aggregate.orderingKey) ?? { holder: aggregate.holder, hasWaited: false };
      this.known.set(aggregate.orderingKey, state);
      if (state.holder !== aggregate.holder) this.startWait(aggregate, CONTENDED_WAIT_MS);
      else if (!state.hasWaited) fresh.push(aggregate);
    }
    for (const aggregate of fresh) this.startWait(aggregate, FIRST_WAIT_MS);
  }

  get isWaiting(): boolean {
    return this.waits.size > 0;
  }

  /** Resolves when the current waits have ended, or after `SETTLE_MS`. */
  async settle(): Promise<void> {
    const settled = new AbortController();
    await Promise.race([Promise.all(this.waits.values()), waitFor(SETTLE_MS, settled.signal)]);
    settled.abort();
  }

  /** The number of events that waits have promoted since the last call. */
  takePromoted(): number {
    const { promoted } = this;
    this.promoted = 0;
    return promoted;
  }

  /** A process that dispatches once and exits still gets its turn, if that comes soon. */
  async stop(): Promise<void> {
    await this.settle();
    this.stopped.abort();
    await Promise.all(this.waits.values());
  }

  private startWait(aggregate: BusyAggregate, waitMs: number): void {
    const { orderingKey, holder } = aggregate;
    if (this.waits.has(orderingKey) || this.waits.size >= CONCURRENT_WAITS) return;
    this.known.set(orderingKey, { holder, hasWaited: true });
    const wait = this.promote(aggregate, waitMs, this.stopped.signal).then((promoted) => {
      this.promoted += promoted;
      this.waits.delete(orderingKey);
    });
    this.waits.set(orderingKey, wait);
  }
}
