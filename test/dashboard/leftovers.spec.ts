import { expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { step } from '../support/outbox-app.js';
import { startDashboardApp } from './dashboard-app.js';

const { because } = await import(new URL('../../libs/outbox/src/dashboard/page/sentences.js', import.meta.url).href);

it('the overview prints the command that retires a stopped destination which no dispatcher has', async () => {
  const app = await startDashboardApp();
  onTestFinished(() => app.close());
  await app.emit(step('a', 1));
  await app.database.query(`insert into outbox_destination (destination, unconfigured_at) values ('old', now());
    update outbox_delivery set destination = 'old', available_at = now() - interval '1 hour'`);
  const { destinations } = Object(await (await fetch(`${app.url}/api/overview`)).json());
  const old = destinations.find(({ name }: { name: string }) => name === 'old');
  expect(old.status).toBe('stopped');
  expect(because(old)).toContain('outbox retire old');
});

it('the replay warns about a retired destination, and the overview then prints the command that retires it', async () => {
  const app = await startDashboardApp();
  onTestFinished(() => app.close());
  await app.emit(step('a', 1));
  await app.database.query(`delete from outbox_delivery; update outbox_event set destinations = '{old}';
    insert into outbox_destination (destination, unconfigured_at) values ('old', now())`);
  await outboxHere(['retire', 'old', '--reason', 'removed', '--yes', '--url', app.database.url]);
  const filter = { aggregateId: 'a' };
  expect(await (await app.post('replay/preview', filter)).json()).toMatchObject({
    warning: expect.stringContaining('no dispatcher is known to have old'),
  });
  await app.post('replay', { ...filter, by: 'support', reason: 'again', atMost: 1 });
  await app.database.query(`update outbox_delivery set available_at = now() - interval '1 hour'`);
  const { destinations } = Object(await (await fetch(`${app.url}/api/overview`)).json());
  expect(because(destinations.find(({ name }: { name: string }) => name === 'old'))).toContain('outbox retire old');
});
