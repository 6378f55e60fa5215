import { randomBytes, randomUUID } from 'node:crypto';
import { EventLogService, InboxModule } from 'nestjs-transactional-outbox';
import {
  type WebhookDeliveryQuery,
  WebhookEndpoints,
  WebhooksModule,
  webhook,
} from 'nestjs-transactional-outbox/webhooks';
import type { BenchDatabase } from '../measure/bench-server.js';
import { type Comparison, compare } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { runWriters } from '../measure/run-writers.js';
import { BenchNoted } from '../sides/bench-events.js';
import { startLibrary } from '../sides/library.js';
import type { Bench, Target } from './target.js';

const QUERIES: Readonly<Record<string, WebhookDeliveryQuery>> = {
  'newest page': {},
  delivered: { state: 'delivered' },
  failed: { state: 'failed' },
  'a type that only the oldest have': { type: 'rare' },
  'the oldest minute': { until: new Date('2026-01-01T00:01:00Z') },
};

export const webhookLog: Target = {
  id: 'webhook-log',
  title: "A page of a customer's log, by the number of messages",
  run: (bench) =>
    withLog(bench, bench.size(10_000, 100), (small) =>
      withLog(bench, bench.size(1_000_000, 1000), async (large) => {
        const { repeats, progress } = bench;
        const comparisons: Comparison[] = [];
        for (const [name, query] of Object.entries(QUERIES)) {
          const sides = { ours: large(query), against: small(query) };
          const { ours, against } = await interleave(sides, { repeats, progress, unit: 'ms' });
          comparisons.push(compare(name, ours, against, undefined));
        }
        comparisons.push(await besideAnotherTenant(bench));
        const notes = [
          'All messages belong to one endpoint, and one in a hundred has failed. In the last row, the endpoint has two failed messages.',
        ];
        return { comparisons, notes };
      }),
    ),
};

function besideAnotherTenant(bench: Bench): Promise<Comparison> {
  const { repeats, progress } = bench;
  const others = bench.size(100_000, 2000);
  return withLog(bench, 200, (alone) => {
    const measure = async (beside: (query: WebhookDeliveryQuery) => Side): Promise<Comparison> => {
      const query = { state: 'failed' } as const;
      const sides = {
        ours: { ...beside(query), name: `beside ${others} failed` },
        against: { ...alone(query), name: 'alone' },
      };
      const { ours, against } = await interleave(sides, { repeats, progress, unit: 'ms' });
      return compare("failed, beside another tenant's failed messages", ours, against, undefined);
    };
    return withLog(bench, 200, measure, others);
  });
}

/** @param failedOfOthers the number of failed messages of another endpoint. */
function withLog<T>(
  bench: Bench,
  size: number,
  work: (sideFor: (query: WebhookDeliveryQuery) => Side) => Promise<T>,
  failedOfOthers = 0,
): Promise<T> {
  return bench.server.withDatabase(async (database) => {
    const webhooks = WebhooksModule.forRoot({
      keys: [randomBytes(32).toString('base64')],
      events: [webhook('usual', BenchNoted, () => undefined)],
      migrate: 'auto',
      http: { ssrfGuard: { allow: ['127.0.0.1'] } },
    });
    const { app, close } = await startLibrary(database, {
      imports: [InboxModule.forRoot({ migrate: 'auto' }), webhooks],
    });
    try {
      const customer = app.get(WebhookEndpoints).of('customer');
      const { id } = await customer.create({ url: 'https://127.0.0.1/' });
      const { table } = app.get(EventLogService);
      await fill(database, { endpointId: id, size, failed: '%00' }, table);
      await fill(database, { endpointId: randomUUID(), size: failedOfOthers, failed: '%' }, table);
      const readPage = async (query: WebhookDeliveryQuery): Promise<void> => {
        if ((await customer.deliveries(id, query)).deliveries.length === 0) throw new Error('the page is empty');
      };
      return await work((query) => ({
        name: `${size} messages`,
        measure: () => runWriters({ writers: 1, calls: bench.size(5, 1) }, () => readPage(query)),
      }));
    } finally {
      await close();
    }
  });
}

interface Messages {
  readonly endpointId: string;
  readonly size: number;
  /** A LIKE pattern for the numbers of those that have failed. */
  readonly failed: string;
}

async function fill(
  database: BenchDatabase,
  { endpointId, size, failed }: Messages,
  eventTable: string,
): Promise<void> {
  await database.query(
    `with messages as (
      insert into outbox_event (id, aggregatetype, aggregateid, type, payload, headers, destinations, created_at)
      select (left($1::text, 8) || lpad(to_hex(n), 24, '0'))::uuid, 'bench', n, case when n <= 10 then 'webhook:rare' else 'webhook:usual' end,
        jsonb_build_object('body', repeat('x', 300)), jsonb_build_object('correlation-id', $1::text), '{customer-webhooks}',
        '2026-01-01Z'::timestamptz + n * interval '1 second'
      from generate_series(1, $2::int) n returning id, aggregateid
    ), failed as (
      insert into outbox_delivery (event_id, destination, payload_bytes, status, endpoint)
      select id, 'customer-webhooks', 300, 1, $1 from messages where aggregateid like $4
    )
    insert into outbox_webhook_attempt (message_id, event_table, attempts)
    select id, $3, '[{"atMs":0,"durationMs":50,"status":204}]' from messages`,
    [endpointId, size, eventTable, failed],
  );
  await database.query('analyze');
}
