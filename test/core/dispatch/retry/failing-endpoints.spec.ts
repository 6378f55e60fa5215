import { DestinationService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { outboxHere } from '../../../cli/outbox-cli.js';
import { type DashboardApp, startDashboardApp } from '../../../dashboard/dashboard-app.js';
import { addFailingReceiver } from '../../../operations/health/failing-receivers.js';

describe('the list of failing endpoints and hosts', () => {
  let app: DashboardApp;
  let destinations: DestinationService;
  beforeAll(async () => {
    app = await startDashboardApp();
    destinations = app.app.get(DestinationService);
    await addFailingReceiver(app.database, { name: 'recovered', failingFor: null, delivery: 'postponed' });
    await addFailingReceiver(app.database, { name: 'idle', failingFor: '2 days', delivery: 'dead' });
    await addFailingReceiver(app.database, { name: 'acme', failedCount: 2, delivery: 'retrying' });
    await addFailingReceiver(app.database, {
      name: 'https://hooks.example',
      kind: 'host',
      failures: 4,
      failingFor: '1 hour',
      delivery: 'postponed',
    });
  });
  afterAll(() => app.close());

  const cli = (...args: string[]) => outboxHere(['endpoints', '--url', app.database.url, ...args]);

  it('starts with those that have pending events, and omits those that have recovered', async () => {
    const common = { destination: 'shipping', failingSince: expect.any(Date), error: 'HTTP 404' };
    expect(await destinations.failingEndpoints()).toEqual([
      {
        ...common,
        name: 'https://hooks.example',
        kind: 'host',
        failedCount: 1,
        isBreakerOpen: true,
        resumeAt: expect.any(Date),
        hasPending: true,
      },
      { ...common, name: 'acme', kind: 'endpoint', failedCount: 2, isBreakerOpen: false, hasPending: true },
      { ...common, name: 'idle', kind: 'endpoint', failedCount: 1, isBreakerOpen: false, hasPending: false },
    ]);
  });

  it('is bounded, and can be limited to one destination', async () => {
    expect(await destinations.failingEndpoints({ limit: 2 })).toHaveLength(2);
    expect(await destinations.failingEndpoints({ destination: 'other' })).toEqual([]);
    await expect(destinations.failingEndpoints({ limit: 0 })).rejects.toThrow('limit');
  });

  it('is printed by the CLI, with a note if it is truncated', async () => {
    const { out } = await cli('--limit', '2');
    expect(out).toMatch(/^shipping +host +https:\/\/hooks.example +\S+ \S+Z +1 +open +\S+ \S+Z +yes +HTTP 404$/m);
    expect(out).toContain('Raise --limit');
    expect(JSON.parse((await cli('--json')).out)).toMatchObject({ endpoints: { length: 3 }, hasMore: false });
    expect((await cli('--destination', 'shiping')).code).toBe(2);
  });
});
