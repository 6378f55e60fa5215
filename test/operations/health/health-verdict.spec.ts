import { randomUUID } from 'node:crypto';
import { TerminusModule } from '@nestjs/terminus';
import { DeadLetterService, type PublishOutcome } from 'nestjs-transactional-outbox';
import { OutboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { type DashboardApp, startDashboardApp } from '../../dashboard/dashboard-app.js';
import { byHand } from '../../support/by-hand.js';
import { noted, step } from '../../support/outbox-app.js';

const ERROR = 'HTTP 422: unknown sku';
const HEALTHY = { page: { status: 'healthy' }, code: 0, cli: { conditions: [] }, terminus: { status: 'up' } };

describe('the dashboard, outbox status and Terminus', { timeout: 60_000 }, () => {
  let app: DashboardApp;
  let outcome: PublishOutcome;
  beforeEach(async () => {
    const transport = new MemoryTransport({ respond: () => outcome });
    app = await startDashboardApp({
      destinations: { shipping: { transport, retryBaseMs: 3_600_000, retryCapMs: 3_600_000 } },
      imports: [TerminusModule],
      providers: [OutboxHealthIndicator],
    });
  });
  afterEach(() => app.close());

  const status = (...args: string[]) => outboxHere(['status', '--url', app.database.url, ...args]);
  const verdicts = async () => {
    const page = (await (await fetch(`${app.url}/api/overview`)).json()) as { destinations: unknown[] };
    const { code, out } = await status('--json');
    const { outbox: terminus } = await app.app.get(OutboxHealthIndicator).isHealthy('outbox');
    return { page: page.destinations[0], code, cli: JSON.parse(out).destinations[0], terminus };
  };
  const attempt = async (next: PublishOutcome, count: number, event: (id: string) => object = noted) => {
    outcome = next;
    await app.emit(...Array.from({ length: count }, () => event(randomUUID())));
    await app.dispatcher.dispatchOnce();
  };
  const waiting = async (set: string): Promise<void> => {
    await app.emit(noted(randomUUID()));
    await app.database.query(`update outbox_delivery set ${set}`);
  };

  it.each([
    ['retry', 'unordered', noted, ['failing']],
    ['retry', 'ordered', (id: string) => step(id, 1), ['failing']],
    ['dead', 'unordered', noted, ['failing', 'dead letters']],
  ] as const)('agree on a destination that returns %s for every %s event', async (kind, _, event, conditions) => {
    await attempt({ kind, error: 'an earlier error' }, 2, event);
    await attempt({ kind, error: ERROR }, 1, event);
    await app.database.query(`update outbox_destination set progressed_at = now() - interval '50 seconds'`);
    expect(await verdicts()).toMatchObject({
      page: { status: 'failing', lastError: ERROR },
      code: 1,
      cli: { status: 'degraded', conditions, lastError: ERROR, failures: 0 },
      terminus: { status: 'degraded', shipping: conditions.join(', ') },
    });
    expect((await status()).out).toMatch(new RegExp(`^shipping +failing[^]*${ERROR}`, 'm'));
  });

  it('report a long outage as down, although probes keep rescheduling its events', async () => {
    await attempt({ kind: 'unreachable', error: ERROR }, 8);
    await app.database.query("update outbox_delivery set created_at = now() - interval '2 minutes'");
    expect(await verdicts()).toMatchObject({
      page: { status: 'unreachable', retrying: 8 },
      cli: { status: 'down' },
      terminus: { status: 'down' },
    });
  });

  it('treat one failed attempt as normal, and a delivery as the end of a series of failures', async () => {
    await attempt({ kind: 'retry', error: ERROR }, 1);
    expect(await verdicts()).toMatchObject({ ...HEALTHY, cli: { lastError: ERROR } });
    await attempt({ kind: 'retry', error: ERROR }, 2);
    expect((await status()).code).toBe(1);
    await attempt({ kind: 'delivered' }, 1);
    const settled = `select from outbox_destination where progressed_at < now() - interval '2 seconds'`;
    await expect.poll(() => app.database.query(settled), { timeout: 30_000 }).toHaveLength(1);
    expect(await verdicts()).toMatchObject(HEALTHY);
  });

  it('report a destination as degraded until its dead letters are redriven', async () => {
    await attempt({ kind: 'dead', error: ERROR }, 3);
    await app.database.query('update outbox_destination set progressed_at = now()');
    expect(await verdicts()).toMatchObject({
      page: { status: 'degraded' },
      code: 1,
      terminus: { status: 'degraded', shipping: 'dead letters' },
    });
    await app.database.query('update outbox_destination set progressed_at = null');
    await app.app.get(DeadLetterService).redrive({ destination: 'shipping' }, byHand);
    expect(await verdicts()).toMatchObject(HEALTHY);
  });

  it('agree on the age at which a destination lags, even if the oldest event waits for a retry', async () => {
    await waiting(`created_at = now() - interval '2 minutes'`);
    expect(await verdicts()).toMatchObject(HEALTHY);
    await waiting(`created_at = now() - interval '6 minutes', available_at = now() + interval '1 hour'`);
    await app.emit(noted(randomUUID()));
    expect(await verdicts()).toMatchObject({
      page: { status: 'lagging' },
      code: 1,
      cli: { conditions: ['lagging'] },
      terminus: { status: 'degraded' },
    });
  });

  it('report "stopped" for overdue events, but `outbox status` passes with a larger --stalled-after or --max-age', async () => {
    await waiting(`available_at = now() - interval '2 minutes'`);
    expect(await verdicts()).toMatchObject({
      page: { status: 'stopped' },
      code: 1,
      cli: { status: 'down', conditions: ['stopped'] },
      terminus: { status: 'down' },
    });
    expect((await status('--stalled-after', '10m')).code).toBe(0);
    expect((await status('--max-age', '30d')).code).toBe(0);
  });

  it('agree on expired leases', async () => {
    await waiting(`lease_until = now() - interval '1 second'`);
    expect(await verdicts()).toMatchObject({
      page: { status: 'degraded' },
      code: 1,
      cli: { conditions: ['expired leases'] },
      terminus: { status: 'degraded' },
    });
  });
});
