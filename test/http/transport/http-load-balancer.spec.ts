import { randomUUID } from 'node:crypto';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { expect, it } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { noted, OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import { startRecordingServer } from '../../support/recording-server.js';

it('a load balancer without backends spends no attempt if its response is classified as unreachable', async () => {
  const receiver = await startRecordingServer();
  receiver.answerWith(() => ({ status: 503 }));
  const transport = new HttpTransport({
    url: receiver.url,
    classify: ({ status }) => (status === 503 ? { kind: 'unreachable', error: 'nobody is behind it' } : undefined),
    requireInbox: false,
  });
  const app = await startOutboxApp({
    outbox: {
      destinations: { balanced: { transport, maxAttempts: 2, pauseBaseMs: 20, pauseCapMs: 50 } },
      routes: [{ events: [OrderNoted], to: ['balanced'] }],
      dispatcher: { schedule: 'loop', pollIntervalMs: 50 },
    },
  });
  await app.dataSource.transaction((manager) => app.outbox.emit(manager, noted(randomUUID())));
  await eventually(async () => expect(receiver.requests.length).toBeGreaterThan(4));
  expect(await app.database.query('select status, attempts from outbox_delivery')).toEqual([
    expect.objectContaining({ status: 0 }),
  ]);
  receiver.answerWith(() => ({ status: 200 }));
  await eventually(async () => expect(await app.database.query('select from outbox_delivery')).toEqual([]));
  await app.close();
  await receiver.close();
});
