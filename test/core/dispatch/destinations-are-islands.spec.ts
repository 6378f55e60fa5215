import { randomUUID } from 'node:crypto';
import type { DestinationOptions, Transport } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SCHEDULES, startOnSchedule } from '../../support/cron.js';
import { noted, OrderNoted, OrderStep, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

const EVENTS = 300;

/** A transport that never settles and ignores its abort signal. */
const hung: Transport = {
  capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
  publish: () => new Promise(() => undefined),
};

describe.each(SCHEDULES)('a healthy destination (%s)', (schedule) => {
  let app: OutboxApp | undefined;
  let bad: RecordingServer;
  let healthy: MemoryTransport;
  beforeEach(async () => {
    bad = await startRecordingServer();
    healthy = new MemoryTransport();
  });
  afterEach(async () => {
    await app?.close();
    await bad.close();
  });

  /** Emits to both destinations, and resolves when the healthy one has every event. */
  const deliverBeside = async (neighbour: DestinationOptions): Promise<OutboxApp> => {
    const started = await startOnSchedule(schedule, {
      outbox: {
        destinations: { neighbour: { maxAttempts: 1000, ...neighbour }, healthy: { transport: healthy } },
        routes: [{ events: [OrderNoted, OrderStep], to: ['neighbour', 'healthy'] }],
        dispatcher: { shutdownGraceMs: 50 },
      },
    });
    app = started;
    const orders = Array.from({ length: EVENTS / 3 }, () => randomUUID());
    // The later events are emitted while the other destination is busy with the first ones.
    for (const part of [orders.slice(0, -2), orders.slice(-2, -1), orders.slice(-1)]) {
      const events = part.flatMap((order) => [step(order, 1), step(order, 2), noted(order)]);
      const expected = healthy.accepted.length + events.length;
      await started.outbox.transaction(() => started.outbox.emit(events));
      await healthy.waitForCount(expected, 20_000);
    }
    expect(healthy.accepted).toHaveLength(EVENTS);
    return started;
  };
  const undelivered = async (started: OutboxApp): Promise<number> => {
    const [row] = await started.database.query<{ waiting: number }>(
      "select count(*)::int as waiting from outbox_delivery where destination = 'neighbour' and status = 0",
    );
    return row?.waiting ?? 0;
  };

  it('receives all events while another never responds and ignores its abort signal', async () => {
    const started = await deliverBeside({ transport: hung, leaseMs: 60_000, publishTimeoutMs: 50_000 });
    expect(await undelivered(started)).toBe(EVENTS);
  });

  it('receives all events while another responds slowly', async () => {
    bad.answerWith(() => ({ status: 204, delayMs: 5000 }));
    const started = await deliverBeside({ transport: new HttpTransport({ url: bad.url, requireInbox: false }) });
    expect(await undelivered(started)).toBe(EVENTS);
  });

  it('receives all events while another fails every event with a retryable error', async () => {
    bad.answerWith(() => ({ status: 503 }));
    const started = await deliverBeside({
      transport: new HttpTransport({ url: bad.url, requireInbox: false }),
      retryBaseMs: 1,
      retryCapMs: 2,
    });
    expect(await undelivered(started)).toBe(EVENTS);
  });

  it('receives all events while another sends oversized responses', async () => {
    const flood = Buffer.alloc(4_000_000);
    bad.answerWith(() => ({ status: 503, body: flood }));
    const started = await deliverBeside({
      transport: new HttpTransport({ url: bad.url, maxResponseBytes: 1024, requireInbox: false }),
    });
    expect(await undelivered(started)).toBe(EVENTS);
  });

  it('receives all events while another asks for a delay, which spends no attempt', async () => {
    bad.answerWith(() => ({ status: 429, headers: { 'retry-after': '3600' } }));
    const started = await deliverBeside({ transport: new HttpTransport({ url: bad.url, requireInbox: false }) });
    expect(await undelivered(started)).toBe(EVENTS);
    expect(
      await started.database.query(
        "select 1 from outbox_delivery where destination = 'neighbour' and attempts > 0 and lease_until is null",
      ),
    ).toEqual([]);
  });

  it('receives all events while another throws on every call', async () => {
    const transport = new MemoryTransport({
      respond: () => {
        throw new Error('a bug');
      },
    });
    const started = await deliverBeside({ transport, retryBaseMs: 1, retryCapMs: 2 });
    expect(await undelivered(started)).toBe(EVENTS);
  });
});

describe('an event that the destination already has', () => {
  it('counts as delivered, and as a duplicate in the summary', async () => {
    const memory = new MemoryTransport({ respond: () => ({ kind: 'delivered', duplicate: true }) });
    const app = await startOutboxApp({ memory });
    await app.outbox.transaction(() => app.outbox.emit([noted(randomUUID()), noted(randomUUID())]));
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 2, duplicates: 2 });
    expect(await app.database.query('select id from outbox_delivery')).toEqual([]);
    await app.close();
  });
});
