import { BackfillService, DestinationService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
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
