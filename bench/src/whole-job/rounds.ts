import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { runWriters } from '../measure/run-writers.js';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { type Cost, CostMeter } from './cost-meter.js';
import { type Apply, aggregateIn, callVaryingService, type Job, type Shop } from './job.js';
import { OrderCheck } from './order-check.js';
import { type Work, WorkCounter } from './work-counter.js';

export const WRITERS = 8;
/** Writers wait while this many orders have no effect yet, so that the rate is one that can be sustained. */
export const MAX_LAG = 500;
export const PACED_PER_SECOND = 100;

export interface Round {
  readonly load: Job['load'];
  readonly orders: number;
  /** The size of the payload; see payload.ts. */
  readonly lines?: number | undefined;
  /** Counts the work of an event. This and all later rounds of the process are slow. */
  readonly countsWork?: boolean;
}

export interface IdleRound {
  readonly idleMs: number;
}

/** The cost is that of one order. For a backlog, neither the rate nor the cost includes storing the events. */
export interface RoundResult extends Cost {
  readonly perSecond: number;
  /** From the start of an order's transaction to the end of its effect. Not for a backlog. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The median duration of an order's transaction. Not for a backlog. */
  readonly placeMs: number;
  /** Unlike the cost, this includes storing the events of a backlog. */
  readonly work: Work | undefined;
  /** Effects since the start of the process. */
  readonly applied: number;
}

/** A shop whose events nothing dispatches, so that the effect of an order is its own transaction. */
export function emitterOf(place: Shop['place']): Shop {
  return {
    place,
    fill: (orders) => runWriters({ writers: WRITERS, calls: orders.length }, (index) => place(Number(orders[index]))),
    onlyEmits: true,
  };
}

/** Puts load on a shop, and times the effects. */
export class Rounds {
  private readonly progress = new EventEmitter().setMaxListeners(WRITERS);
  private readonly placedAt: number[] = [];
  private readonly committedAt: number[] = [];
  private readonly appliedAt: number[] = [];
  private readonly cost = new CostMeter();
  private applied = 0;
  private startedAt: number | undefined;
  private lastEffectAt = 0;
  private check: OrderCheck | undefined;
  private isWarmingUp = false;
  private counter: WorkCounter | undefined;

  constructor(private readonly job: Job) {}

  readonly apply: Apply = async (orders, effect) => {
    this.startedAt ??= this.startMeasuring();
    this.check?.startEffect(orders);
    if (this.job.effect === 'varied' && !this.isWarmingUp) await callVaryingService(Number(orders[0]));
    await effect();
    this.check?.endEffect(orders);
    this.lastEffectAt = performance.now();
    for (const order of orders) this.appliedAt[order] = this.lastEffectAt;
    this.applied += orders.length;
    this.progress.emit('applied');
  };

  async run(shop: Shop, { load, orders: count, countsWork }: Round): Promise<RoundResult> {
    await shop.tidy?.();
    const { order, aggregates } = this.job;
    if (order !== 'none' && !shop.onlyEmits) this.check = new OrderCheck((one) => aggregateIn(aggregates, one));
    this.isWarmingUp = load !== this.job.load;
    if (countsWork) this.counter ??= new WorkCounter();
    this.counter?.reset();
    const orders = Array.from({ length: count }, (_, index) => this.applied + index);
    const total = this.applied + count;
    this.startedAt = load === 'backlog' ? undefined : this.startMeasuring();
    if (load === 'backlog') await this.fill(shop, orders);
    else await (load === 'paced' ? this.placePaced(shop, orders) : this.placeSustained(shop, orders));
    await until(() => this.applied >= total, { failure: 'not every effect was applied', withinMs: 150_000 });
    if (this.check?.problem !== undefined) throw new Error(`${this.check.problem}, so the measurement is void`);

    const cost = this.cost.perEvent(count);
    const work = this.counter?.perEvent(count);
    const durationsUntil = (ends: readonly number[]): number[] =>
      orders.map((order) => (ends[order] ?? 0) - (this.placedAt[order] ?? 0));
    const waits = durationsUntil(this.appliedAt);
    return {
      perSecond: (count / (this.lastEffectAt - (this.startedAt ?? Number.NaN))) * 1000,
      p50Ms: percentile(waits, 0.5),
      p99Ms: percentile(waits, 0.99),
      placeMs: percentile(durationsUntil(this.committedAt), 0.5),
      ...cost,
      work,
      applied: this.applied,
    };
  }

  /** The cost of a second in which there is nothing to do. */
  async idle(shop: Shop, { idleMs }: IdleRound): Promise<Cost> {
    await shop.tidy?.();
    await sleep(idleMs / 5); // timers that became due while the process was suspended
    const startedAt = this.startMeasuring();
    await sleep(idleMs);
    return this.cost.perEvent((performance.now() - startedAt) / 1000);
  }

  untilQuiet(): Promise<void> {
    return until(() => this.cost.isQuiet(), { failure: 'the connections did not become idle' });
  }

  private startMeasuring(): number {
    this.cost.reset();
    return performance.now();
  }

  private fill(shop: Shop, orders: readonly number[]): Promise<unknown> {
    for (const order of orders) {
      this.check?.begin(order);
      this.check?.stored(order);
    }
    return shop.fill(orders);
  }

  private async placeSustained(shop: Shop, orders: readonly number[]): Promise<void> {
    const left = orders.values();
    const write = async (): Promise<void> => {
      for (const order of left) {
        while (order - this.applied > MAX_LAG) await once(this.progress, 'applied');
        await this.place(shop, order);
      }
    };
    await Promise.all(Array.from({ length: WRITERS }, write));
  }

  private async placePaced(shop: Shop, orders: readonly number[]): Promise<void> {
    const spacingMs = 1000 / PACED_PER_SECOND;
    await Promise.all(orders.map((order, index) => sleep(index * spacingMs).then(() => this.place(shop, order))));
  }

  private async place(shop: Shop, order: number): Promise<void> {
    this.placedAt[order] = performance.now();
    this.check?.begin(order);
    await shop.place(order);
    this.check?.stored(order);
    this.committedAt[order] = performance.now();
  }
}
