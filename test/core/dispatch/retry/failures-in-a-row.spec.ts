import { randomUUID } from 'node:crypto';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../../support/capture-log.js';
import { noted, startOutboxApp } from '../../../support/outbox-app.js';
import { startRecordingServer } from '../../../support/recording-server.js';

it('bad events after delivered ones are logged as failures in a row, and not as a destination that accepts nothing', async () => {
  const warnings = captureLog('warn');
  const server = await startRecordingServer(({ body }) => ({ status: body.includes('"amountCents":13') ? 500 : 204 }));
  onTestFinished(() => server.close());
  const app = await startOutboxApp({
    outbox: { destinations: { memory: { transport: new HttpTransport({ url: server.url, requireInbox: false }) } } },
  });
  onTestFinished(() => app.close());
  const send = async (count: number, amountCents: number) => {
    await app.outbox.transaction(() =>
      app.outbox.emit(Array.from({ length: count }, () => noted(randomUUID(), amountCents))),
    );
    await app.dispatcher.drain();
  };
  await send(21, 100);
  await send(3, 13);
  await makeRetriesDue(app.module);
  await app.dispatcher.drain();
  expect(warnings.filter((line) => line.startsWith('destination'))).toEqual([
    `destination had several failures in a row, each failure spends an attempt destination="memory" error="${server.url} responded 500."`,
  ]);
});
