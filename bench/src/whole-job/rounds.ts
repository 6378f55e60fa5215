import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { type Cost, CostMeter } from './cost-meter.js';
import { type Apply, aggregateIn, callVaryingService, type Job, type Shop } from './job.js';
import { OrderCheck } from './order-check.js';

export const WRITERS = 8;
/** Writers wait while this many orders have no effect yet, so that the rate is one that can be sustained. */
export const MAX_LAG = 500;
export const PACED_PER_SECOND = 100;

export interface Round {
  readonly load: Job['load'];
  readonly orders: number;
  /** Measures `heapMb` when half of the effects are applied. */
  readonly weighsHeap?: boolean;
}

/** The cost is that of one order. For a backlog, neither the rate nor the cost includes storing the events. */
export interface RoundResult extends Cost {
  readonly perSecond: number;
  /** From the start of an order's transaction to the end of its effect. Not for a backlog. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The median duration of an order's transaction. Not for a backlog. */
  readonly placeMs: number;
  /** What the heap holds after a garbage collection, whose time is not counted. */
  readonly heapMb: number;
  /** Effects since the start of the process. */
  readonly applied: number;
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
  private weighAt = Number.POSITIVE_INFINITY;
  private heapMb = 0;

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
    if (this.applied >= this.weighAt) this.weighHeap();
    this.progress.emit('applied');
  };

  async run(shop: Shop, { load, orders: count, weighsHeap }: Round): Promise<RoundResult> {
    await shop.tidy?.();
    const { order, aggregates } = this.job;
    if (order !== 'none' && !shop.onlyEmits) this.check = new OrderCheck((one) => aggregateIn(aggregates, one));
    this.isWarmingUp = load !== this.job.load;
    if (weighsHeap) this.weighAt = this.applied + count / 2;
    const orders = Array.from({ length: count }, (_, index) => this.applied + index);
    const total = this.applied + count;
    this.startedAt = load === 'backlog' ? undefined : this.startMeasuring();
    if (load === 'backlog') await this.fill(shop, orders);
    else await (load === 'paced' ? this.placePaced(shop, orders) : this.placeSustained(shop, orders));
    await until(() => this.applied >= total, { failure: 'not every effect was applied', withinMs: 150_000 });
    if (this.check?.problem !== undefined) throw new Error(`${this.check.problem}, so the measurement is void`);

    const cost = this.cost.perEvent(count);
    const durationsUntil = (ends: readonly number[]): number[] =>
      orders.map((order) => (ends[order] ?? 0) - (this.placedAt[order] ?? 0));
    const waits = durationsUntil(this.appliedAt);
    return {
      perSecond: (count / (this.lastEffectAt - (this.startedAt ?? Number.NaN))) * 1000,
      p50Ms: percentile(waits, 0.5),
      p99Ms: percentile(waits, 0.99),
      placeMs: percentile(durationsUntil(this.committedAt), 0.5),
      ...cost,
      heapMb: this.heapMb,
      applied: this.applied,
    };
  }

  private startMeasuring(): number {
    this.cost.reset();
    return performance.now();
  }

  private weighHeap(): void {
    this.weighAt = Number.POSITIVE_INFINITY;
    const before = performance.now();
    this.cost.leaveOut(() => global.gc?.());
    this.heapMb = process.memoryUsage().heapUsed / 1e6;
    const tookMs = performance.now() - before;
    this.startedAt = (this.startedAt ?? 0) + tookMs;
    this.lastEffectAt += tookMs;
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
