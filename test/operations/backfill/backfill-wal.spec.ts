import { BackfillService, DestinationService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { emitSteps, OrderNoted, OrderStep, startOutboxApp } from '../../support/outbox-app.js';
import { closeWalApp, startWalApp } from '../../support/wal-app.js';

let server: LogicalServer;
beforeAll(async () => {
  server = await startLogicalServer();
}, 60_000);
afterAll(() => server.stop());

it('a backfill does not overtake an event that is unread in the WAL, and a retirement reports that event', {
  timeout: 120_000,
}, async () => {
  const database = await server.createDatabase();
  const late = new MemoryTransport();
  const destinations = { memory: { transport: new MemoryTransport() }, late: { transport: late } };
  const routes = [
    { events: [OrderNoted, OrderStep], to: ['memory'] },
    { events: [OrderStep], to: ['late'], when: (event: object) => Reflect.get(event, 'step') === 1 },
  ];
  const filter = { destination: 'late', types: ['order.step'] };
  await (await startWalApp({ database, outbox: { destinations, routes } })).module.close();
  const emitter = await startOutboxApp({ database, outbox: { destinations, routes, dispatcher: { enabled: false } } });
  await emitSteps(emitter, 'a', 1, 2);
  expect(await emitter.module.get(BackfillService).backfill(filter, byHand)).toMatchObject({ queued: 0, unsettled: 1 });
  expect(await emitter.module.get(DestinationService).retire('late', byHand)).toMatchObject({ remaining: 1 });
  await database.query("insert into outbox_destination (destination) values ('late') on conflict do nothing");
  const { out } = await outboxHere(['retire', 'late', '--dry-run', '--url', database.url]);
  expect(out).toContain('it still has 1 event unread in the WAL.');
  await emitter.module.close();

  const app = await startWalApp({ database, outbox: { destinations, routes } });
  onTestFinished(() => closeWalApp(app));
  const backfill = async () => (await app.module.get(BackfillService).backfill(filter, byHand)).queued;
  await expect.poll(backfill, { timeout: 60_000 }).toBe(1);
  await app.dispatcher.drain();
  expect(late.accepted.map(({ envelope }) => envelope.sequence)).toEqual([1n, 2n]);
});

describe('while no process reads the WAL, a backfill into a paused destination', { timeout: 120_000 }, () => {
  const filter = { destination: 'late', types: ['order.step'] };

  /** Step 1 of an order is routed to `memory`, and later steps to `late`. Both are paused. */
  async function startPaused() {
    const database = await server.createDatabase();
    const late = new MemoryTransport();
    const isFirst = (event: object): boolean => Reflect.get(event, 'step') === 1;
    const outbox = {
      destinations: { memory: { transport: new MemoryTransport() }, late: { transport: late } },
      routes: [
        { events: [OrderNoted, OrderStep], to: ['memory'], when: isFirst },
        { events: [OrderStep], to: ['late'], when: (event: object) => !isFirst(event) },
      ],
    };
    const reader = await startWalApp({ database, outbox });
    const emitter = await startOutboxApp({ database, outbox: { ...outbox, dispatcher: { enabled: false } } });
    const destinations = emitter.module.get(DestinationService);
    for (const name of ['memory', 'late']) await destinations.pause(name, byHand);
    return {
      reader,
      emitter,
      backfills: emitter.module.get(BackfillService),
      /** Starts a reader, and returns the sequences that `late` receives after `meanwhile` and a resume. */
      async received(meanwhile?: () => Promise<void>): Promise<unknown[]> {
        const app = await startWalApp({ database, outbox });
        onTestFinished(() => emitter.module.close().then(() => closeWalApp(app)));
        await meanwhile?.();
        await destinations.resume('late', byHand);
        await expect.poll(() => app.dispatcher.drain().then(() => late.accepted.length)).toBe(2);
        return late.accepted.map(({ envelope }) => envelope.sequence);
      },
    };
  }

  it('goes in front of a newer event that is unread', async () => {
    const { reader, emitter, backfills, received } = await startPaused();
    await emitSteps(emitter, 'a', 1);
    const isRead = 'select from outbox_event, outbox_delivery_relay where created_at < horizon_at';
    await expect.poll(() => emitter.database.query(isRead), { timeout: 60_000 }).toHaveLength(1);
    await reader.module.close();
    await emitSteps(emitter, 'a', 2);
    expect(await backfills.backfill(filter, byHand)).toEqual({ queued: 1, outOfOrder: 0, unsettled: 0 });
    expect(await received()).toEqual([1n, 2n]);
  });

  it('does not forget an unread event of the name that it replaces', async () => {
    const { reader, emitter, backfills, received } = await startPaused();
    await reader.module.close();
    await emitSteps(emitter, 'a', 1, 2);
    const backfill = () => backfills.backfill({ ...filter, replaces: 'memory' }, byHand);
    expect(await backfill()).toEqual({ queued: 0, outOfOrder: 0, unsettled: 1 });
    const repeat = () => expect.poll(backfill, { timeout: 60_000 }).toMatchObject({ queued: 1 });
    expect(await received(repeat)).toEqual([1n, 2n]);
  });
});
