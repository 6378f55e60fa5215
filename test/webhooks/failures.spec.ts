import { DeadLetterService, EventLogService, OutboxHealthService } from 'nestjs-transactional-outbox';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { useEndpoint } from './webhook-app.js';

const endpointResponding = useEndpoint();

it.each([301, 400, 422, 500])(
  'status %i is retried with the same id and body, and blocks no later event',
  async (status) => {
    const { acme, id, pay, retry, recover, requests, states } = await endpointResponding(status, {
      destination: { backoff: () => 3_600_000 },
    });
    await pay();
    expect((await acme.get(id)).failingSince).toBeInstanceOf(Date);
    recover();
    await pay();
    expect(await states()).toEqual(['delivered', 'retrying']);
    expect((await acme.get(id)).failingSince).toBeUndefined();

    await retry();
    expect(requests[2]).toMatchObject({
      body: requests[0]?.body,
      headers: { 'webhook-id': requests[0]?.headers['webhook-id'] },
    });
    const { next } = await acme.deliveries(id, { limit: 1 });
    expect((await acme.deliveries(id, { after: next })).deliveries).toMatchObject([
      {
        type: 'invoice.paid',
        state: 'delivered',
        failures: [{ error: expect.stringContaining(`responded ${status}.`) }],
      },
    ]);
  },
);

it('410 disables the endpoint with one notice, and enable() sends everything that was missed once', async () => {
  const { app, acme, id, emit, pay, retry, dispatch, recover, requests, states, notices } =
    await endpointResponding(410);
  await Promise.all([emit(), emit()]);
  await dispatch();
  const refused = requests.length;
  await pay();
  await retry();
  expect(notices).toMatchObject([{ endpointId: id, tenant: 'acme', reason: 'gone' }]);
  expect(await states()).toEqual(['failed', 'failed', 'failed']);
  await expect(acme.sendTest(id)).rejects.toThrow('disabled');

  recover();
  await acme.enable(id);
  await dispatch();
  expect(await states()).toEqual(['delivered', 'delivered', 'delivered']);
  await advanceSchedule(app, 3_600_000);
  await dispatch();
  expect(requests).toHaveLength(refused + 3);
});

it.each(['responds 500', 'responds 503', 'refuses connections'])(
  'an endpoint that %s for two days is disabled',
  async (kind) => {
    const { acme, id, receiver, pay, retry, dispatch, query, notices } = await endpointResponding(
      kind.endsWith('503') ? 503 : 500,
    );
    if (kind === 'refuses connections') await receiver.close();
    await pay();
    await query("update outbox_webhook_endpoint set failing_since = now() - interval '47 hours'");
    await retry();
    expect(notices).toEqual([]);
    await query("update outbox_webhook_endpoint set failing_since = now() - interval '49 hours'");
    await retry();
    expect(notices).toMatchObject([{ reason: 'failing' }]);

    await acme.enable(id);
    await dispatch();
    await retry();
    expect((await acme.get(id)).disabledAt).toBeUndefined();
  },
);

it('two failures that are a month apart do not disable the endpoint', async () => {
  const { pay, query, notices } = await endpointResponding(500);
  await query(
    "update outbox_webhook_endpoint set failing_since = now() - interval '30 days', failed_at = now() - interval '30 days'",
  );
  await pay();
  expect(notices).toEqual([]);
});

it('enable() leaves out the messages before "since", and retry() sends one of them', async () => {
  const { acme, id, pay, dispatch, states, notices } = await endpointResponding(204);
  await acme.disable(id);
  await pay();
  const since = new Date();
  await pay();
  await acme.enable(id, { since });
  await dispatch();
  expect(await states()).toEqual(['delivered', 'failed']);

  const { deliveries } = await acme.deliveries(id);
  expect(await Promise.all(deliveries.map((one) => acme.retry(id, one.id)))).toEqual([false, true]);
  await dispatch();
  expect(await states()).toEqual(['delivered', 'delivered']);
  expect(notices).toEqual([]);
});

it('dead letters and old retries of an endpoint leave health up, and delete() removes them unless it is rolled back', async () => {
  const { app, outbox, acme, id, pay, retry, dispatch, query, states } = await endpointResponding(500, {
    destination: { maxAttempts: 2, backoff: () => 3_600_000 },
  });
  await pay();
  await retry();
  for (let count = 0; count < 5; count += 1) await pay();
  await query("update outbox_delivery set created_at = now() - interval '1 day'");
  expect(await app.get(OutboxHealthService).check()).toMatchObject({ status: 'up' });

  await expect(outbox.transaction(() => acme.delete(id).then(() => Promise.reject(new Error('undo'))))).rejects.toThrow(
    'undo',
  );
  await dispatch();
  expect(new Set(await states())).toEqual(new Set(['retrying', 'failed']));

  await acme.delete(id);
  await pay();
  expect(await query('select * from outbox_delivery')).toEqual([]);
});

it('health is down if no dispatcher sends the messages', async () => {
  const { app, acme, id, query } = await endpointResponding(204);
  await acme.sendTest(id);
  await query("update outbox_delivery set available_at = now() - interval '1 hour'");
  expect(await app.get(OutboxHealthService).check()).toMatchObject({ status: 'down' });
});

it('operators see no body, and an erasure deletes the messages even after their source event is gone', async () => {
  const { app, outbox, acme, id, pay, query } = await endpointResponding(204);
  await acme.disable(id);
  await pay('erased');
  await pay('kept');
  const [letter] = await app.get(DeadLetterService).list();
  const shown = await app.get(EventLogService).payload(String(letter?.eventId));
  expect(JSON.parse(String(shown?.payload)).body).toBe('[sensitive]');

  await query("delete from outbox_event where type = 'invoice.paid'");
  await outbox.erase({ aggregateType: 'invoice', aggregateId: 'erased' });
  expect(await query('select aggregateid from outbox_event')).toEqual([{ aggregateid: 'kept' }]);
});
