import { describe, expect, it } from 'vitest';
import { ArgumentError, readArguments, usage } from '../src/arguments.js';
import { PUBLISHED } from '../src/report/chapters.js';

const KNOWN = ['inbox', 'large-body', 'memory'];

describe("the benchmark's command line", () => {
  it('measures every target five times by default', () => {
    expect(readArguments([], KNOWN)).toEqual({
      only: new Set(),
      isQuick: false,
      isJson: false,
      isHelp: false,
      repeats: 5,
      out: undefined,
    });
  });

  it('accepts target names in any letter case, in lists and in repeated options', () => {
    const { only } = readArguments(['--only', 'inbox, MEMORY', '--only=Large-Body'], KNOWN);
    expect([...only]).toEqual(['inbox', 'memory', 'large-body']);
  });

  it('--published selects the benchmarks whose figures are in the docs, and --only adds to them', () => {
    const { only } = readArguments(['--published', '--only', 'memory'], [...KNOWN, ...PUBLISHED]);
    expect([...only]).toEqual([...PUBLISHED, 'memory']);
    expect(only).toContain('whole-job');
  });

  it('--quick defaults to one round, and --repeats sets the number of rounds', () => {
    expect(readArguments(['--quick'], KNOWN).repeats).toBe(1);
    expect(readArguments(['--quick', '--repeats', '3'], KNOWN).repeats).toBe(3);
    expect(readArguments(['--repeats', '7'], KNOWN).repeats).toBe(7);
  });

  it.each([
    [['--only', 'outbox'], '--only names "outbox", which is not a benchmark. Choose from inbox,'],
    [['--only', ''], '--only names "", which is not a benchmark.'],
    [['--repeats', '3'], '--repeats is "3"; it must be a whole number from 5 to 100 (fewer only with --quick).'],
    [['--repeats', '4', '--only', 'inbox'], '--repeats is "4"'],
    [['--quick', '--repeats', '0'], '--repeats is "0"; it must be a whole number from 1 to 100.'],
    [['--repeats', '5.5'], '--repeats is "5.5"'],
    [['--repeats', 'many'], '--repeats is "many"'],
    [['--out', ''], '--out is empty; it must name a file.'],
    [['--fast'], "Unknown option '--fast'"],
    [['inbox'], "Unexpected argument 'inbox'"],
    [['--only'], "Option '--only <value>' argument missing"],
  ])('%j is rejected with the reason', (given, complaint) => {
    expect(() => readArguments(given, KNOWN)).toThrow(ArgumentError);
    expect(() => readArguments(given, KNOWN)).toThrow(complaint);
  });

  it('the help names every option and every target', () => {
    const text = usage([{ id: 'inbox', title: 'it is fast' }]);
    for (const option of ['only', 'quick', 'repeats', 'out', 'json', 'published', 'help'])
      expect(text).toContain(`--${option}`);
    expect(text).toMatch(/inbox +it is fast/);
  });
});
