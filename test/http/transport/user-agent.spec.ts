import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { drain } from 'nestjs-transactional-outbox/testing';
import { expect, it } from 'vitest';
import { startReceiver } from '../../core/dispatch/retry/receiver-app.js';
import { routedTo, sell, useApplications } from '../../core/listeners/listener-app.js';

const { start } = useApplications();

it.each([
  [undefined, 'nestjs-transactional-outbox'],
  [{ 'User-Agent': 'Shop/1' }, 'Shop/1'],
])('a request with the headers %o has the User-Agent %s', async (headers, expected) => {
  const { url, requests } = await startReceiver();
  const app = await start({
    outbox: routedTo(['crm'], { transport: new HttpTransport({ url, headers, requireInbox: false }) }),
  });
  await sell(app);
  await drain(app);
  expect(requests.map((request) => request.headers['user-agent'])).toEqual([expected]);
});
