import { randomUUID } from 'node:crypto';
import type { INestApplication } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  InboxModule,
  OutboxDispatcher,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { OutboxDashboardModule } from 'nestjs-transactional-outbox/dashboard';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect } from 'vitest';
import { type CliResult, outboxHere } from '../../cli/outbox-cli.js';
import type { TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { noted, OrderNoted, OrderStep, step } from '../../support/outbox-app.js';

const HOUR_MS = 3_600_000;

export interface Shop {
  readonly app: INestApplication;
  readonly outbox: OutboxService;
  readonly memory: MemoryTransport;
  /** The address of the dashboard's API. */
  readonly api: string;
  /** Emits one event and resolves when it has been delivered. */
  deliverOne(): Promise<void>;
}

/** An application with outbox, inbox and dashboard. Its receiver rejects the aggregates `broken…`, and fails for `slow`. */
export async function startShop(url: string, options: OutboxRootOptions = {}): Promise<Shop> {
  const memory = new MemoryTransport({
    respond: ({ envelope: { aggregateId } }) => {
      if (aggregateId.startsWith('broken')) return { kind: 'dead', error: 'rejected' };
      return aggregateId === 'slow' ? { kind: 'retry', error: 'not yet' } : { kind: 'delivered' };
    },
  });
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url, retryAttempts: 0 }),
      OutboxModule.forRoot({
        destinations: { memory: { transport: memory, retryBaseMs: HOUR_MS, retryCapMs: HOUR_MS } },
        routes: [{ events: [OrderNoted, OrderStep], to: ['memory'] }],
        migrate: 'auto',
        dispatcher: { schedule: false },
        ...options,
      }),
      InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto' }),
      OutboxDashboardModule.forRoot({ path: 'outbox', guards: [{ canActivate: () => true }] }),
    ],
  }).compile();
  const app = module.createNestApplication({ logger: false });
  await app.listen(0, '127.0.0.1');
  const outbox = app.get(OutboxService);
  return {
    app,
    outbox,
    memory,
    api: `${await app.getUrl()}/outbox/api`,
    async deliverOne() {
      const [id] = await outbox.transaction(() => outbox.emit(noted(randomUUID())));
      await eventually(async () => {
        await app.get(OutboxDispatcher).drain();
        expect(memory.accepted.map(({ envelope }) => envelope.id)).toContain(id);
      });
    },
  };
}

/** Leaves three dead letters, a blocked, a retrying and a scheduled event, and parked message 1. */
export async function causeIncident({ app, outbox }: Shop, admin: TestDatabase): Promise<Incident> {
  const [eventId = ''] = await outbox.transaction(() => outbox.emit([step('broken', 1), step('broken', 2)]));
  await outbox.transaction(() => outbox.emit(['broken-b', 'broken-c', 'slow'].map((id) => step(id, 1))));
  const [scheduledId = ''] = await outbox.transaction(() => outbox.emit(noted(randomUUID()), { delayMs: HOUR_MS }));
  const deadId = await eventually(async () => {
    await app.get(OutboxDispatcher).drain();
    const dead = await admin.query('select id from outbox_delivery where status = 1 order by id');
    expect(dead).toHaveLength(3);
    expect(await admin.query("select from outbox_delivery where last_error like '%not yet%'")).toHaveLength(1);
    return String(dead[0]?.id);
  });
  await admin.query(`insert into processed_events_failed (consumer_name, message_id, last_error, parked_at, source, content_type, headers, body)
    values ('shipping', 'm', 'failed', now(), 'queue orders', 'application/json', '{}', '{}')`);
  return { eventId, scheduledId, deadId };
}

export interface Incident {
  readonly eventId: string;
  readonly scheduledId: string;
  readonly deadId: string;
}

export function cli(url: string, command: string): Promise<CliResult> {
  return outboxHere(command.split(' '), { env: { DATABASE_URL: url } });
}

/** Every command that only reads, and every GET route of the dashboard's API, succeeds. */
export async function expectReadsToWork(url: string, { api }: Shop, { eventId, deadId }: Incident): Promise<void> {
  const commands = [
    'events list',
    `events show ${eventId} --payload`,
    'failures',
    'endpoints',
    'dead-letters list',
    `dead-letters show ${deadId}`,
    'keys blocked',
    'operations',
    'relay status',
    'inbox parked',
    'replay --destination memory --type order.noted --dry-run',
    'migrate --dry-run',
  ];
  for (const command of commands) expect([command, await cli(url, command)]).toMatchObject([command, { code: 0 }]);
  // The dead letters decide their exit codes.
  expect(await cli(url, 'status')).toMatchObject({ err: '', out: expect.stringContaining('memory') });
  const doctor = await cli(url, 'doctor --debezium');
  expect(doctor).toMatchObject({ err: '', out: expect.stringContaining('indexes') });
  expect(doctor.out).not.toContain('the check failed');

  const routes = ['overview', 'history', 'operations', 'events', 'events/failures', 'dead-letters', 'blocked-keys'];
  const details = [`events/${eventId}`, `dead-letters/${deadId}`].flatMap((route) => [route, `${route}/payload`]);
  for (const route of [...routes, ...details, 'inbox', 'inbox/parked/1/body']) {
    expect([route, (await fetch(`${api}/${route}`)).status]).toEqual([route, 200]);
  }
}

/** Commands that write, in an order in which each has something to do after `causeIncident`. */
export function writingCommands({ scheduledId, deadId }: Incident): readonly string[] {
  const recorded = [
    'pause memory',
    'resume memory',
    `events cancel ${scheduledId}`,
    'events discard --aggregate-type order --aggregate-id broken',
    'events retry --destination memory',
    'keys release --aggregate-type order --aggregate-id broken-b',
    'dead-letters discard --aggregate-type order --aggregate-id broken-c',
    `dead-letters redrive ${deadId}`,
    'replay --destination memory --type order.noted',
    'inbox discard 1',
    'relay switch poll',
  ];
  const commands = [...recorded.map((command) => `${command} --reason test`), 'events index', 'migrate'];
  return [...commands, 'retention run --older-than 1s'].map((command) => `${command} --yes`);
}

export function pauseOnDashboard({ api }: Shop): Promise<Response> {
  return fetch(`${api}/destinations/pause`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-outbox-dashboard': '1' },
    body: JSON.stringify({ destination: 'memory', reason: 'test', by: 'test' }),
  });
}
