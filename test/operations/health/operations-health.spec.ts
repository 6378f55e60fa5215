import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Controller, Get, Module } from '@nestjs/common';
import { HealthCheck, type HealthCheckResult, HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { DeadLetterService, DestinationService, OutboxHealthService } from 'nestjs-transactional-outbox';
import { OutboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { MemoryTransport, type MemoryTransportOptions } from 'nestjs-transactional-outbox/memory';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { noted, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';

const MINUTE_MS = 60_000;

@Controller('health')
class HealthController {
  constructor(
    private readonly health: HealthCheckService,
    private readonly outbox: OutboxHealthIndicator,
  ) {}

  @Get()
  @HealthCheck()
  check(): Promise<HealthCheckResult> {
    return this.health.check([() => this.outbox.isHealthy('outbox')]);
  }
}

@Module({ imports: [TerminusModule], controllers: [HealthController], providers: [OutboxHealthIndicator] })
class HealthModule {}

type Respond = NonNullable<MemoryTransportOptions['respond']>;

describe('the health of an outbox', () => {
  let app: OutboxApp;
  let respond: Respond;
  const start = async (first: Respond = () => ({ kind: 'delivered' })): Promise<void> => {
    respond = first;
    const memory = new MemoryTransport({ respond: (...given) => respond(...given) });
    app = await startOutboxApp({
      memory,
      imports: [HealthModule],
      outbox: { destinations: { memory: { transport: memory, pauseBaseMs: 1, pauseCapMs: 1 } } },
    });
  };
  afterEach(() => app.close());

  const emit = (...events: object[]): Promise<string[]> => app.outbox.transaction(() => app.outbox.emit(events));
  /** As if everything had happened so long ago. */
  const letTimePass = async (ms: number): Promise<void> => {
    const ago = `interval '${ms} milliseconds'`;
    await app.database.query(
      `update outbox_delivery set created_at = created_at - ${ago}, available_at = available_at - ${ago}`,
    );
    await app.database.query(`update outbox_destination set progressed_at = progressed_at - ${ago}`);
  };
  const health = async () => {
    const { status, destinations } = await app.module.get(OutboxHealthService).check();
    expect(destinations).toHaveLength(1);
    return { status, reasons: destinations[0]?.reasons ?? [] };
  };

  it('is up if the queue is empty, however old the last delivery is', async () => {
    await start();
    expect(await health()).toEqual({ status: 'up', reasons: [] });
    await emit(noted(randomUUID()));
    await app.dispatcher.drain();
    await letTimePass(60 * MINUTE_MS);
    expect(await health()).toEqual({ status: 'up', reasons: [] });
  });

  it("with the guide's thresholds, is up between ticks that are 15 minutes apart, and down after a missed one", async () => {
    const guide = readFileSync(new URL('../../../docs/guides/dispatching.md', import.meta.url), 'utf8');
    const [, stalled, lagging] = /stalledAfterMs: (\d+), laggingAfterMs: (\d+)/.exec(guide.replaceAll('_', '')) ?? [];
    const check = () =>
      app.module.get(OutboxHealthService).check({ stalledAfterMs: Number(stalled), laggingAfterMs: Number(lagging) });
    await start();
    await emit(noted(randomUUID()));
    await letTimePass(15 * MINUTE_MS);
    expect(await check()).toMatchObject({ status: 'up' });
    await letTimePass(2 * MINUTE_MS);
    expect(await check()).toMatchObject({ status: 'down' });
  });

  it.each([
    ['unordered', noted],
    ['ordered', (id: string) => step(id, 1)],
  ])(
    'is down while %s events wait and the running process delivers nothing, and is up afterwards',
    async (_kind, event) => {
      await start();
      await emit(event(randomUUID()));
      expect(await health()).toEqual({ status: 'up', reasons: [] });
      await letTimePass(2 * MINUTE_MS);
      expect(await health()).toEqual({
        status: 'down',
        reasons: [
          expect.stringMatching(
            /^nothing delivered for 2 minutes although events are due: check that a dispatcher is running\. With a cron schedule or drain\(\), see "Health between runs"/,
          ),
        ],
      });
      await app.dispatcher.drain();
      expect(await health()).toEqual({ status: 'up', reasons: [] });
    },
  );

  it('is down with the reason during a long outage of a destination, and is up afterwards', async () => {
    await start(() => ({ kind: 'unreachable', error: 'connection refused' }));
    await emit(noted(randomUUID()));
    await app.dispatcher.drain();
    expect(await health()).toEqual({ status: 'degraded', reasons: ['cannot be reached: connection refused'] });
    await letTimePass(2 * MINUTE_MS);
    expect(await health()).toEqual({ status: 'down', reasons: ['cannot be reached: connection refused'] });
    respond = () => ({ kind: 'delivered' });
    await expect.poll(async () => (await app.dispatcher.drain()).delivered + (await health()).reasons.length).toBe(0);
    expect(await health()).toEqual({ status: 'up', reasons: [] });
  });

  it('is at worst degraded while a large backlog is being delivered', async () => {
    await start();
    await emit(noted(randomUUID()), noted(randomUUID()));
    await letTimePass(10 * MINUTE_MS);
    await app.database.query('update outbox_destination set progressed_at = clock_timestamp()');
    await app.database.query(
      `insert into outbox_destination (destination, progressed_at) values ('memory', clock_timestamp()) on conflict do nothing`,
    );
    expect(await health()).toEqual({ status: 'degraded', reasons: ['the oldest event has waited for 10 minutes'] });
  });

  it('is degraded by dead letters, and the events that they block do not make it down', async () => {
    await start(() => ({ kind: 'dead', error: 'no' }));
    const order = randomUUID();
    await emit(step(order, 1), step(order, 2));
    await app.dispatcher.drain();
    await letTimePass(2 * MINUTE_MS);
    const reasons = ['1 dead letter', expect.stringContaining('holds back the later events')];
    expect(await health()).toEqual({ status: 'degraded', reasons });
    await app.module.get(DeadLetterService).discard({ destination: 'memory' }, byHand);
    respond = () => ({ kind: 'delivered' });
    await app.dispatcher.drain();
    expect(await health()).toEqual({ status: 'up', reasons: [] });
  });

  it('is degraded, and not down, while an operator has paused the destination', async () => {
    await start();
    await app.module.get(DestinationService).pause('memory', byHand);
    await emit(noted(randomUUID()));
    await letTimePass(2 * MINUTE_MS);
    expect(await health()).toEqual({ status: 'degraded', reasons: ['paused by an operator'] });
  });

  it('is reported with its reasons by the health endpoint of the application', async () => {
    await start();
    const controller = app.module.get(HealthController);
    await expect(controller.check()).resolves.toMatchObject({ status: 'ok', details: { outbox: { status: 'up' } } });
    await app.module.get(DestinationService).pause('memory', byHand);
    await expect(controller.check()).resolves.toMatchObject({
      status: 'degraded',
      details: { outbox: { status: 'degraded', memory: 'paused' } },
    });
    await app.module.get(DestinationService).resume('memory', byHand);
    await emit(noted(randomUUID()));
    await letTimePass(2 * MINUTE_MS);
    await expect(controller.check()).rejects.toMatchObject({
      response: {
        status: 'error',
        error: { outbox: { status: 'down', memory: 'stopped' } },
      },
    });
  });

  const relay = { status: 'down', reasons: ['a secret'], reader: undefined, unreadBytes: 0, retainedBytes: 0 } as const;
  it.each([
    [{ 'the relay': 'is not reading the WAL' }, { relay }],
    [{ 'the database': 'prevents delivery' }, { relay: { ...relay, status: 'up' }, database: 'a secret' }],
  ] as const)('is reported as %o by the indicator, without the reason', async (details, found) => {
    await start();
    const service = app.module.get(OutboxHealthService);
    vi.spyOn(service, 'check').mockResolvedValue({ status: 'down', destinations: [], ...found });
    expect(await app.module.get(OutboxHealthIndicator).isHealthy('outbox')).toEqual({
      outbox: { status: 'down', ...details },
    });
  });

  it('is down when the database query fails', async () => {
    await start();
    await shutOut(app.database);
    try {
      await expect(app.module.get(HealthController).check()).rejects.toMatchObject({
        response: { error: { outbox: { status: 'down', message: 'the database could not be read' } } },
      });
    } finally {
      await letInAgain(app.database);
    }
  });

  it('rejects invalid thresholds', async () => {
    await start();
    await expect(app.module.get(OutboxHealthService).check({ stalledAfterMs: 1 })).rejects.toThrow(
      'stalledAfterMs is 1',
    );
  });
});
