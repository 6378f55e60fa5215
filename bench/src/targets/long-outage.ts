import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { INestApplication } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  createEvent,
  EventLogService,
  OutboxHealthService,
  type OutgoingEvent,
  type PublishOutcome,
} from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import type { BenchDatabase } from '../measure/bench-server.js';
import { type Comparison, compare, figure } from '../measure/comparison.js';
import { until } from '../measure/until.js';
import { lookAtTables } from '../sides/backlog.js';
import { BenchNoted, BenchStepped, FILLER } from '../sides/bench-events.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { DESTINATION, libraryModule, startLibrary } from '../sides/library.js';
import type { Bench, Table, Target } from './target.js';

const CLI = fileURLToPath(new URL('../../../libs/outbox/bin/outbox.js', import.meta.url));

export const longOutage: Target = {
  id: 'long-outage',
  title: 'Operator views with 200,000 retrying deliveries, and the wait of a fresh event after the recovery',
  run: (bench) =>
    bench.server.withDatabase(async (database) => {
      const size = bench.size(200_000, 4000);
      await (await startLibrary(database, { destination: { transport: new CountingTransport() } })).close();
      await fillRetrying(database, size);
      return {
        tables: [await measureSize(database), await measureViews(bench, database, size)],
        comparisons: await measureRecovery(database, size),
        notes: [
          `${size} deliveries have failed 7 to 10 attempts, with two ids in each error. Half are ordered, each in its own aggregate.`,
          'Everything is measured once. Parallel query is off, so each statement uses one core. The commands include the start of their process, which `outbox --help` shows.',
          'At the recovery, the whole backlog is due. The fresh events are emitted after the first delivery, and the destination does no work.',
        ],
      };
    }),
};

/** Writes the rows as their failed attempts would have left them, but without the dead versions. */
async function fillRetrying(database: BenchDatabase, size: number): Promise<void> {
  await database.query(
    `with stored as (
       insert into outbox_event (id, aggregatetype, aggregateid, type, payload, sequence, destinations, created_at)
       select lpad(to_hex(n), 32, '0')::uuid, 'bench', n, case when n % 2 = 0 then 'bench.stepped' else 'bench.noted' end,
         jsonb_build_object('benchId', n::text, 'number', n, 'filler', $2::text), case when n % 2 = 0 then 1 end,
         array[$3::text], now() - interval '1 hour' - ($1::int - n) * interval '1 day' / $1
       from generate_series(1, $1) n
       returning id, created_at, hashtextextended(aggregateid, sequence) as key, 10 - (aggregateid::int - 1) * 4 / $1 as attempts,
         format('HTTP 502: upstream failed for order A-%s (request %s)', aggregateid, md5(aggregateid)::uuid) as error
     )
     insert into outbox_delivery (event_id, destination, ordering_key, lane, holds_key, payload_bytes, attempts,
       created_at, failed_at, available_at, receiver, last_error, history)
     select id, $3, key, key & 31, key is not null, 300, attempts,
       created_at, created_at, now() - random() * interval '10 minutes', '', error,
       (select jsonb_agg(jsonb_build_object('at', created_at + n * interval '1 minute', 'attempt', n, 'error', error))
         from generate_series(1, attempts) n)
     from stored`,
    [size, FILLER, DESTINATION],
  );
  await lookAtTables(database);
}

async function measureSize(database: BenchDatabase): Promise<Table> {
  const [bytes = {}] = await database.query(`select pg_table_size('outbox_delivery') as "table",
    sum(pg_column_size(d.*)) as "live rows", sum(pg_column_size(history)) as "their histories",
    pg_indexes_size('outbox_delivery') as indexes from outbox_delivery d`);
  const rows = Object.entries(bytes).map(([part, size]) => [part, Number(size) / 1e6]);
  return { title: 'Size of the queue without dead rows', columns: ['part', 'MB'], rows };
}

async function measureViews({ progress }: Bench, database: BenchDatabase, size: number): Promise<Table> {
  const name = new URL(database.url).pathname.slice(1);
  await database.query(`alter database ${name} set max_parallel_workers_per_gather = 0`);
  const app = await startDashboard(database);
  const rows: [string, number][] = [];
  async function time<T>(view: string, read: () => Promise<T>): Promise<T> {
    const startedAt = performance.now();
    const result = await read();
    const ms = performance.now() - startedAt;
    progress.sample(view, 1, 1, ms, 'ms');
    rows.push([view, ms]);
    return result;
  }
  try {
    await time('health', () => app.get(OutboxHealthService).check());
    await time('outbox --help', () => runCommand(database, '--help'));
    const status = JSON.parse(await time('outbox status', () => runCommand(database, 'status')));
    const [group] = JSON.parse(await time('outbox failures', () => runCommand(database, 'failures'))).groups;
    if (status.destinations[0].pending !== size || group.count !== size) throw new Error('the commands miscounted');
    const [event] = (await app.get(EventLogService).search({}, { limit: 1 })).events;
    const api = `${await app.getUrl()}/outbox/api`;
    for (const [view, path] of Object.entries({
      overview: 'overview',
      failures: 'events/failures',
      events: 'events',
      'retrying events': 'events?state=retrying',
      'waiting events': 'events?state=waiting',
      'events of a cause': `events?state=retrying&destination=${DESTINATION}&cause=${group.cause}`,
      'events of a rare cause': 'events?state=retrying&cause=000000000000',
      'delivered events': 'events?state=delivered',
      timeline: `events/${event?.id}`,
      'dead letters': 'dead-letters',
      'blocked aggregates': 'blocked-keys',
      'audit log': 'operations',
    })) {
      const response = await time(`dashboard: ${view}`, () => fetch(`${api}/${path}`));
      const body = await response.text();
      if (!response.ok) throw new Error(`${path} responded ${response.status}: ${body}`);
    }
    return { title: 'Response times', columns: ['view', 'ms'], rows };
  } finally {
    await app.close();
  }
}

class AllowAll {
  canActivate(): boolean {
    return true;
  }
}

async function startDashboard(database: BenchDatabase): Promise<INestApplication> {
  const module = libraryModule(database, {
    destination: { transport: new CountingTransport() },
    dispatcher: { enabled: false },
    imports: [OutboxDashboardModule.forRoot({ path: 'outbox', guards: [AllowAll] })],
  });
  const app = await NestFactory.create(module, { logger: ['error'] });
  await app.listen(0, '127.0.0.1');
  return app;
}

/** Returns the output, also with the exit code 1 that reports the backlog. */
async function runCommand({ url }: BenchDatabase, command: string): Promise<string> {
  const running = promisify(execFile)(process.execPath, [CLI, command, '--json', '--url', url]);
  return (await running.catch((error) => (error.stdout ? error : Promise.reject(error)))).stdout;
}

class RecoveredTransport extends CountingTransport {
  /** By event type. */
  readonly freshArrivedAt = new Map<string, number>();

  override publish(batch: readonly OutgoingEvent[]): Promise<readonly PublishOutcome[]> {
    for (const { envelope } of batch) {
      if (envelope.aggregateId === 'fresh') this.freshArrivedAt.set(envelope.type, performance.now());
    }
    return super.publish(batch);
  }
}

async function measureRecovery(database: BenchDatabase, size: number): Promise<Comparison[]> {
  const transport = new RecoveredTransport();
  const { outbox, close } = await startLibrary(database, { destination: { transport }, dispatcher: {} });
  try {
    await until(() => transport.count > 0, { failure: 'nothing was delivered' });
    const recoveredAt = performance.now();
    const fields = { benchId: 'fresh', number: 1, filler: FILLER };
    await outbox.transaction(() => outbox.emit([createEvent(BenchNoted, fields), createEvent(BenchStepped, fields)]));
    await until(() => transport.count >= size + 2, { failure: 'the backlog was not drained', withinMs: 600_000 });
    const backlog = figure('whole backlog', 'ms', [performance.now() - recoveredAt]);
    return Object.entries({ unordered: 'bench.noted', ordered: 'bench.stepped' }).map(([kind, type]) => {
      const waitMs = (transport.freshArrivedAt.get(type) ?? Number.NaN) - recoveredAt;
      return compare(`fresh ${kind} event`, figure('wait', 'ms', [waitMs]), backlog, { atMost: 0.1 });
    });
  } finally {
    await close();
  }
}
