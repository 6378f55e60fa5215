import { ConnectionError, InboxService } from 'nestjs-transactional-outbox';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ConnectionState } from '../../../libs/outbox/src/core/transaction/connection/connection-state.js';
import { startInboxApp } from './inbox-app.js';

it('the inbox is unavailable when every pooled connection has an abandoned transaction', async () => {
  const app = await startInboxApp({ controllers: [] });
  const status = vi.spyOn(ConnectionState.prototype, 'knownStatus', 'get').mockReturnValue('T');
  onTestFinished(async () => {
    status.mockRestore();
    await app.close();
  });
  const message = { consumer: 'shipping', event: { id: 'a', type: 'order.placed', payload: {} } };
  await expect(app.app.get(InboxService).process(message, async () => undefined)).rejects.toMatchObject({
    code: 'INBOX_UNAVAILABLE',
    cause: expect.any(ConnectionError),
  });
});
