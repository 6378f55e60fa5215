import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { OutboxHealthService, outsideTransaction } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { noted, Order, OrderNoted, OrderStep, startOutboxApp, step } from '../../support/outbox-app.js';
import { beginTransaction } from '../scheduled/open-transactions.js';

const PAGE = readFileSync(new URL('../../../docs/operations/scaling.md', import.meta.url), 'utf8');
const DESTINATIONS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** The number in a row of the page's table of connections. */
const documented = (row: string): number =>
  Number(new RegExp(`^\\| \\**${row}.*?\\| +\\**(\\d+)`, 'm').exec(PAGE)?.[1]);

it('a process at default settings reaches the documented sum of connections under load, and does not exceed it', async () => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const start = async (applicationName: string, dispatcher: object) => {
    const dataSource = new DataSource({ type: 'postgres', url: database.url, entities: [Order], applicationName });
    const destinations = Object.fromEntries(DESTINATIONS.map((name) => [name, { transport: new MemoryTransport() }]));
    const outbox = { destinations, routes: [{ events: [OrderNoted, OrderStep], to: DESTINATIONS }], dispatcher };
    const app = await startOutboxApp({ database, dataSource: await dataSource.initialize(), outbox });
    onTestFinished(() => app.close());
    return app;
  };
  const producer = await start('producer', { enabled: false });

  // Scheduled events are due for more aggregates than the dispatcher waits for, and another transaction holds them all.
  const aggregates = ['w', 'x', 'y', 'z'];
  const steps = (number: number) => aggregates.map((aggregate) => step(aggregate, number));
  await producer.outbox.transaction(() => producer.outbox.emit(steps(0), { delayMs: 1 }));
  const writer = await beginTransaction(producer);
  await producer.outbox.emit(writer.manager, steps(1));
  const { outbox, module } = await start('counted', { schedule: 'loop' });

  // Sixty requests each want three connections. One more checks the health inside its transaction.
  const finished = gate();
  let isFinished = false;
  const nest = (depth: number): Promise<unknown> =>
    depth === 0 ? finished.opened : outsideTransaction(() => outbox.transaction(() => nest(depth - 1)));
  const checks = outbox.transaction(async () => {
    while (!isFinished) await module.get(OutboxHealthService).check();
  });
  const requests = Promise.all([checks, ...Array.from({ length: 60 }, () => outbox.transaction(() => nest(2)))]);

  let most = 0;
  async function count(): Promise<Record<string, number>> {
    await producer.outbox.transaction(() => producer.outbox.emit(noted(randomUUID())));
    const rows = await database.query<{ name: string; count: number }>(`select application_name as name, count(*)::int
      from pg_stat_activity where datname = current_database() and application_name like 'counted%' group by 1`);
    most = Math.max(
      most,
      rows.reduce((sum, row) => sum + row.count, 0),
    );
    return Object.fromEntries(rows.map((row) => [row.name, row.count]));
  }
  const peak = {
    counted: documented("The application's pool") + documented('The reserve'),
    'counted:outbox': documented("The dispatcher's pool") + documented('Waits of scheduled events'),
    'counted:outbox-listen': documented('`LISTEN`'),
  };
  await eventually(async () => expect(await count()).toEqual(peak)).finally(() => {
    isFinished = true;
    finished.open();
  });
  let isDone = false;
  const done = requests.finally(() => {
    isDone = true;
  });
  while (!isDone) await count();
  await done;
  await writer.rollbackTransaction();
  expect(most).toBe(documented('Sum'));
});
