import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { closedAfterTest } from '../brokers/shared/server-harness.js';
import { type ChildProgram, startChild } from '../support/child-process.js';
import { noted } from '../support/outbox-app.js';
import { type DashboardApp, type DashboardAppOptions, postTo, startDashboardApp } from './dashboard-app.js';

const DASHBOARD = new URL('../processes/dist/dashboard.js', import.meta.url);
const CHANGE = { by: 'anna', reason: 'the consumer lost them' };
const NOTES = { type: 'order.noted' };

async function withDelivered(count: number, options?: DashboardAppOptions): Promise<DashboardApp> {
  const app = closedAfterTest(await startDashboardApp(options));
  await app.emit(...Array.from({ length: count }, () => noted(randomUUID())));
  await app.dispatcher.drain();
  return app;
}

async function progressAt(url: string): Promise<{ state: string; queued: number }> {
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

  it('sends the events of its preview, although an earlier event was not committed when the preview began', async () => {
    const app = await withDelivered(0);
    const runner = app.app.get(DataSource).createQueryRunner();
    await runner.startTransaction();
    await app.outbox.emit(runner.manager, noted(randomUUID()));
    await app.emit(noted(randomUUID()));
    await app.dispatcher.drain();
    let hasAnswered = false;
    const preview = app.post('replay/preview', NOTES).finally(() => {
      hasAnswered = true;
    });
    const waiting = `select from pg_stat_activity
      where datname = current_database() and query like '%pg_locks%' and pid <> pg_backend_pid()`;
    await expect.poll(async () => hasAnswered || (await app.database.query(waiting)).length > 0).toBe(true);
    await runner.commitTransaction();
    await runner.release();
    const { selection, destinations } = Object(await (await preview).json());
    await app.dispatcher.drain();

    const started = await app.post('replay', { ...selection, ...CHANGE, atMost: destinations[0].count });
    expect(await started.json()).toMatchObject({ replay: { queued: 1, total: 1 } });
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

  it("needs permission for events beyond the dashboard's own dedupeWindowMs", async () => {
    const app = await withDelivered(1, { dashboard: { dedupeWindowMs: 86_400_000 } });
    await app.database.query("update outbox_event set created_at = created_at - interval '2 days'");
    const response = await app.post('replay', { ...NOTES, ...CHANGE, atMost: 1 });
    expect(await response.text()).toContain('could be applied twice');
    expect(await app.database.query('select from outbox_delivery')).toEqual([]);
  });
});

describe('a replay that runs in another process', () => {
  const start = (url: string, perSecond = 1) => postTo(url, 'replay', { ...NOTES, ...CHANGE, atMost: 100, perSecond });

  async function startElsewhere(): Promise<{ app: DashboardApp; other: ChildProgram; otherUrl: string }> {
    const app = await withDelivered(100);
    const other = startChild(DASHBOARD, { env: { DATABASE: app.database.url } });
    onTestFinished(() => other.kill('SIGKILL'));
    const otherUrl = await other.waitForLine(/^http:/);
    expect((await start(otherUrl)).status).toBe(200);
    expect(await progressAt(app.url)).toMatchObject({ ...CHANGE, state: 'running', total: 100 });
    return { app, other, otherUrl };
  }

  it('prevents a second one, and ends when it is stopped', async () => {
    const { app, otherUrl } = await startElsewhere();
    expect((await start(app.url)).status).toBe(409);
    expect((await app.post('replay/stop', {})).status).toBe(200);
    expect(await progressAt(otherUrl)).toMatchObject({ state: 'stopped' });

    // The next write of the other process shows that it has seen the request.
    await app.database.query(`update outbox_delivery_operation set details = details #- '{run,at}'`);
    await expect.poll(() => progressAt(app.url)).toMatchObject({ state: 'stopped' });
    const { queued } = await progressAt(app.url);
    expect(queued).toBeLessThan(100);
    expect(await app.database.query('select from outbox_delivery')).toHaveLength(queued);
    expect((await app.post('replay/stop', {})).status).toBe(409);
  });

  it('counts as failed a minute after its process was killed, and can be started again', async () => {
    const { app, other } = await startElsewhere();
    await other.kill('SIGKILL');
    await app.database.query(`update outbox_delivery_operation
      set details = jsonb_set(details, '{run,at}', to_jsonb(now() - interval '61 seconds'))`);
    const failed = await progressAt(app.url);
    expect(failed).toMatchObject({ state: 'failed', error: 'Its process no longer responds.' });
    expect(await app.database.query('select from outbox_delivery')).toHaveLength(failed.queued);

    expect((await start(app.url, 1000)).status).toBe(200);
    expect(await app.database.query('select from outbox_delivery')).toHaveLength(100);
  });
});
