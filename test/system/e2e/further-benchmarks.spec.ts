import { beforeAll, describe, expect, it } from 'vitest';
import { targets } from '../../../bench/src/targets/index.js';
import { nats } from '../../support/brokers.js';
import { FIRST, leftBehind, npmRunBench, start } from './bench-command.js';

/** The comparisons of one benchmark in the JSON output, by name. */
type Parts = Readonly<Record<string, { readonly ours: number; readonly against: number; readonly ratio: number }>>;

/** Each benchmark verifies its own outcome. These check that no side is missing from the output. */
const FURTHER_CHECKS: Readonly<Record<string, (parts: Parts) => void>> = {
  'whole-job': (parts) => {
    expect(Object.values(parts).filter(({ ratio }) => ratio > 0)).toHaveLength(23);
  },
  interfaces: (parts) => {
    expect(Object.values(parts).filter(({ ours }) => ours > 0)).toHaveLength(nats.mayLack ? 12 : 14);
  },
  'unordered-job': (parts) => {
    const figures = Object.values(parts).flatMap(({ ours, against }) => [ours, against]);
    // Twenty-three comparisons of two sides.
    expect(figures.filter((value) => value > 0)).toHaveLength(46);
  },
  'unrelated-find': (parts) => {
    const node = `Node ${Number.parseInt(process.versions.node, 10)}`;
    for (const name of ['library', 'AsyncLocalStorage alone', 'control']) {
      expect(parts[`${node}, ${name}`]?.ratio).toBeGreaterThan(0);
    }
  },
};

describe('the benchmark command', () => {
  beforeAll(async () => {
    const { status, output } = await npmRunBench(['--help']);
    expect(status, output).toBe(0);
  }, 300_000);

  it.each(targets.map(({ id }) => id).filter((id) => id !== FIRST))(
    'measures %s in a quick run',
    async (id) => {
      const child = start(['--quick', '--only', id, '--json']);
      expect(await child.exited, child.lines.join('\n')).toBe(0);
      const { parts } = JSON.parse(await child.waitForLine(new RegExp(`^\\{"${id}"`)))[id];
      FURTHER_CHECKS[id]?.(parts);
      expect(await leftBehind()).toEqual([]);
    },
    600_000,
  );
});
