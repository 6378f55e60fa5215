import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { LowWater } from '../../../../libs/outbox/src/core/dispatch/claim/low-water.js';

describe('the low-water mark of claims', () => {
  let low: LowWater;
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['performance'] });
    low = new LowWater();
  });
  afterEach(() => vi.useRealTimers());

  it('makes a claim start scanning where the previous claim stopped, if due deliveries remained', () => {
    const first = low.next();
    expect(first.fromUs).toBeUndefined();
    low.note(first, 100);
    expect(low.next().fromUs).toBe(100);
  });

  it('never moves back when concurrent claims return out of order', () => {
    low.note(low.next(), 100);
    const [one, other] = [low.next(), low.next()];
    low.note(other, 300);
    low.note(one, 200);
    expect(low.next().fromUs).toBe(300);
  });

  it('is reset when no due deliveries remain, so that the next claim scans from the start', () => {
    low.note(low.next(), 100);
    low.note(low.next(), undefined);
    expect(low.next().fromUs).toBeUndefined();
  });

  it('is bypassed once a second by a full scan, and moves back if that scan finds earlier deliveries', () => {
    low.note(low.next(), 500);
    vi.advanceTimersByTime(999);
    const late = low.next();
    expect(late.fromUs).toBe(500);
    vi.advanceTimersByTime(1);
    const fullScan = low.next();
    expect(fullScan.fromUs).toBeUndefined();
    expect(low.next().fromUs).toBe(500); // the others go on meanwhile

    low.note(fullScan, 40);
    low.note(late, 600); // requested before the full scan
    expect(low.next().fromUs).toBe(40);
  });
});
