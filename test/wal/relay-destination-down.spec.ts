import { randomUUID } from 'node:crypto';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../support/eventually.js';
import { OrderNoted, OrderStep, type OutboxApp, step } from '../support/outbox-app.js';
import { type RecordingServer, startRecordingServer } from '../support/recording-server.js';
import { closeWalApp, relayRow, startWalApp } from '../support/wal-app.js';

const ORDERS = 40;
const STEPS = 3;
const EVENTS = ORDERS * STEPS;

describe('a destination that is down, while events are read from the WAL', () => {
  let app: OutboxApp;
  let receiver: RecordingServer;
  const healthy = new MemoryTransport();
  const ids = Array.from({ length: ORDERS }, () => randomUUID());
  beforeAll(async () => {
    receiver = await startRecordingServer();
    receiver.answerWith(() => ({ status: 503 }));
    app = await startWalApp({
      outbox: {
        destinations: {
          down: {
            transport: new HttpTransport({ url: receiver.url, requireInbox: false }),
            maxAttempts: 1000,
            retryBaseMs: 20,
            retryCapMs: 100,
            pauseBaseMs: 20,
            pauseCapMs: 200,
          },
          healthy: { transport: healthy },
        },
        routes: [{ events: [OrderNoted, OrderStep], to: ['down', 'healthy'] }],
        dispatcher: { schedule: 'loop', pollIntervalMs: 50 },
      },
    });
  });
  afterAll(async () => {
    await closeWalApp(app);
    await receiver.close();
  });

  const waiting = async (): Promise<Record<string, number>> => {
    const rows = await app.database.query<{ destination: string; count: number }>(
      'select destination, count(*)::int as count from outbox_delivery where status = 0 group by destination',
    );
    return Object.fromEntries(rows.map(({ destination, count }) => [destination, count]));
  };

  it('blocks neither the slot nor other destinations: its deliveries wait in the queue, and the WAL is released', async () => {
    for (let number = 1; number <= STEPS; number += 1) {
      await app.dataSource.transaction((manager) =>
        app.outbox.emit(
          manager,
          ids.map((id) => step(id, number)),
        ),
      );
    }
    const [written] = await app.database.query<{ lsn: string }>('select pg_current_wal_insert_lsn()::text as lsn');
    await healthy.waitForCount(EVENTS, 20_000);
    await eventually(
      async () => {
        const [slot] = await app.database.query<{ has_passed: boolean }>(
          'select confirmed_flush_lsn >= $2::pg_lsn as has_passed from pg_replication_slots where slot_name = $1',
          [(await relayRow(app)).slot, written?.lsn],
        );
        expect(slot?.has_passed).toBe(true);
      },
      { timeoutMs: 25_000 },
    );
    await eventually(async () => expect(receiver.requests.length).toBeGreaterThan(0));
    expect(await waiting()).toEqual({ down: EVENTS });
  });

  it('receives its backlog when it recovers, in the order of each aggregate', async () => {
    receiver.answerWith(() => ({ status: 204 }));
    const before = receiver.requests.length;
    await eventually(async () => expect(await waiting()).toEqual({}), { timeoutMs: 25_000 });
    const taken = receiver.requests.slice(before).map(({ body }) => JSON.parse(String(body)).data);
    for (const id of ids) {
      expect(taken.filter(({ orderId }) => orderId === id).map((one) => one.step)).toEqual([1, 2, 3]);
    }
  });
});
