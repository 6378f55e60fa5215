import type { Relay } from 'nestjs-transactional-outbox';
import type { BenchDatabase } from '../measure/bench-server.js';
import { LOAD_UNITS, measureLoad } from '../relays/database-load.js';
import { againstPolling, interleaveRelays } from '../relays/interleave-relays.js';
import { openWithin } from '../relays/publish-latency.js';
import { leaveBacklog, workOff } from '../relays/relay-backlog.js';
import { measureLatencies, PER_SECOND } from '../sides/publish-path.js';
import type { Bench, Target, TargetResult } from './target.js';

/** What the database has to do for an event: most when each comes alone, least when many are waiting. */
export const relayLoad: Target = {
  id: 'relay-load',
  title: 'Database load of the WAL relays compared with polling',
  async run(bench: Bench): Promise<TargetResult> {
    const { server, size } = bench;
    const figures = [
      ...(await interleaveRelays(bench, `${PER_SECOND} events/s`, LOAD_UNITS, (relay) =>
        measureLoad(server, relay, size(400, 100), deliverOneByOne),
      )),
      ...(await interleaveRelays(bench, 'a backlog', LOAD_UNITS, (relay) =>
        measureLoad(server, relay, size(4000, 500), deliverBacklog),
      )),
    ];
    return {
      comparisons: againstPolling(figures),
      notes: [
        'The figures cover the business transaction and the delivery, but not vacuum.',
        'All sides run with wal_level = logical. Polling does not need it and writes less WAL without it.',
      ],
    };
  },
};

async function deliverOneByOne(database: BenchDatabase, relay: Relay, events: number): Promise<void> {
  const path = await openWithin(database, relay);
  await measureLatencies(path, events);
  await path.close();
}

async function deliverBacklog(database: BenchDatabase, relay: Relay, events: number): Promise<void> {
  await leaveBacklog(database, relay, events);
  await workOff(database, relay, events);
}
