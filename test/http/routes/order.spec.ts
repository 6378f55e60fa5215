import type { InboxConsumerOptions } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { OPT_OUTS, STEPS, sendSteps } from '../../brokers/shared/step-sender.js';
import { SECRET, signature } from '../../core/inbox/inbox-app.js';
import { outcomeOf, route, startBackgroundApp } from './background/background-app.js';

/** A route whose first call for the step `failing` throws. */
async function startReceiver(failing: string, options: InboxConsumerOptions = {}) {
  const done: string[] = [];
  const failures = new Set([failing]);
  const events = route('events', options, ({ event }) => {
    const { step } = Object(event.payload);
    if (failures.delete(step)) throw new Error('failed');
    done.push(step);
  });
  const app = closedAfterTest(await startBackgroundApp({ controllers: [events] }));
  return { app, done, url: `${app.url}/events` };
}

describe.each([
  ['a route', {}],
  ['a background route', { background: true }],
])('%s', (_, options) => {
  it('gets events in order by default when the first fails at the sender and in the handler', async () => {
    const { app, done, url } = await startReceiver('a1', options);
    await sendSteps(new HttpTransport({ url, secret: SECRET, requireInbox: false }));
    await drain(app.app, { retries: 'now' });
    expect(done).toEqual(STEPS);
  });
});

it.each(OPT_OUTS)('with %j, later events pass a failing one at a background route', async (options) => {
  const { app, done, url } = await startReceiver('a2', { background: { backoff: () => 60_000 } });
  await sendSteps(new HttpTransport({ url, secret: SECRET, requireInbox: false }), options);
  await app.drain();
  expect(done.sort()).toEqual(['a1', 'a3', 'a4']);
});

it('with a url function, later events pass a failing one', async () => {
  const { done, url } = await startReceiver('none');
  await sendSteps(new HttpTransport({ url: () => url, secret: SECRET, ssrfGuard: { allow: ['127.0.0.1'] } }));
  expect([done.length, done.at(-1)]).toEqual([STEPS.length, 'a1']);
});

it.each([{ ofClass: true }, { ofDestination: true }])(
  'with a url function and %j, they wait for it',
  async (options) => {
    const { done, url } = await startReceiver('none');
    await sendSteps(
      new HttpTransport({ url: () => url, secret: SECRET, ssrfGuard: { allow: ['127.0.0.1'] } }),
      options,
    );
    expect(done).toEqual(STEPS);
  },
);

it.each([
  [{ 'ce-sequenced': 'true' }, {}, []],
  [{ 'ce-sequenced': 'true' }, { ordered: false }, ['a2']],
  [{ 'ce-sequenced': 'false', 'ce-sequence': '1' }, {}, ['a2']],
  [{}, {}, ['a2']],
])('in binary mode with %j, a background route with %j runs %j behind a failing event', async (order, own, passing) => {
  const { app, done } = await startReceiver('a1', { background: { ...own, backoff: () => 60_000 } });
  for (const step of ['a1', 'a2']) {
    const body = JSON.stringify({ step });
    const answer = await app.post('/events', body, {
      'content-type': 'application/json',
      'ce-specversion': '1.0',
      'ce-id': step,
      'ce-source': '/orders',
      'ce-type': 'order.placed',
      'ce-aggregatetype': 'order',
      'ce-subject': 'a',
      'webhook-id': step,
      ...signature(step, body),
      ...order,
    });
    expect(outcomeOf(answer)).toBe(201);
  }
  await app.drain();
  expect(done).toEqual(passing);
});
