import { expect, it, onTestFinished } from 'vitest';
import { step } from '../support/outbox-app.js';
import { startDashboardApp } from './dashboard-app.js';

const { because } = await import(new URL('../../libs/outbox/src/dashboard/page/sentences.js', import.meta.url).href);

it('the overview names the dead letter or the retried event that makes a destination lag, until it blocks nothing', async () => {
  const app = await startDashboardApp();
  onTestFinished(() => app.close());
  const [alone, head] = await app.emit(step('a', 1), step('b', 1), step('b', 2), step('b', 3));
  await app.database.query('update outbox_delivery set status = 1, holds_key = true where event_id = any ($1)', [
    [alone, head],
  ]);
  await app.database.query("update outbox_delivery set created_at = now() - interval '1 hour'");
  const explain = async () => {
    const { destinations } = Object(await (await fetch(`${app.url}/api/overview`)).json());
    expect(destinations).toMatchObject([{ status: 'lagging' }]);
    return because(destinations[0]);
  };
  const [letter] = await app.database.query('select id from outbox_delivery where event_id = $1', [head]);
  expect(await explain()).toContain(`Dead letter ${letter?.id} blocks 2 later events of order b.`);

  await app.database.query(
    "update outbox_delivery set status = 0, last_error = 'busy', available_at = now() + interval '1 hour' where holds_key",
  );
  expect(await explain()).toContain(`Event ${head} blocks 2 later events of order b, and is still retried.`);

  await app.database.query("update outbox_delivery set holds_key = false, available_at = now() + interval '1 hour'");
  expect(await explain()).toContain('waiting for a retry');
});
