import { once } from 'node:events';
import { expect, it } from 'vitest';
import { AttemptWatch } from '../../../libs/outbox/src/brokers/shared/attempt-watch.js';
import { InboxShutdown } from '../../../libs/outbox/src/core/inbox/inbox-shutdown.js';

function createInbox() {
  return Object({ shutdown: new InboxShutdown({ shutdownGraceMs: 1, retryAfterSeconds: 1 }) });
}

it('an attempt that begins after its channel has closed, to detect the end of an outage, has its own grace period', async () => {
  const channel = new AbortController();
  const inbox = createInbox();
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

it('a shutdown aborts the signal of a running attempt, and not those of attempts that have ended', async () => {
  const inbox = createInbox();
  const [finished, running] = [new AttemptWatch(inbox), new AttemptWatch(inbox)];
  const signals = [finished.takeSignal(), running.takeSignal()];
  finished.end();
  running.begin();
  signals.push(running.takeSignal());
  await inbox.shutdown.stop();
  await expect.poll(() => signals.map(({ aborted }) => aborted)).toEqual([false, false, true]);
});
