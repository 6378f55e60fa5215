import { measureEmitTime, measureWholeWay } from '../relays/emit-time.js';
import { againstPolling, interleaveRelays, type RelayFigures } from '../relays/interleave-relays.js';
import { measureLatency } from '../relays/publish-latency.js';
import { leaveBacklog, workOff } from '../relays/relay-backlog.js';
import { PER_SECOND } from '../sides/publish-path.js';
import type { Bench, Target, TargetResult } from './target.js';

/** What the ways into the queue cost the emitter, and how fast they are. */
export const relays: Target = {
  id: 'relays',
  title: 'Speed of the WAL relays compared with polling',
  async run(bench: Bench): Promise<TargetResult> {
    const figures = [
      ...(await emitting(bench, 1)),
      ...(await emitting(bench, 8)),
      ...(await wholeWay(bench)),
      ...(await latency(bench, 1)),
      ...(await latency(bench, 2)),
      ...(await backlog(bench)),
    ];
    return {
      comparisons: againstPolling(figures),
      notes: [
        'Each transaction writes an order and one unordered event with @EmitsEvent.',
        'Latency is measured from just before COMMIT.',
      ],
    };
  },
};

function emitting(bench: Bench, writers: number): Promise<RelayFigures[]> {
  const calls = bench.size(1500, 100);
  const work = `${writers} ${writers === 1 ? 'writer' : 'writers'}, no dispatcher`;
  return interleaveRelays(bench, work, { 'time per transaction': 'µs' }, async (relay) => ({
    'time per transaction': await measureEmitTime(bench.server, relay, { writers, calls }),
  }));
}

function wholeWay(bench: Bench): Promise<RelayFigures[]> {
  const calls = bench.size(4000, 200);
  return interleaveRelays(bench, '8 writers, the same process delivers', { throughput: 'events/s' }, async (relay) => ({
    throughput: await measureWholeWay(bench.server, relay, { writers: 8, calls }),
  }));
}

function latency(bench: Bench, processes: 1 | 2): Promise<RelayFigures[]> {
  const calls = bench.size(300, 30);
  const work = `${PER_SECOND} events/s, ${processes === 1 ? 'same process' : 'second process'}`;
  return interleaveRelays(bench, work, { p50: 'ms', p99: 'ms' }, (relay) =>
    measureLatency(bench.server, relay, { calls, processes }),
  );
}

function backlog(bench: Bench): Promise<RelayFigures[]> {
  const events = bench.size(20_000, 500);
  return interleaveRelays(bench, 'backlog', { throughput: 'events/s' }, (relay) =>
    bench.server.withDatabase(async (database) => {
      await leaveBacklog(database, relay, events);
      return { throughput: await workOff(database, relay, events) };
    }),
  );
}
