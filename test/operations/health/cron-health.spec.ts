import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CronExpression, ScheduleModule } from '@nestjs/schedule';
import { type DispatcherOptions, type HealthThresholds, OutboxHealthService } from 'nestjs-transactional-outbox';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { captureLog } from '../../support/capture-log.js';
import { cronJobOf } from '../../support/cron.js';
import { noted, startOutboxApp } from '../../support/outbox-app.js';
import { Telemetry } from '../../support/telemetry.js';

const MINUTE_MS = 60_000;
const HOURLY = CronExpression.EVERY_HOUR;

afterEach(() => {
  vi.useRealTimers();
  vi.doUnmock('cron');
});

/** An application with one queued event. Its cron job, if it has one, fires only by hand. */
async function start(dispatcher: DispatcherOptions) {
  const app = await startOutboxApp({ outbox: { dispatcher }, imports: [ScheduleModule.forRoot()] });
  onTestFinished(() => app.close());
  if (dispatcher.enabled !== false && dispatcher.schedule) await cronJobOf(app.module).stop();
  await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())));

  /** Makes it `now`, and lets the event have waited since `emitted`. Both are minutes after a full hour. */
  async function wait(emitted: number, now: number) {
    vi.setSystemTime(new Date(2027, 0, 12, 10).getTime() + now * MINUTE_MS);
    await app.database.query(
      `update outbox_delivery set created_at = now() - $1 * interval '1 minute', available_at = now() - $1 * interval '1 minute'`,
      [now - emitted],
    );
  }
  const check = async (thresholds?: HealthThresholds) =>
    (await app.module.get(OutboxHealthService).check(thresholds)).destinations[0];
  return { ...app, wait, check };
}

describe.each<[string, DispatcherOptions]>([
  ['dispatches', {}],
  ['only emits', { enabled: false }],
])('with a cron schedule, the health of a process that %s', (_, dispatcher) => {
  it('is up until a tick is missed', async () => {
    const app = await start({ ...dispatcher, schedule: HOURLY });
    const seen = [];
    for (const now of [12, 59, 60.5, 61.5, 64.5, 65.5, 121]) {
      await app.wait(10, now);
      const health = await app.check();
      seen.push([now, health?.status, ...(health?.conditions ?? [])]);
    }
    expect(seen).toEqual([
      [12, 'up'],
      [59, 'up'],
      [60.5, 'up'],
      [61.5, 'down', 'stopped'],
      [64.5, 'down', 'stopped'],
      [65.5, 'down', 'stopped', 'lagging'],
      [121, 'down', 'stopped', 'lagging'],
    ]);
  });

  it('is also reported by the gauge outbox.down, while the ages stay as they are', async () => {
    const telemetry = new Telemetry().start();
    onTestFinished(() => telemetry.stop());
    const app = await start({ ...dispatcher, schedule: CronExpression.EVERY_5_MINUTES });
    await app.wait(0.5, 4.5);
    expect(await telemetry.value('outbox.down', {})).toBe(0);
    expect(await telemetry.value('outbox.backlog.oldest_age', {})).toBeGreaterThanOrEqual(240);
    expect((await app.check())?.oldestMs).toBeGreaterThanOrEqual(4 * MINUTE_MS);
    await app.wait(0.5, 6.5);
    expect(await telemetry.value('outbox.down', {})).toBe(1);
  });
});

it('a threshold that includes the time between ticks alerts as soon as it is exceeded', async () => {
  const app = await start({ schedule: HOURLY });
  const raised = { stalledAfterMs: 61 * MINUTE_MS, laggingAfterMs: 65 * MINUTE_MS };
  await app.wait(0.1, 60.6);
  expect(await app.check(raised)).toMatchObject({ status: 'up' });
  await app.wait(0.1, 61.2);
  expect(await app.check(raised)).toMatchObject({ conditions: ['stopped'] });
  await app.wait(0.1, 65.2);
  expect(await app.check(raised)).toMatchObject({ conditions: ['stopped', 'lagging'] });
  await app.wait(50, 70);
  expect(await app.check(raised)).toMatchObject({ status: 'up' });
});

it('a lowered threshold also applies to the missed tick', async () => {
  const app = await start({ schedule: HOURLY });
  await app.wait(10, 60.5);
  expect(await app.check({ stalledAfterMs: 20_000, laggingAfterMs: 20_000 })).toMatchObject({
    conditions: ['stopped', 'lagging'],
  });
});

it('a process with a disabled dispatcher and a cron expression has no job, and no warning about it', async () => {
  const warnings = captureLog('warn');
  const app = await start({ enabled: false, schedule: HOURLY });
  expect(warnings.filter((line) => line.includes('dispatcher.schedule'))).toEqual([]);
  expect(() => cronJobOf(app.module)).toThrow('No Cron Job');
});

describe('health applies the thresholds alone', () => {
  const STOPPED = { status: 'down', reasons: [expect.stringContaining('Health between runs')] };

  it.each([false, 'hourly', '0 0 30 2 *'] as const)('with the schedule %j', async (schedule) => {
    const warnings = captureLog('warn');
    const app = await start({ enabled: false, schedule });
    expect(warnings.filter((line) => line.includes('Health ignores'))).toHaveLength(schedule ? 1 : 0);
    await app.wait(10, 12);
    expect(await app.check()).toMatchObject(STOPPED);
  });

  it('if the package cron cannot be loaded', async () => {
    vi.doMock('cron', () => Promise.reject(new Error('not installed')));
    const app = await start({ enabled: false, schedule: HOURLY });
    await app.wait(10, 12);
    expect(await app.check()).toMatchObject(STOPPED);
  });
});

it('`outbox status` takes the schedule from its configuration file', async () => {
  const app = await start({ schedule: HOURLY });
  const folder = mkdtempSync(join(tmpdir(), 'outbox-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'outbox.config.mjs');
  const outbox = { listeners: true, dispatcher: { schedule: HOURLY } };
  writeFileSync(file, `export default ${JSON.stringify({ dataSource: { type: 'postgres' }, outbox })}`);
  const exitCode = async (...flags: string[]) =>
    (await outboxHere(['status', '--url', app.database.url, ...flags])).code;

  await app.wait(10, 59);
  expect([await exitCode('--config', file), await exitCode()]).toEqual([0, 1]);
  expect((await outboxHere(['status', '--url', app.database.url])).out).toMatch(/^memory: .*Health between runs/m);
  await app.wait(10, 62);
  expect(await exitCode('--config', file)).toBe(1);
});
