import { Injectable } from '@nestjs/common';
import { EventLogService, InboxModule, inboxSchemaSql, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { type DashboardApp, startDashboardApp } from '../../dashboard/dashboard-app.js';
import { OrderStep, step } from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { failAtConsumer } from './failed-message.js';

describe('the outcome of an event in an inbox of the same database', () => {
  const start = async (options: Parameters<typeof startDashboardApp>[0] = {}) => {
    const app = await startDashboardApp(options);
    onTestFinished(() => app.close());
    const [id = '', other = ''] = await app.emit(step('A', 1), step('B', 1));
    await app.dispatcher.drain();
    return { app, id, other, log: app.app.get(EventLogService) };
  };
  const cli = async (url: string, ...args: string[]): Promise<string> =>
    (await outboxHere(['events', ...args], { env: { DATABASE_URL: url } })).out;
  const counts = async ({ url }: DashboardApp): Promise<unknown> =>
    Object(await (await fetch(`${url}/api/overview`)).json()).counts;

  it('is shown for each consumer, so a parked event is not shown as merely delivered', async () => {
    @Injectable()
    class Mail {
      @OnOutboxEvent('mail', OrderStep)
      async send(): Promise<void> {
        // Succeeds, so that the inbox records the event.
      }
    }
    const { app, id, other, log } = await start({
      imports: [InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto' })],
      listeners: { transport: new InProcessTransport() },
      providers: [Mail],
    });
    await failAtConsumer(app.database, { consumer: 'mail', id, isParked: false });
    await failAtConsumer(app.database, { consumer: 'points', id, isParked: false });
    await failAtConsumer(app.database, { consumer: 'stock', id, isParked: true });

    expect((await log.search()).events).toMatchObject([
      { id: other, consumers: [{ consumer: 'mail', state: 'processed', at: expect.any(Date) }] },
      { id, consumers: [{ state: 'processed' }, { state: 'retrying' }, { state: 'parked', parkedId: '3' }] },
    ]);
    expect((await log.search({ state: 'parked' })).events).toMatchObject([{ id }]);
    expect(await cli(app.database.url, 'list', '--aggregate-id', 'A')).toMatch(
      /delivered, retrying at points, parked at stock +unknown SKU/,
    );
    const timeline = await cli(app.database.url, 'show', id);
    expect(timeline).toMatch(
      /stock: parked.*Parked as message 3.*unknown SKU.*points: retrying.*mail: delivered.*Processed after 3 failed/s,
    );
    expect(timeline).not.toContain('consumer mail');
  });

  it('is absent without an inbox', async () => {
    const { app, id, log } = await start();
    await app.database.query('drop table processed_events, processed_events_failed');
    expect(await log.timeline(id)).toMatchObject({ consumerSteps: [], notes: [] });
    expect((await log.search({ state: 'parked' })).events).toEqual([]);
    expect(await counts(app)).toEqual({ scheduled: 0, retrying: 0, dead: 0 });
  });

  it("is read from another service's tables, or replaced by a note if the role cannot read them", async () => {
    const { app, id } = await start();
    await app.database.query(inboxSchemaSql({ schema: 'Stock service', table: 'seen' }));
    await failAtConsumer(app.database, { consumer: 'stock', id, isParked: true, table: '"Stock service".seen_failed' });
    expect(await cli(app.database.url, 'show', id)).toContain('consumer stock: parked');
    expect(await counts(app)).toMatchObject({ parked: 1 });

    await withRestrictedRole(
      app.database,
      () => '',
      async (url) => {
        const note = 'may still be parked: this database role cannot read the inbox "Stock service".seen.';
        expect(await cli(url, 'show', id)).toContain(note);
        expect(await cli(url, 'list')).toContain(note);
      },
    );
  });
});
