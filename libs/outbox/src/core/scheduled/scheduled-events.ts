import type { Logger } from '@nestjs/common';
import { runDetached, type Signal } from '../support/background.js';
import { ConfigurationError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { resolvesWithin } from '../support/timing.js';
import {
  type BusyAggregate,
  CONCURRENT_WAITS,
  type PostgresScheduledStore,
  type Promotion,
} from './postgres-scheduled-store.js';

const LOCKED_RETRY_MS = 50;
const FAILED_RETRY_MS = 1000;
/** Bounds the drift between the timer and the database's clock. */
const LONGEST_WAIT_MS = 60_000;

interface Pass {
  readonly promoted: number;
  /** Time until the next pass: 0 after progress, infinite if nothing is scheduled. */
  readonly waitMs: number;
}

/** Promotes scheduled events to the log when they are due, and deletes expired dedupe keys. Logs failures and never rejects. */
export class ScheduledEvents {
  private readonly busy = new BusyAggregates((...wait) => this.promoteAggregate(...wait));
  private lastPass: Promise<unknown> = Promise.resolve();
  private timer: NodeJS.Timeout | undefined;
  private isWoken = false;
  private isStopped = false;
  private isFailing = false;
  private areMarksFailing = false;
  private hasEvents = false;

  constructor(
    private readonly store: PostgresScheduledStore,
    private readonly emitted: Signal<string>,
    private readonly logger: Logger,
  ) {}

  /** Promotes what is due in the background, and sets a timer for the next due time. */
  wake(): void {
    if (this.isWoken) return;
    this.isWoken = true;
    void this.inTurn(async () => {
      this.isWoken = false;
      const { waitMs } = await this.pass();
      clearTimeout(this.timer);
      if (Number.isFinite(waitMs)) this.timer = setTimeout(() => this.wake(), Math.min(waitMs, LONGEST_WAIT_MS));
    });
  }

  promoteBatch(): Promise<Pass> {
    return this.inTurn(() => this.pass());
  }

  /**
   * A call that finds a busy aggregate starts to wait for it and returns, so that the other events can be delivered.
   * The next call gives that wait a moment to end.
   *
   * @returns the number of events that were promoted, including those of waits that have ended since the last call.
   */
  async promoteAll(): Promise<number> {
    const wasWaiting = this.busy.isWaiting;
    const promoted = await this.promoteBatches();
    if (wasWaiting && promoted === 0) await this.busy.settle();
    return promoted + this.busy.takePromoted();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.lastPass;
    clearTimeout(this.timer);
    await this.busy.stop();
    await this.store.close();
  }

  private async promoteBatches(): Promise<number> {
    for (let total = 0; ; ) {
      const { promoted, waitMs } = await this.promoteBatch();
      total += promoted;
      if (waitMs > 0) return total;
    }
  }

  /** Passes run one at a time: a concurrent one would skip locked events and report that nothing is due. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = runDetached(() => this.lastPass.then(work));
    this.lastPass = result;
    return result;
  }

  private async pass(): Promise<Pass> {
    if (this.isStopped) return { promoted: 0, waitMs: Number.POSITIVE_INFINITY };
    try {
      const { dueInMs, hasExpiredKeys, hasMarks } = await this.store.next();
      this.hasEvents = Number.isFinite(dueInMs);
      const promoted = dueInMs > 0 ? 0 : await this.promote();
      const pruned = hasExpiredKeys ? await this.store.pruneKeys() : 0;
      if (hasMarks) await this.postponeMarks();
      this.isFailing = false;
      if (promoted + pruned > 0) return { promoted, waitMs: 0 };
      return { promoted, waitMs: dueInMs > 0 ? Math.ceil(dueInMs) : LOCKED_RETRY_MS };
    } catch (error) {
      this.report(error);
      return { promoted: 0, waitMs: this.hasEvents ? FAILED_RETRY_MS : Number.POSITIVE_INFINITY };
    }
  }

  /** The marks only feed reports, so a failure does not fail the pass. The next one tries again. */
  private async postponeMarks(): Promise<void> {
    try {
      await this.store.postponeMarks();
      this.areMarksFailing = false;
    } catch (error) {
      if (this.areMarksFailing) return;
      this.areMarksFailing = true;
      const phrase = 'could not record the destinations of this dispatcher, so health may report them as unconfigured';
      this.logger.warn(logLine(phrase, { error: describeError(error) }));
    }
  }

  private report(error: unknown): void {
    // Claims already report an outage. A second warning is useful only if it delays scheduled events.
    const isRelevant = this.hasEvents || error instanceof ConfigurationError;
    if (!isRelevant || this.isFailing || this.isStopped) return;
    this.isFailing = true;
    this.logger.warn(logLine('could not process scheduled events, retrying', { error: describeError(error) }));
  }

  private async promote(): Promise<number> {
    const { skipped, ...promotion } = await this.store.promote();
    this.busy.queueFor(skipped);
    return this.announce(promotion);
  }

  private async promoteAggregate(aggregate: BusyAggregate, waitMs: number, signal: AbortSignal): Promise<number> {
    try {
      return this.announce(await this.store.promoteAggregate(aggregate, waitMs, signal));
    } catch (error) {
      this.report(error);
      return 0;
    }
  }

  private announce({ promoted, queuedFor }: Promotion): number {
    for (const destination of queuedFor) this.emitted.announce(destination);
    return promoted;
  }
}

const FIRST_WAIT_MS = 1000;
/** Covers the first wait for a lock, plus the time to open its connection. */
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
class BusyAggregates {
  private readonly stopped = new AbortController();
  /** Both maps are keyed by ordering key. */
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
    await resolvesWithin(SETTLE_MS, Promise.all(this.waits.values()));
  }

  /** The number of events that waits have promoted since the last call. */
  takePromoted(): number {
    const { promoted } = this;
    this.promoted = 0;
    return promoted;
  }

  /** Gives running waits a moment to finish, so that a process that dispatches once and exits still promotes their events. */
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
