import { describe, expect, it } from 'vitest';
import { againstPolling, interleaveRelays } from '../src/relays/interleave-relays.js';
import type { Bench } from '../src/targets/target.js';

describe('the relays in a benchmark', () => {
  const measure = async () => {
    const turns: string[] = [];
    const progress = { step: () => undefined, sample: () => undefined };
    const bench = { progress, repeats: 2 } as unknown as Bench; // nothing else of it is used
    const figures = await interleaveRelays(bench, 'a load', { p50: 'ms', WAL: 'bytes' }, async (relay) => {
      turns.push(relay);
      const isWarmUp = turns.length <= 3;
      return { p50: isWarmUp ? 1000 : relay.length, WAL: turns.length };
    });
    return { turns, figures };
  };

  it('are measured alternately, and the warm-up round is excluded', async () => {
    const { turns, figures } = await measure();
    expect(turns.join(' ')).toBe('poll wal wal-only wal-only wal poll poll wal wal-only');
    expect(figures.map(({ name, 'wal-only': { samples } }) => [name, samples])).toEqual([
      ['p50, a load', [8, 8]],
      ['WAL, a load', [4, 9]],
    ]);
  });

  it('are compared with polling, in one named comparison for each figure', async () => {
    const { figures } = await measure();
    expect(againstPolling(figures).map(({ name, ratio, bound }) => [name, ratio, bound])).toEqual([
      ['p50, a load: wal', 0.75, undefined],
      ['p50, a load: wal-only', 2, undefined],
      ['WAL, a load: wal', (5 / 6 + 8 / 7) / 2, undefined],
      ['WAL, a load: wal-only', (4 / 6 + 9 / 7) / 2, undefined],
    ]);
  });
});
