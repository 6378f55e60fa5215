import { ConfigurationError, OperationLogService, type PendingFilter } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { step } from '../../support/outbox-app.js';
import { CHANGE, type Incident, startIncident } from './incident.js';
import { CONFIRMED, startWebhooks, type Webhooks } from './webhooks.js';

describe('discarding a pending event of an ordered aggregate', () => {
  let app: Incident;
  beforeEach(async () => {
    app = await startIncident();
  });
  afterEach(() => app.close());

  const billed = (): unknown[] =>
    app.billing.accepted.filter(({ envelope }) => envelope.aggregateId === 'A-1042').map(({ envelope }) => envelope.id);

  it('affects only the selected destination, records the operator, and unblocks the later events', async () => {
    const filter = { eventIds: [app.ids.retrying], destination: 'billing' };
    expect(await app.events.discardPending(filter, CHANGE)).toEqual({ discarded: 1, inFlight: 0 });
    app.recover();
    await app.dispatcher.drain();
    expect(billed()).toEqual([app.ids.waiting]);
    expect((await app.events.timeline(app.ids.retrying))?.deliveries).toMatchObject([
      { destination: 'billing', state: 'discarded' },
      { destination: 'shipping', state: 'delivered' },
    ]);
    expect(await app.app.get(OperationLogService).list()).toMatchObject([
      { action: 'discard-pending', ...CHANGE, details: filter, affected: 1 },
    ]);
  });

  it('keeps the rest in order when the head and some of its followers are discarded together', async () => {
    const [third = '', fourth = '', fifth] = await app.emit(step('A-1042', 3), step('A-1042', 4), step('A-1042', 5));
    await app.dispatcher.drain();
    const eventIds = [app.ids.retrying, app.ids.waiting, fourth];
    expect(await app.events.discardPending({ eventIds }, CHANGE)).toMatchObject({ discarded: 3 });
    app.recover();
    await app.dispatcher.drain();
    expect(billed()).toEqual([third, fifth]);
  });

  it('does not let later events overtake the head when a follower is discarded', async () => {
    await app.emit(step('A-1042', 3));
    await app.events.discardPending({ eventIds: [app.ids.waiting] }, CHANGE);
    app.recover();
    await app.dispatcher.drain();
    expect(billed()).toEqual([]);
  });

  it('leaves dead letters and scheduled events alone', async () => {
    const eventIds = [app.ids.dead, app.ids.scheduled];
    expect(await app.events.discardPending({ eventIds }, CHANGE)).toEqual({ discarded: 0, inFlight: 0 });
    expect(await app.app.get(OperationLogService).list()).toEqual([]);
  });
});

describe('discarding pending events', () => {
  let app: Webhooks;
  beforeEach(async () => {
    app = await startWebhooks();
  });
  afterEach(() => app.close());

  const discarded = async (): Promise<string[]> =>
    (await app.events.search({ state: 'discarded' })).events.map(({ aggregateId }) => aggregateId).sort();
  const lease = (eventId: string, duration: string): Promise<unknown> =>
    app.database.query('update outbox_delivery set lease_until = now() + $2::interval where event_id = $1', [
      eventId,
      duration,
    ]);

  it('selects by each condition of a search', async () => {
    const [group] = await app.events.failures({ endpoint: 'globex' });
    const cases: [PendingFilter, number][] = [
      [{ destination: 'shipping' }, 3],
      [{ destination: 'other' }, 0],
      [{ endpoint: 'acme' }, 2],
      [{ eventIds: [] }, 0],
      [{ type: 'order.noted' }, 0],
      [{ aggregateType: 'invoice' }, 0],
      [{ aggregateType: 'order', aggregateId: 'acmeRetrying', type: 'order.step' }, 1],
      [{ state: 'retrying' }, 2],
      [{ cause: group?.cause }, 3],
      [{ cause: '000000000000' }, 0],
      [{ correlationId: app.ids.acmeRetrying }, 1],
      [{ causationId: app.ids.acmeRetrying }, 0],
      [{ emittedBefore: new Date(Date.now() - 3_600_000) }, 0],
      [{ emittedAfter: new Date(Date.now() + 3_600_000) }, 0],
    ];
    for (const [filter, discardable] of cases) {
      expect(await app.events.countPending(filter), JSON.stringify(filter)).toEqual({ discardable, inFlight: 0 });
    }
  });

  it('with an endpoint filter, skips events that have no endpoint label yet and counts them as "unlabeled"', async () => {
    await app.emit(step('acmeRetrying', 2), step('acmeRetrying', 3), step('acmeRetrying', 4));
    const filter = { endpoint: 'acme' };
    expect(await app.events.countPending(filter)).toEqual({ discardable: 2, inFlight: 0, unlabeled: 3 });
    const dryRun = await app.cli('events', 'discard', '--endpoint', 'acme', '--dry-run');
    expect(dryRun.out).toContain('This leaves 3 events without an endpoint label');
    expect(await app.events.discardPending(filter, byHand)).toEqual({ discarded: 2, inFlight: 0, unlabeled: 3 });
    expect(await discarded()).toEqual(['acmePostponed', 'acmeRetrying']);
  });

  it('discards at most "limit" events, oldest first', async () => {
    const result = await app.events.discardPending({ destination: 'shipping' }, byHand, { limit: 1 });
    expect(result).toEqual({ discarded: 1, inFlight: 0 });
    expect(await discarded()).toEqual(['acmeRetrying']);
  });

  it('skips and reports a delivery under a valid lease, but takes one whose lease has expired', async () => {
    await lease(app.ids.acmeRetrying, '1 hour');
    await lease(app.ids.acmePostponed, '-1 second');
    expect(await app.events.countPending({ endpoint: 'acme' })).toEqual({ discardable: 1, inFlight: 1 });
    expect(await app.events.discardPending({ endpoint: 'acme' }, byHand)).toEqual({ discarded: 1, inFlight: 1 });
    expect(await discarded()).toEqual(['acmePostponed']);
  });

  it('skips and reports a delivery whose claim has not committed yet', async () => {
    const claim = new pg.Client(app.database.url);
    await claim.connect();
    onTestFinished(() => claim.end());
    claim.on('error', () => undefined); // the database is dropped first
    await claim.query('begin');
    await claim.query(`update outbox_delivery set lease_until = now() + interval '1 hour' where event_id = $1`, [
      app.ids.acmeRetrying,
    ]);
    expect(await app.events.discardPending({ endpoint: 'acme' }, byHand)).toEqual({ discarded: 1, inFlight: 1 });
    await claim.query('commit');
  });

  it.each([
    [{}, 'empty filter'],
    [{ endpoint: undefined }, 'empty filter'],
    [{ endpoint: null }, 'needs "endpoint" as a string'],
    [{ destination: 'shipping', eventId: 'x' }, 'cannot filter by "eventId"'],
    [{ eventIds: ['7'] }, 'an array of UUIDs'],
    [{ state: 'dead' }, 'cannot select the state "dead"'],
  ])('refuses the filter %j', async (filter, message) => {
    const discarding = app.events.discardPending(filter as PendingFilter, byHand); // as untyped code can pass it
    await expect(discarding).rejects.toThrow(ConfigurationError);
    await expect(discarding).rejects.toThrow(message);
  });

  it('refuses a change without a reason', async () => {
    await expect(app.events.discardPending({ endpoint: 'acme' }, { by: 'anna', reason: '' })).rejects.toThrow('reason');
  });

  it('needs a filter, a reason and a confirmation on the command line', async () => {
    const discard = (...args: string[]) => app.cli('events', 'discard', ...args);
    expect(await discard(...CONFIRMED)).toMatchObject({ code: 2, err: expect.stringContaining('no filter given') });
    expect(await discard('--endpoint', 'acme', '--yes')).toMatchObject({ code: 2 });
    expect(await discard('--endpoint', 'acme', '--reason', 'gone')).toMatchObject({ code: 2 });
    expect(await discard('--destination', 'shiping', ...CONFIRMED)).toMatchObject({ code: 2 });
    expect(await discard('--endpoint', 'initech', ...CONFIRMED)).toMatchObject({ code: 1 });
    const dryRun = await discard('--endpoint', 'acme', '--dry-run', '--json');
    expect(JSON.parse(dryRun.out)).toEqual({ dryRun: true, selected: 2, inFlight: 0 });
    expect(await discarded()).toEqual([]);

    const done = await discard(app.ids.acmeRetrying, app.ids.globexRetrying, ...CONFIRMED);
    expect(done).toMatchObject({ code: 0, out: '2 pending events discarded.\n' });
    expect(await discarded()).toEqual(['acmeRetrying', 'globexRetrying']);
  });

  it('reports the events in flight on the command line', async () => {
    await lease(app.ids.acmeRetrying, '1 hour');
    const discard = () => app.cli('events', 'discard', '--endpoint', 'acme', ...CONFIRMED);
    expect((await discard()).out).toContain('1 pending event discarded. Skipped 1 event in flight');
    expect(await discard()).toMatchObject({ code: 1, err: expect.stringContaining('in flight') });
  });

  it('responds with a conflict on the dashboard if the event is in flight', async () => {
    await lease(app.ids.acmeRetrying, '1 hour');
    const body = { eventId: app.ids.acmeRetrying, destination: 'shipping', ...byHand };
    const response = await app.post('events/discard', body);
    expect(response.status).toBe(409);
    expect(await response.text()).toContain('in flight');
    expect((await app.post('events/discard', { destination: 'shipping', ...byHand })).status).toBe(400);
  });
});
