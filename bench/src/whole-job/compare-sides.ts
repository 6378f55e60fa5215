import { type Bound, type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { median } from '../measure/statistics.js';
import type { Table } from '../targets/target.js';
import type { Results } from './measure-sides.js';
import type { RoundResult } from './rounds.js';
import type { SideName } from './sides.js';

export interface Pair {
  readonly name: string;
  readonly sides: readonly [ours: SideName, peer: SideName];
}

export type ByWorkload = Readonly<Record<string, Results>>;

type Measure = Exclude<keyof RoundResult, 'work'>;

export function comparePairs(
  workload: string,
  pairs: readonly Pair[],
  results: Results,
  measure: Measure,
  bound?: Bound,
): Comparison[] {
  const unit = measure === 'perSecond' ? 'events/s' : measure.endsWith('Us') ? 'µs' : 'ms';
  const figureOf = (side: SideName): Figure => figure(side, unit, samplesOf(results, side, measure));
  return pairs.map(({ name, sides: [ours, peer] }) =>
    compare(`${workload}: ${name}`, figureOf(ours), figureOf(peer), bound),
  );
}

export function samplesOf(results: Results, side: SideName, measure: Measure): number[] {
  return (results.get(side) ?? []).map((result) => result[measure]);
}

export function costTable(byWorkload: ByWorkload): Table {
  const measures: readonly Measure[] = ['roundTrips', 'statements', 'nodeUs', 'postgresUs'];
  const cellsOf = (results: Results, side: SideName): (number | string)[] =>
    measures.map((measure) => median(samplesOf(results, side, measure)) || 'unknown');
  return {
    title: 'Cost of one event',
    isProfile: true,
    note: "The sustained cost includes placing the order; that of a backlog does not. Statements include BEGIN and COMMIT, and PostgreSQL's time excludes its background processes.",
    columns: ['Case', 'Round trips', 'Statements', 'Node CPU, µs', 'PostgreSQL CPU, µs'],
    rows: Object.entries(byWorkload).flatMap(([workload, results]) =>
      [...results.keys()].map((side) => [`${workload}: ${side}`, ...cellsOf(results, side)]),
    ),
  };
}
