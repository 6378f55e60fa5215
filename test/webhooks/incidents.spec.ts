import { createServer } from 'node:http';
import { DestinationService, OutboxHealthService } from 'nestjs-transactional-outbox';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpointFailing, WebhookEndpointRecovered } from 'nestjs-transactional-outbox/webhooks';
import { expect, it } from 'vitest';
import { startConnectProxy } from '../support/connect-proxy.js';
import { eventually } from '../support/eventually.js';
import { useEndpoint } from './webhook-app.js';

const endpointResponding = useEndpoint();
const SLOW_RETRIES = { destination: { backoff: () => 3_600_000 } };
const ssrfGuard = { allow: ['127.0.0.1'] };
const DISCARDS = "select actor, reason, affected from outbox_delivery_operation where action = 'discard'";
const letPass = (time: string) => `update outbox_webhook_endpoint
  set failing_since = failing_since - ${time}, failed_at = failed_at - ${time}, reported_at = reported_at - ${time}`;

it('an incident of over an hour has one notice and one recovery, and a short one has none', async () => {
  const { id, receiver, pay, retry, recover, query, incidents } = await endpointResponding(500, SLOW_RETRIES);
  for (const length of ['10 minutes', '2 hours', '3 hours']) {
    receiver.answerWith(() => ({ status: 500 }));
    await pay('large');
    await query(letPass(`interval '${length}'`));
    await retry();
    await retry();
    recover();
    await retry();
  }
  const incident = [expect.any(WebhookEndpointFailing), expect.any(WebhookEndpointRecovered)];
  expect(incidents).toEqual([...incident, ...incident]);
  expect(incidents[0]).toMatchObject({ endpointId: id, tenant: 'acme', failingSince: expect.any(String) });
});

it('the default schedule of a single message reports its endpoint within hours, and then disables it', async () => {
  const { acme, id, pay, retry, query, incidents, notices, states } = await endpointResponding(500);
  await pay();
  let reportedAfterMs: number | undefined;
  while ((await states())[0] === 'retrying') {
    await query(letPass('(select available_at - now() from outbox_delivery)'));
    await retry();
    if (incidents.length > 0) reportedAfterMs ??= Date.now() - Number((await acme.get(id)).failingSince);
  }
  expect(reportedAfterMs).toBeLessThan(4 * 3_600_000);
  expect(incidents).toHaveLength(1);
  expect(notices).toMatchObject([{ reason: 'failing' }]);
});

it.each([410, 500])('a test that gets %i does not disable the endpoint, or shorten its time', async (status) => {
  const { acme, id, receiver, pay, dispatch, retry, query, incidents } = await endpointResponding(status, SLOW_RETRIES);
  await acme.sendTest(id).then(dispatch);
  expect(await acme.get(id)).toHaveProperty('failingSince');
  await query("update outbox_webhook_endpoint set failing_since = now() - interval '49 hours'");
  await retry();
  receiver.answerWith(() => ({ status: 500 }));
  await pay();
  expect(await acme.get(id)).not.toHaveProperty('disabledAt');
  expect(incidents).toEqual([]);
});

it.each([407, 'closed'] as const)(
  'a failure of our proxy (%s) degrades health, and disables no endpoint',
  async (kind) => {
    const server = createServer();
    const proxy = Object.assign(await startConnectProxy(0, server), { behavior: 407 });
    if (kind === 'closed') server.close();
    const http = { ssrfGuard, proxy: `http://127.0.0.1:${proxy.port}` };
    const { app, acme, id, pay, retry } = await endpointResponding(204, { disableAfterMs: 1, http });
    await pay();
    await retry();
    expect(await acme.get(id)).not.toHaveProperty('failingSince');
    const { deliveries } = await acme.deliveries(id);
    expect(deliveries).toMatchObject([{ reason: 'sender' }]);
    expect(JSON.stringify(deliveries)).not.toContain('127.0.0.1');
    expect(await app.get(OutboxHealthService).check()).toMatchObject({ status: 'degraded' });
  },
);

it('the backlog of a removed type is sent by retry(), but not by itself or by enable()', async () => {
  const { acme, id, pay, retry, dispatch, recover, requests, states } = await endpointResponding(500, SLOW_RETRIES);
  await pay();
  await acme.update(id, { types: ['invoice.large'] });
  recover();
  await retry();
  await acme.enable(id).then(dispatch);
  const { deliveries } = await acme.deliveries(id);
  expect(deliveries).toMatchObject([{ state: 'failed', reason: 'unsubscribed' }]);
  expect(requests).toHaveLength(1);

  await acme.retry(id, String(deliveries[0]?.id));
  await acme.sendTest(id).then(dispatch);
  expect(await states()).toEqual(['delivered', 'delivered']);
});

it('enable() can discard what it skips, with an audit entry', async () => {
  const { acme, id, pay, dispatch, query, states } = await endpointResponding(204);
  await acme.disable(id);
  await pay();
  const since = new Date();
  await pay();
  await acme.enable(id, { since, discardSkipped: true }).then(dispatch);
  await acme.enable(id).then(dispatch);
  expect(await states()).toEqual(['delivered', 'discarded']);
  expect(await query(DISCARDS)).toEqual([
    { actor: 'WebhooksModule', reason: expect.stringContaining('skipped'), affected: 1 },
  ]);
});

it('enable() sends the message whose own time is `since`', async () => {
  const { acme, id, pay, dispatch, query, states } = await endpointResponding(204);
  await acme.disable(id);
  await pay();
  await pay();
  // An emit reads the clock for the delivery first, so its event can fall into the next millisecond.
  await query(`update outbox_delivery set created_at = created_at - interval '1 millisecond'`);
  const { deliveries } = await acme.deliveries(id);
  await acme.enable(id, { since: deliveries[0]?.createdAt, discardSkipped: true }).then(dispatch);
  expect(await states()).toEqual(['delivered', 'discarded']);
});

it('failed messages expire with an audit entry, and retrying or recent ones stay', async () => {
  const { acme, id, pay, query, states } = await endpointResponding(500, SLOW_RETRIES);
  await pay();
  await acme.disable(id);
  await pay();
  await pay();
  await query(
    "update outbox_delivery set created_at = now() + interval '1 hour' where id = (select max(id) from outbox_delivery)",
  );
  await endpointResponding(204, { expireFailedAfterMs: 1000 });
  await eventually(async () => expect(await states()).toEqual(['failed', 'discarded', 'retrying']));
  expect(await query(DISCARDS)).toEqual([
    { actor: 'WebhooksModule', reason: expect.stringContaining('expired'), affected: 1 },
  ]);
});

it('the second pass of enable() does not send what a later call has skipped', async () => {
  const { app, acme, id, pay, dispatch, states } = await endpointResponding(204);
  await acme.enable(id).then(dispatch);
  await acme.disable(id);
  await pay();
  await acme.enable(id, { since: new Date() });
  await advanceSchedule(app, 3_600_000);
  await dispatch();
  expect(await states()).toEqual(['failed']);
});

it('enable() gives retrying and failed messages one pace, also after a new URL', async () => {
  const { app, acme, id, receiver, pay, dispatch, query } = await endpointResponding(500, SLOW_RETRIES);
  await pay('large');
  await acme.disable(id);
  await pay('large');
  await app.get(DestinationService).pause('customer-webhooks', { by: 'test', reason: 'to read the due times' });
  await acme.update(id, { url: `${receiver.url}/new` });
  await acme.enable(id, { perSecond: 1 }).then(dispatch);
  expect(await query("select from outbox_event_scheduled where payload ->> 'change' = 'moved'")).toEqual([]);
  const rows: { gap: number }[] =
    await query(`select extract(epoch from available_at - lag(available_at) over (order by available_at))::float8 as gap
    from outbox_delivery where status = 0 and available_at < now() + interval '1 minute' offset 1`);
  expect(rows.map(({ gap }) => gap > 0.9)).toEqual([true, true, true]);
  expect((await acme.deliveries(id)).deliveries.map(({ reason }) => reason)).not.toContain('disabled');
  await expect(acme.enable(id, { perSecond: 0 })).rejects.toThrow('perSecond');
});

it('enable() also paces the messages that wait behind a circuit breaker, and they show no failure', async () => {
  const destination = { pauseBaseMs: 60_000, pauseCapMs: 60_000 };
  const { app, acme, id, receiver, pay, dispatch, query } = await endpointResponding(204, { destination });
  await receiver.close();
  await pay();
  await pay('large');
  const waiting = { state: 'pending', reason: 'connection', failures: [] };
  expect((await acme.deliveries(id)).deliveries).toMatchObject([
    waiting,
    waiting,
    { failures: [{ reason: 'connection' }] },
  ]);
  await app.get(DestinationService).pause('customer-webhooks', { by: 'test', reason: 'to read the due times' });
  await acme.enable(id, { perSecond: 1 }).then(dispatch);
  const sql =
    'select (max(available_at) - min(available_at))::text as span from outbox_delivery where not is_postponed';
  expect(await query(sql)).toEqual([{ span: '00:00:02' }]);
});

it('the time of our own outage does not count against an endpoint that was already failing', async () => {
  const { acme, id, pay, retry, query, requests } = await endpointResponding(500, {
    ...SLOW_RETRIES,
    disableAfterMs: 3_600_000,
  });
  await pay();
  await query("update outbox_webhook_endpoint set secrets = '[]'");
  await query(letPass("interval '2 hours'"));
  await retry();
  await acme.rotateSecret(id);
  await retry();
  expect(requests).toHaveLength(2);
  expect(await acme.get(id)).not.toHaveProperty('disabledAt');
});
