import { describe, expect, it } from 'vitest';
import type { PublishedSlice } from '../src/scale/drain-together.js';
import { progressOf, sharesOf, widestGap } from '../src/scale/fairness.js';

const slice = (second: number, process: string, destination: string, events: number): PublishedSlice => ({
  second,
  process,
  destination,
  events,
});

describe('fairness of several processes', () => {
  it('sharesOf() returns the percentage of published events by process or by destination', () => {
    const slices = [slice(1, 'b', 'left', 30), slice(1, 'a', 'right', 50), slice(2, 'a', 'left', 20)];
    expect([...sharesOf(slices, 'process')]).toEqual([
      ['a', 70],
      ['b', 30],
    ]);
    expect([...sharesOf(slices, 'destination')]).toEqual([
      ['left', 50],
      ['right', 50],
    ]);
  });

  it('progressOf() accumulates published events in time order, even if the reports are unordered', () => {
    const slices = [slice(10, 'a', 'left', 1000), slice(5, 'b', 'left', 3000)];
    const progress = progressOf(slices, 'left');
    expect(progress[0]).toEqual([0, 0]);
    expect(progress[10]).toEqual([5, 3]);
    expect(progress.at(-1)).toEqual([10, 4]);
  });

  it('widestGap() is 0 for destinations that are served alternately, and 100 for those served sequentially', () => {
    const inTurn = [1, 2, 3, 4].flatMap((second) => [
      slice(second, 'a', 'left', 100),
      slice(second, 'a', 'right', 100),
    ]);
    expect(widestGap(inTurn, ['left', 'right'])).toBe(0);
    const oneAfterTheOther = [slice(1, 'a', 'left', 400), slice(2, 'a', 'right', 400)];
    expect(widestGap(oneAfterTheOther, ['left', 'right'])).toBe(100);
    expect(widestGap(oneAfterTheOther, ['right', 'left'])).toBe(100);
  });
});
