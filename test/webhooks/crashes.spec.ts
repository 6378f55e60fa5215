import { DestinationService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { eventually } from '../support/eventually.js';
import { startDoomed } from '../system/chaos/crash-window-doomed.js';
import { KEY, useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();

/** Starts a dispatcher process. `takeOver` waits for its death, and then finishes its work in this process. */
function startDispatcher({ app, query, retry }: Awaited<ReturnType<typeof start>>, dieAt?: string) {
  const child = startDoomed(Object(app.get(DataSource).options), 'crash-webhooks', { dieAt, env: { KEY } });
  onTestFinished(async () => void (await child.kill('SIGKILL')));
  const takeOver = async () => {
    expect(await child.exited, child.lines.join('\n')).toBeUndefined();
    const sessions = "select from pg_stat_activity where datname = current_database() and application_name ~ '^doomed'";
    await eventually(async () => expect(await query(sessions)).toEqual([]));
    await query('update outbox_delivery set lease_until = now(), available_at = now() where lease_until is not null');
    await retry();
  };
  return { child, takeOver };
}

it.each(['after record', 'after event', 'before finalize', 'in a request'])(
  'each endpoint gets exactly one message id if the dispatcher is killed %s',
  async (point) => {
    const receiver = await startReceiver();
    const scene = await start();
    for (const path of ['/a', '/b']) await scene.acme.create({ url: receiver.url + path });
    await scene.emit();

    const { child, takeOver } = startDispatcher(scene, point === 'in a request' ? undefined : point);
    if (point === 'in a request') receiver.answerWith(() => child.kill('SIGKILL').then(() => ({ status: 204 })));
    await takeOver();

    const messages = new Map(receiver.requests.map(({ url, headers }) => [headers['webhook-id'], url]));
    expect([...messages.values()].toSorted()).toEqual(['/a', '/b']);
    expect(await scene.query('select from outbox_delivery')).toEqual([]);
  },
);

it('one notice is emitted if the dispatcher is killed between disabling an endpoint and the notice', async () => {
  const { url, requests } = await startReceiver(() => ({ status: 410 }));
  const scene = await start();
  await scene.acme.create({ url });
  // The fan-out runs here, so that the notice is the first event of the other process.
  const destinations = scene.app.get(DestinationService);
  const change = { by: 'test', reason: 'hand-over' };
  await destinations.pause('customer-webhooks', change);
  await scene.pay();
  await destinations.resume('customer-webhooks', change);
  await startDispatcher(scene, 'before event').takeOver();
  expect(requests).toHaveLength(2);
  expect(scene.notices).toMatchObject([{ reason: 'gone' }]);
});
