import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { type Cost, CostMeter } from './cost-meter.js';
import type { Apply, Shop } from './job.js';

export const WRITERS = 8;
/** Writers wait while this many orders have no effect yet, so that the rate is one that can be sustained. */
export const MAX_LAG = 500;
export const PACED_PER_SECOND = 100;

export interface Round {
  readonly load: 'sustained' | 'backlog' | 'paced';
  readonly orders: number;
}

/** The cost is that of one order. For a backlog, neither the rate nor the cost includes storing the events. */
export interface RoundResult extends Cost {
  readonly perSecond: number;
  /** From the start of an order's transaction to the end of its effect. Not for a backlog. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The median duration of an order's transaction. Not for a backlog. */
  readonly placeMs: number;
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

  readonly apply: Apply = async (orders, effect) => {
    this.startedAt ??= this.startMeasuring();
    await effect();
    this.lastEffectAt = performance.now();
    for (const order of orders) this.appliedAt[order] = this.lastEffectAt;
    this.applied += orders.length;
    this.progress.emit('applied');
  };

  async run(shop: Shop, { load, orders: count }: Round): Promise<RoundResult> {
    const orders = Array.from({ length: count }, (_, index) => this.applied + index);
    const total = this.applied + count;
    this.startedAt = load === 'backlog' ? undefined : this.startMeasuring();
    if (load === 'backlog') await shop.fill(orders);
    else await (load === 'paced' ? this.placePaced(shop, orders) : this.placeSustained(shop, orders));
    await until(() => this.applied >= total, { failure: 'not every effect was applied', withinMs: 150_000 });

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
      applied: this.applied,
    };
  }

  private startMeasuring(): number {
    this.cost.reset();
    return performance.now();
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
    await shop.place(order);
    this.committedAt[order] = performance.now();
  }
}
