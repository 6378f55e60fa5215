import { randomUUID } from 'node:crypto';
import { DestinationService, EventLogService, OutboxHealthService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { type DashboardApp, startDashboardApp } from '../../dashboard/dashboard-app.js';
import { noted, step } from '../../support/outbox-app.js';
import { addFailingReceiver } from './failing-receivers.js';

const TWO_MINUTES_AGO = `now() - interval '2 minutes'`;
const FAILING = `failing_since = now() - interval '12 minutes', failed_count = 3, last_error = 'HTTP 500'`;
const OPEN = `failures = 2, resume_at = now() + interval '1 minute'`;
const UNDECIDED =
  'nothing accepted for 12 minutes, which can be an outage or bad events; they wait without spending attempts, up to maxOutageMs: HTTP 500';

let app: DashboardApp;
beforeEach(async () => {
  app = await startDashboardApp();
  await app.database.query(`insert into outbox_destination (destination) values ('shipping') on conflict do nothing`);
});
afterEach(() => app.close());

const health = async () => (await app.app.get(OutboxHealthService).check()).destinations[0];
const status = (...args: string[]) => outboxHere(['status', '--url', app.database.url, ...args]);
const destinationHas = (...columns: string[]) =>
  app.database.query(`update outbox_destination set ${columns.join(', ')}`);

/** Emits an event that has been due for two minutes. */
async function emitDue(event: object, lastError?: string): Promise<string> {
  const [id = ''] = await app.emit(event);
  await app.database.query(
    `update outbox_delivery set created_at = ${TWO_MINUTES_AGO}, available_at = ${TWO_MINUTES_AGO}, last_error = $2
    where event_id = $1`,
    [id, lastError],
  );
  return id;
}

describe('a destination whose failures can be an outage or bad events', () => {
  beforeEach(() => destinationHas(FAILING, OPEN));

  it('is degraded, and not down, while only the failed events and their followers wait', async () => {
    const id = await emitDue(noted(randomUUID()), 'HTTP 500');
    await emitDue(step('order', 1), 'HTTP 500');
    await emitDue(step('order', 2));
    expect(await health()).toMatchObject({ status: 'degraded', conditions: ['undecided'], reasons: [UNDECIDED] });
    expect(await status()).toMatchObject({ code: 1, out: expect.stringContaining(UNDECIDED) });
    expect(JSON.parse((await status('--json')).out).destinations).toMatchObject([{ conditions: ['undecided'] }]);
    const timeline = await app.app.get(EventLogService).timeline(id);
    expect(timeline?.deliveries[0]?.heldBecause).toBe('failing, which can be an outage or bad events: HTTP 500');
  });

  it.each([
    ['unordered', noted(randomUUID())],
    ['ordered', step('other', 1)],
  ])('is down if an untried %s event has been due for two minutes and nothing was delivered', async (_kind, event) => {
    await emitDue(noted(randomUUID()), 'HTTP 500');
    await emitDue(event);
    expect(await health()).toMatchObject({
      status: 'down',
      conditions: ['undecided', 'stopped'],
      reasons: [UNDECIDED, 'nothing delivered for 2 minutes although other events are due'],
    });
  });

  it('is up if nothing is pending, or after a failure that has not opened the circuit breaker', async () => {
    expect(await health()).toMatchObject({ status: 'up' });
    await emitDue(noted(randomUUID()), 'HTTP 500');
    await destinationHas('failures = 0');
    expect(await health()).toMatchObject({ status: 'up', lastError: 'HTTP 500' });
  });

  it('is degraded with the condition "failing" once its failures count as attempts', async () => {
    await emitDue(noted(randomUUID()), 'HTTP 500');
    await app.database.query(`update outbox_delivery set attempts = 3,
      history = (select jsonb_agg(jsonb_build_object('at', now(), 'attempt', n, 'error', 'HTTP 500')) from generate_series(1, 3) n)`);
    expect(await health()).toMatchObject({ status: 'degraded', conditions: ['failing'] });
  });

  it('is still reported as stopped if the circuit breaker is closed and nothing claims its events', async () => {
    await emitDue(noted(randomUUID()), 'HTTP 500');
    await destinationHas(`failures = 0, resume_at = 'epoch'`);
    expect(await health()).toMatchObject({
      status: 'down',
      reasons: [expect.stringContaining('check that a dispatcher is running')],
    });
  });
});

describe('a destination that delivers other events', () => {
  it('is failing once one event has failed five attempts', async () => {
    await app.emit(noted(randomUUID()));
    await destinationHas('progressed_at = now()');
    const failed = (attempts: number) =>
      app.database.query(
        `update outbox_delivery set attempts = $1, last_error = 'HTTP 500', available_at = now() + interval '5 minutes'`,
        [attempts],
      );
    await failed(4);
    expect(await health()).toMatchObject({ status: 'up' });
    await failed(5);
    const reason = 'an event has failed 5 attempts, and is still retried: HTTP 500';
    expect(await health()).toMatchObject({ status: 'degraded', conditions: ['failing'], reasons: [reason] });
    expect(await status()).toMatchObject({ code: 1, out: expect.stringContaining(reason) });
  });
});

describe('a call that takes longer than stalledAfterMs', () => {
  it('leaves its destination up while its lease is valid, although other events wait for it', async () => {
    const running = await emitDue(noted(randomUUID()));
    await emitDue(noted(randomUUID()));
    const leaseEnds = (after: string) =>
      app.database.query(
        'update outbox_delivery set attempts = 1, lease_until = now() + $2::interval where event_id = $1',
        [running, after],
      );
    await leaseEnds('1 minute');
    expect(await health()).toMatchObject({ status: 'up' });
    await leaseEnds('-1 second');
    expect(await health()).toMatchObject({ status: 'down' });
  });
});

describe('a destination that is certainly down', () => {
  it.each([
    ['its circuit breaker is open', [FAILING, OPEN, 'is_down = true']],
    ['its circuit breaker was opened without a record of the failure', [OPEN, `last_error = 'HTTP 500'`]],
    ['its circuit breaker stays closed after maxOutageMs', [FAILING, 'is_down = true']],
  ])('is unreachable and down when %s', async (_case, columns) => {
    await destinationHas(...columns);
    await emitDue(noted(randomUUID()), 'HTTP 500');
    await app.database.query(`update outbox_delivery set available_at = now() + interval '1 minute'`);
    expect(await health()).toMatchObject({ status: 'down', reasons: ['cannot be reached: HTTP 500'] });
  });

  it('is up when its circuit breaker is closed and nothing is pending', async () => {
    await destinationHas(FAILING, 'is_down = true');
    expect(await health()).toMatchObject({ status: 'up' });
  });
});

describe('the error of a destination', () => {
  it('is not reported by health after a recovery', async () => {
    await destinationHas(`last_error = 'HTTP 500'`);
    expect(await health()).toMatchObject({ status: 'up', lastError: undefined });
  });

  it('is omitted by DestinationService.list() while the circuit breaker is closed', async () => {
    await destinationHas(FAILING);
    const states = await app.app.get(DestinationService).list();
    expect(states).toMatchObject([{ failures: 0, error: undefined, failingSince: expect.any(Date) }]);
  });
});

describe('failing endpoints and hosts', () => {
  it('make their destination degraded, and the health reason names the three that have been failing longest', async () => {
    await addFailingReceiver(app.database, { name: 'acme', failures: 1, delivery: 'postponed' });
    expect(await health()).toMatchObject({
      status: 'degraded',
      conditions: ['endpoints'],
      reasons: ['1 endpoint or host is failing: acme'],
    });
    for (const [index, name] of ['globex', 'hooli', 'initech'].entries()) {
      const failingFor = `${index + 1} hours`;
      await addFailingReceiver(app.database, { name, failedCount: 3, failingFor, delivery: 'retrying' });
    }
    const reason = '4 endpoints or hosts are failing: initech, hooli, globex and 1 more';
    expect(await health()).toMatchObject({ status: 'degraded', reasons: [reason] });
    const { code, out } = await status();
    expect(code).toBe(1);
    expect(out).toContain(`shipping: ${reason}. Run "outbox endpoints --url `);
  });

  it('do not affect health if they have recovered, have failed only twice, or have no pending events', async () => {
    await addFailingReceiver(app.database, { name: 'a', failedCount: 9, failingFor: null, delivery: 'postponed' });
    await addFailingReceiver(app.database, { name: 'b', failedCount: 2, delivery: 'retrying' });
    await addFailingReceiver(app.database, { name: 'c', failures: 5, failedCount: 9 });
    await addFailingReceiver(app.database, { name: 'd', failures: 5, failedCount: 9, delivery: 'dead' });
    expect((await health())?.conditions).toEqual(['dead letters']);
  });
});
