import { describe, expect, it } from 'vitest';
import { ArgumentError, readArguments, usage } from '../src/arguments.js';
import { PUBLISHED } from '../src/report/chapters.js';

const KNOWN = ['dispatcher-overhead', 'peer-throughput', 'hot-updates'];

describe("the benchmark's command line", () => {
  it('measures every target five times by default', () => {
    expect(readArguments([], KNOWN)).toEqual({
      only: new Set(),
      isQuick: false,
      isJson: false,
      isHelp: false,
      repeats: 5,
      out: undefined,
      soakMinutes: undefined,
    });
  });

  it('accepts target names in any letter case, in lists and in repeated options', () => {
    const { only } = readArguments(['--only', 'p1, P10', '--only=Peer-Throughput'], KNOWN);
    expect([...only]).toEqual(['P1', 'P10', 'peer-throughput']);
  });

  it('--published selects the benchmarks of the performance page, and --only adds to them', () => {
    const { only } = readArguments(['--published', '--only', 'hot-updates'], [...KNOWN, ...PUBLISHED]);
    expect([...only]).toEqual([...PUBLISHED, 'hot-updates']);
    expect(only).toContain('whole-job');
  });

  it('--quick defaults to one round, and --repeats sets the number of rounds', () => {
    expect(readArguments(['--quick'], KNOWN).repeats).toBe(1);
    expect(readArguments(['--quick', '--repeats', '3'], KNOWN).repeats).toBe(3);
    expect(readArguments(['--repeats', '7'], KNOWN).repeats).toBe(7);
  });

  it('the duration after --soak is optional in any position', () => {
    expect(readArguments(['--soak'], KNOWN).soakMinutes).toBe(30);
    expect(readArguments(['--soak', '--json'], KNOWN)).toMatchObject({ soakMinutes: 30, isJson: true });
    expect(readArguments(['--soak', '5', '--out', 'x.json'], KNOWN)).toMatchObject({ soakMinutes: 5, out: 'x.json' });
    expect(readArguments(['--soak=0.5'], KNOWN).soakMinutes).toBe(0.5);
  });

  it.each([
    [['--only', 'P3'], '--only names "P3", which is not a benchmark. Choose from dispatcher-overhead,'],
    [['--only', ''], '--only names "", which is not a benchmark.'],
    [['--repeats', '3'], '--repeats is "3"; it must be a whole number from 5 to 100 (fewer only with --quick).'],
    [['--repeats', '4', '--only', 'P1'], '--repeats is "4"'],
    [['--quick', '--repeats', '0'], '--repeats is "0"; it must be a whole number from 1 to 100.'],
    [['--repeats', '5.5'], '--repeats is "5.5"'],
    [['--repeats', 'many'], '--repeats is "many"'],
    [['--soak', 'long'], '--soak is "long"; it must be a number of minutes up to 1440.'],
    [['--soak', '0'], '--soak is "0"'],
    [['--soak', '5', '--quick'], '--soak cannot be combined with --only, --quick or --repeats.'],
    [['--soak', '--only', 'P1'], '--soak cannot be combined'],
    [['--soak', '--published'], '--soak cannot be combined with --published.'],
    [['--out', ''], '--out is empty; it must name a file.'],
    [['--fast'], "Unknown option '--fast'"],
    [['P1'], "Unexpected argument 'P1'"],
    [['--only'], "Option '--only <value>' argument missing"],
  ])('%j is rejected with the reason', (given, complaint) => {
    expect(() => readArguments(given, KNOWN)).toThrow(ArgumentError);
    expect(() => readArguments(given, KNOWN)).toThrow(complaint);
  });

  it('the help names every option and every target', () => {
    const text = usage([{ id: 'dispatcher-overhead', title: 'it is fast' }]);
    for (const option of ['only', 'quick', 'repeats', 'out', 'json', 'soak', 'help'])
      expect(text).toContain(`--${option}`);
    expect(text).toMatch(/dispatcher-overhead +P1 +it is fast/);
  });
});
