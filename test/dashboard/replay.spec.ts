import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it } from 'vitest';
import { ReplayRun } from '../../libs/outbox/src/dashboard/replay-run.js';
import { closedAfterTest } from '../brokers/shared/server-harness.js';
import { noted } from '../support/outbox-app.js';
import { type DashboardApp, type DashboardAppOptions, startDashboardApp } from './dashboard-app.js';

const CHANGE = { by: 'anna', reason: 'the consumer lost them' };
const NOTES = { type: 'order.noted' };

async function withDelivered(count: number, options?: DashboardAppOptions): Promise<DashboardApp> {
  const app = closedAfterTest(await startDashboardApp(options));
  await app.emit(...Array.from({ length: count }, () => noted(randomUUID())));
  await app.dispatcher.drain();
  return app;
}

async function progressAt({ url }: DashboardApp): Promise<{ state: string; queued: number }> {
  return Object(await (await fetch(`${url}/api/overview`)).json()).replay;
}

describe("the dashboard's replay", () => {
  it('sends the events of its preview, although others are delivered meanwhile', async () => {
    const app = await withDelivered(0);
    const [late] = await app.emit(noted(randomUUID()));
    await app.database.query("update outbox_delivery set available_at = now() + interval '1 hour'");
    const previewed = await app.emit(noted(randomUUID()), noted(randomUUID()));
    await app.dispatcher.drain();
    const { selection = NOTES } = Object(await (await app.post('replay/preview', NOTES)).json());
    await app.database.query('update outbox_delivery set available_at = now()');
    await app.emit(noted(randomUUID()));
    await app.dispatcher.drain();
    expect(app.shipping.accepted.map(({ envelope }) => envelope.id)).toContain(late);
    app.shipping.clear();

    expect((await app.post('replay', { ...selection, ...CHANGE, atMost: 2 })).status).toBe(200);
    await app.dispatcher.drain();
    expect(app.shipping.accepted.map(({ envelope }) => envelope.id).sort()).toEqual(previewed.sort());
  });

  it('needs a destination if several match, and permission for events beyond the dedupe window', async () => {
    const app = await withDelivered(1, { destinations: { mail: { transport: new MemoryTransport() } } });
    const start = (more: object) => app.post('replay', { ...NOTES, ...CHANGE, atMost: 2, ...more });
    expect(await (await start({})).text()).toContain('Choose a destination');
    await app.database.query("update outbox_event set created_at = created_at - interval '31 days'");
    expect(await (await start({ destination: 'mail' })).text()).toContain('could be applied twice');
    expect(await app.database.query('select from outbox_delivery')).toEqual([]);
    expect((await start({ destination: 'mail', allowRepeats: true })).status).toBe(200);
  });

  it('is shown and stopped by another process of the application', async () => {
    const first = await withDelivered(100);
    const second = closedAfterTest(await startDashboardApp({ database: first.database }));
    const start = (app: DashboardApp, more: object) =>
      app.post('replay', { ...NOTES, ...CHANGE, atMost: 100, ...more });
    await start(first, { perSecond: 1 });
    expect(await progressAt(second)).toMatchObject({ ...CHANGE, state: 'running', total: 100 });
    expect((await start(second, {})).status).toBe(409);

    expect((await second.post('replay/stop', {})).status).toBe(200);
    expect(await progressAt(first)).toMatchObject({ state: 'stopped' });
    // The first process has ended its work when it has none left to wait for.
    await expect.poll(() => first.app.get(ReplayRun)).toMatchObject({ running: new Set() });
    expect((await progressAt(second)).queued).toBeLessThan(100);
    expect((await second.post('replay/stop', {})).status).toBe(409);
  });

  it('counts as failed when its process has been silent for a minute', async () => {
    const app = await withDelivered(1);
    await app.post('replay', { ...NOTES, ...CHANGE, atMost: 1 });
    expect(await progressAt(app)).toMatchObject({ state: 'done', queued: 1 });
    await app.database.query(`update outbox_delivery_operation set details = jsonb_build_object('run',
      jsonb_build_object('state', 'running', 'total', 2, 'at', now() - interval '61 seconds'))`);
    expect(await progressAt(app)).toMatchObject({ state: 'failed' });
  });
});
