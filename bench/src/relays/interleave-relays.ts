import type { Relay } from 'nestjs-transactional-outbox';
import { type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import type { Bench } from '../targets/target.js';

/** One figure of the same work, by each relay. */
export interface RelayFigures extends Readonly<Record<Relay, Figure>> {
  readonly name: string;
}

/**
 * Lets the relays take turns at the same work. Each measurement has to make a database of its own: a slot that is left
 * from another one would have the server read along.
 *
 * @param units of all figures that a measurement returns, by their names.
 */
export async function interleaveRelays<Name extends string>(
  { progress, repeats }: Bench,
  work: string,
  units: Readonly<Record<Name, string>>,
  measure: (relay: Relay) => Promise<Readonly<Record<Name, number>>>,
): Promise<RelayFigures[]> {
  progress.step(work);
  const names = Object.keys(units) as Name[]; // it has no others
  const measured: Record<Relay, Readonly<Record<Name, number>>[]> = { poll: [], wal: [], 'wal-only': [] };
  const sideOf = (relay: Relay): Side => ({
    name: relay,
    async measure() {
      const sample = await measure(relay);
      measured[relay].push(sample);
      return Object.values<number>(sample)[0] ?? Number.NaN;
    },
  });
  const [unit = ''] = Object.values<string>(units);
  await interleave(
    { poll: sideOf('poll'), wal: sideOf('wal'), 'wal-only': sideOf('wal-only') },
    { repeats, unit, progress },
  );
  return names.map((name) => {
    const figureOf = (relay: Relay): Figure =>
      // The first is the warm-up.
      figure(
        relay,
        units[name],
        measured[relay].slice(1).map((sample) => sample[name]),
      );
    return {
      name: `${name}, ${work}`,
      poll: figureOf('poll'),
      wal: figureOf('wal'),
      'wal-only': figureOf('wal-only'),
    };
  });
}

/** Everything against polling, which is the default; for information. */
export function againstPolling(figures: readonly RelayFigures[]): Comparison[] {
  return figures.flatMap(({ name, poll, wal, 'wal-only': walOnly }) =>
    [wal, walOnly].map((ours) => compare(`${name}: ${ours.side}`, ours, poll, undefined)),
  );
}
