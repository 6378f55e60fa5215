import { describe, expect, it } from 'vitest';
import { OrderCheck } from '../src/whole-job/order-check.js';

/** Even orders share one aggregate, and odd ones another. */
function checkOf(...stored: number[]): OrderCheck {
  const check = new OrderCheck((order) => String(order % 2));
  for (const order of stored) {
    check.begin(order);
    check.stored(order);
  }
  return check;
}

function apply(check: OrderCheck, ...effects: number[][]): string | undefined {
  for (const orders of effects) {
    check.startEffect(orders);
    check.endEffect(orders);
  }
  return check.problem;
}

describe('the order check of the benchmarks', () => {
  it('accepts any order between aggregates', () => {
    expect(apply(checkOf(0, 1, 2, 3), [1], [3], [0, 2])).toBeUndefined();
  });

  it('reports an order that overtakes another, also within a batch', () => {
    expect(apply(checkOf(0, 2), [2], [0])).toBe('order 2 overtook order 0');
    expect(apply(checkOf(0, 2), [2, 0])).toBe('order 2 overtook order 0');
  });

  it('accepts either order of transactions that overlapped', () => {
    const check = checkOf();
    check.begin(0);
    check.begin(2);
    check.stored(0);
    check.stored(2);
    expect(apply(check, [2], [0])).toBeUndefined();
  });

  it('reports effects of one aggregate that overlap', () => {
    const check = checkOf(0, 2);
    check.startEffect([0]);
    expect(apply(check, [2])).toBe('order 2 ran beside another one of its aggregate');
  });
});
