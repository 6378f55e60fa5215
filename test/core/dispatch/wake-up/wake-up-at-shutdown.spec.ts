import { expect, it, onTestFinished, vi } from 'vitest';
import { ApplicationPool } from '../../../../libs/outbox/src/core/database/application-clients.js';
import { startOutboxApp } from '../../../support/outbox-app.js';

it('at shutdown, a dispatcher notifies other dispatchers before the DataSource is closed', async () => {
  const app = await startOutboxApp();
  const query = vi.spyOn(ApplicationPool.prototype, 'query');
  onTestFinished(() => app.close().finally(() => query.mockRestore()));
  await app.dispatcher.onModuleDestroy();
  expect(new Set(query.mock.settledResults.map(({ type }) => type))).toEqual(new Set(['fulfilled']));
});
