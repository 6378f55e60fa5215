import type { DestinationSettings } from 'nestjs-transactional-outbox';
import { OutboxDispatcher } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startRecordingServer } from '../../../support/recording-server.js';
import { ItemSold, sell, useApplications } from '../../listeners/listener-app.js';

const { start, logs } = useApplications();

/** Sends three events once to a receiver that responds with this status. */
async function adviceAfter(status: number, settings: DestinationSettings) {
  const receiver = await startRecordingServer(() => ({ status }));
  onTestFinished(() => receiver.close());
  const crm = { transport: new HttpTransport({ url: receiver.url }), ...settings };
  const app = await start({ outbox: { destinations: { crm }, routes: [{ events: [ItemSold], to: ['crm'] }] } });
  await sell(app, 3);
  await app.get(OutboxDispatcher).dispatchOnce();
  expect(receiver.requests).toHaveLength(3);
  return logs.filter((line) => line.includes('maxAttempts'));
}

describe('a chosen maxAttempts', () => {
  it('gets one warning when it does not limit a refused event', async () => {
    expect(await adviceAfter(503, { maxAttempts: 1 })).toEqual([expect.stringMatching(/maxOutageMs.*crm/)]);
  });

  it('gets one warning when a possible outage uses it up', async () => {
    expect(await adviceAfter(502, { maxAttempts: 1 })).toEqual([expect.stringMatching(/outage.*crm/)]);
  });

  it.each([
    [503, {}],
    [503, { maxAttempts: 1, maxOutageMs: 60_000 }],
    [502, { maxAttempts: 2 }],
    [422, { maxAttempts: 1 }],
  ])('gets no warning for status %i with %o', async (status, settings) => {
    expect(await adviceAfter(status, settings)).toEqual([]);
  });
});
