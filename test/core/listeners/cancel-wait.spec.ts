import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { finishCancelRequests } from '../../../libs/outbox/src/core/database/finish-cancel-requests.js';
import { openCancelRequests } from '../../../libs/outbox/src/core/transaction/connection/cancel-request.js';
import { poolOf } from '../../../libs/outbox/src/core/transaction/connection/pg-client.js';
import { useApplications } from './listener-app.js';

const { start, logs } = useApplications();

it('shutdown waits for a cancel request although the grace period is over', async () => {
  const dataSource = (await start({})).get(DataSource);
  const endRequest = openCancelRequests(Object(poolOf(dataSource))).begin();
  // Simulates a slow pooler. Timers fire in order, so the result does not depend on the machine's speed.
  setTimeout(endRequest, 100);
  await finishCancelRequests(dataSource, 0);
  expect(logs.join('\n')).not.toContain('open cancel requests');
});
