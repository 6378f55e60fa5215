import { once } from 'node:events';
import { expect, it } from 'vitest';
import { AttemptWatch } from '../../../libs/outbox/src/brokers/shared/attempt-watch.js';

it('an attempt that begins after its channel has closed, to detect the end of an outage, has its own grace period', async () => {
  const [shutdown, channel] = [new AbortController(), new AbortController()];
  const inbox = Object({
    shutdown: { signalWith: (other?: AbortSignal) => other ?? shutdown.signal },
    options: { shutdownGraceMs: 1 },
  });
  const attempts = new AttemptWatch(inbox, { closing: undefined, revoked: channel.signal });
  attempts.begin();
  const aborted = once(attempts.takeSignal(), 'abort');
  channel.abort();
  await aborted;

  attempts.begin();
  const signal = attempts.takeSignal();
  expect(signal.aborted).toBe(false);
  await expect.poll(() => signal.aborted).toBe(true);
});
