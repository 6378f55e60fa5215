import { measureEmitTime } from '../relays/emit-time.js';
import { againstPolling, interleaveRelays } from '../relays/interleave-relays.js';
import type { Bench, Target, TargetResult } from './target.js';

const WRITERS = 8;

/** Who emits for one ordered aggregate takes turns, from the event to the commit, unless nothing of it is written there. */
export const oneAggregate: Target = {
  id: 'hot-aggregate',
  title: 'Concurrent emits for one ordered aggregate, by relay',
  async run(bench: Bench): Promise<TargetResult> {
    const calls = bench.size(3000, 100);
    const figures = await interleaveRelays(
      bench,
      `${WRITERS} writers, no dispatcher`,
      { 'time per transaction': 'µs' },
      async (relay) => ({
        'time per transaction': await measureEmitTime(bench.server, relay, {
          writers: WRITERS,
          calls,
          method: 'placeWithStep',
        }),
      }),
    );
    return {
      comparisons: againstPolling(figures),
      notes: ['Each transaction writes an order and one event with @EmitsEvent.'],
    };
  },
};
