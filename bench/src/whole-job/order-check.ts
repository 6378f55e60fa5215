/**
 * Checks what every ordered side promises: an aggregate's effects run one at a time, and an order that had been stored
 * before another one was begun is applied first.
 */
export class OrderCheck {
  /** By aggregate: its orders without an effect, in the order in which they were begun. */
  private readonly open = new Map<string, Map<number, OpenOrder>>();
  private readonly running = new Set<string>();
  private clock = 0;
  /** The first violation. */
  problem: string | undefined;

  constructor(private readonly aggregateOf: (order: number) => string) {}

  begin(order: number): void {
    const aggregate = this.aggregateOf(order);
    const orders = this.open.get(aggregate) ?? new Map();
    this.clock += 1;
    this.open.set(aggregate, orders.set(order, { begunAt: this.clock, storedAt: Number.POSITIVE_INFINITY }));
  }

  stored(order: number): void {
    const open = this.open.get(this.aggregateOf(order))?.get(order);
    if (open !== undefined) open.storedAt = this.clock;
  }

  /** @param orders those of one effect, in the order in which the handler got them. */
  startEffect(orders: readonly number[]): void {
    for (const order of orders) {
      const aggregate = this.aggregateOf(order);
      if (this.running.has(aggregate)) this.problem ??= `order ${order} ran beside another one of its aggregate`;
      const open = this.open.get(aggregate);
      const begunAt = open?.get(order)?.begunAt ?? 0;
      for (const [earlier, { storedAt }] of open ?? []) {
        if (earlier === order) break;
        if (storedAt < begunAt) this.problem ??= `order ${order} overtook order ${earlier}`;
      }
      open?.delete(order);
      if (open?.size === 0) this.open.delete(aggregate);
    }
    for (const order of orders) this.running.add(this.aggregateOf(order));
  }

  endEffect(orders: readonly number[]): void {
    for (const order of orders) this.running.delete(this.aggregateOf(order));
  }
}

interface OpenOrder {
  readonly begunAt: number;
  storedAt: number;
}
