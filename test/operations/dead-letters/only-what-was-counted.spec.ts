import { afterEach, beforeEach, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { startWebhooks, type Webhooks } from '../search/webhooks.js';

let app: Webhooks;
beforeEach(async () => {
  app = await startWebhooks();
});
afterEach(() => app.close());

const changeOldest = (assignments: string): Promise<unknown> =>
  app.database.query(`update outbox_delivery set ${assignments} where event_id = $1`, [app.ids.acmeRetrying]);
const oldest = (): Promise<unknown> =>
  app.database.query('select status, holds_key from outbox_delivery where event_id = $1', [app.ids.acmeRetrying]);
const confirm = (command: string, whileAsking: () => Promise<unknown>) =>
  outboxHere([...command.split(' '), '--url', app.database.url, '--reason', 'test'], { answers: true, whileAsking });

it.each([
  ['dead-letters discard --all', '2 dead letters discarded'],
  ['dead-letters discard --destination shipping', '2 dead letters discarded'],
  ['dead-letters redrive --all --limit 1', '1 dead letter redriven'],
  ['keys release --all', '2 aggregates released'],
])(
  '`%s` skips a delivery that became a dead letter while the confirmation prompt was open',
  async (command, result) => {
    expect((await confirm(command, () => changeOldest('status = 1'))).out).toContain(result);
    expect(await oldest()).toEqual([{ status: 1, holds_key: true }]);
  },
);

it('`events discard` skips a delivery that was in flight when the confirmation prompt counted the events', async () => {
  await changeOldest("lease_until = now() + interval '1 hour'");
  const { out } = await confirm('events discard --destination shipping', () => changeOldest('lease_until = null'));
  expect(out).toContain('2 pending events discarded');
  expect(await oldest()).toEqual([{ status: 0, holds_key: true }]);
});

it.each(['discard', 'redrive'])(
  'the dashboard does not %s an older delivery that became a dead letter after the count',
  async (verb) => {
    const filter = { destination: 'shipping' };
    const counted = async (): Promise<object> => {
      const { count, digest } = Object(await (await app.post('dead-letters/count', filter)).json());
      return { ...filter, ...byHand, atMost: count, digest };
    };
    const outdated = await counted();
    await changeOldest('status = 1');
    expect((await app.post(`dead-letters/${verb}`, outdated)).status).toBe(409);
    expect(await (await app.post(`dead-letters/${verb}`, await counted())).json()).toEqual({ count: 3 });
  },
);
