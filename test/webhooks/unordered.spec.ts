import { expect, it } from 'vitest';
import { useEndpoint } from './webhook-app.js';

const start = useEndpoint();

it('the events of one aggregate do not wait for each other, before or after the fan-out', async () => {
  const { emit, dispatch, query, requests } = await start(500);
  await emit('1');
  await emit('1');
  expect(await query('select ordering_key as key from outbox_delivery')).toEqual([{ key: null }, { key: null }]);
  await dispatch();
  expect(new Set(requests.map(({ headers }) => headers['webhook-id'])).size).toBe(2);
});
