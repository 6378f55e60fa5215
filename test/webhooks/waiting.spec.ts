import { drain } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { eventually } from '../support/eventually.js';
import { useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();
const DEFAULT_LOOP = { dispatcher: {} };

it('a message that always gets Retry-After does not take every probe from the later ones', async () => {
  const { acme, emit } = await start({}, DEFAULT_LOOP);
  const { url, requests } = await startReceiver(({ body }) =>
    body.includes('refused') ? { status: 503, headers: { 'retry-after': '2' } } : { status: 204 },
  );
  const { id } = await acme.create({ url });
  await emit('refused');
  await eventually(async () => expect((await acme.deliveries(id)).deliveries).toMatchObject([{ state: 'retrying' }]));
  await emit('later');
  await eventually(() => expect(requests.some(({ body }) => body.includes('later'))).toBe(true), { timeoutMs: 20_000 });
});

it('Retry-After pauses an endpoint for at most a minute, because the pause also holds back a new URL', async () => {
  const { acme, pay, query } = await start();
  const { url } = await startReceiver(() => ({ status: 429, headers: { 'retry-after': '3600' } }));
  await acme.create({ url });
  await pay();
  const sql = "select resume_at <= now() + interval '1 minute' as is_short from outbox_destination_receiver";
  expect(await query(sql)).toEqual([{ is_short: true }]);
});

it('a new URL gets the retrying messages at once', async () => {
  const { acme, pay, dispatch } = await start({ destination: { backoff: () => 3_600_000 } });
  const { url, requests } = await startReceiver((request) => ({ status: request.url === '/new' ? 204 : 404 }));
  const { id } = await acme.create({ url: `${url}/old` });
  await pay();
  for (const path of ['/old', '/new']) await acme.update(id, { url: url + path }).then(dispatch);
  expect(requests).toMatchObject([{ url: '/old' }, { url: '/new' }]);
});

it('failures do not fill the pool while a transaction has locked their endpoint', async () => {
  const { acme, outbox, emit, dispatch, query } = await start();
  const { url, requests } = await startReceiver(() => ({ status: 500 }));
  const { id } = await acme.create({ url });
  for (let count = 0; count < 12; count += 1) await acme.sendTest(id);
  let commit: (() => void) | undefined;
  const changing = outbox.transaction(async () => {
    await acme.rotateSecret(id);
    await new Promise<void>((resolve) => {
      commit = resolve;
    });
  });
  await eventually(() => expect(commit).toBeDefined());
  const dispatching = dispatch();
  try {
    await eventually(() => expect(requests).toHaveLength(12));
    const waiting = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    await eventually(async () => expect(await query(waiting)).toHaveLength(1));
    await eventually(() => emit('1', 'other'));
  } finally {
    commit?.();
    await Promise.all([changing, dispatching]);
  }
});

it.each([false, true])('one drain() sends the webhooks of every emitted event, with batch: %s', async (batch) => {
  const { app, acme, emit } = await start({ batch });
  const { url, requests } = await startReceiver();
  await acme.create({ url });
  for (let count = 0; count < 10; count += 1) await emit();
  await drain(app);
  expect(requests).toHaveLength(10);
});
