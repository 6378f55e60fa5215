import { randomUUID } from 'node:crypto';
import { EventLogService, type ReceivedEvent } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { orderPlaced } from '../../../core/inbox/inbox-app.js';
import { type BackgroundApp, GITHUB, route, startBackgroundApp } from './background-app.js';

describe('the event that a background route gets', () => {
  let app: BackgroundApp;
  const events: ReceivedEvent[] = [];
  const note = ({ event }: { event: ReceivedEvent }): number => events.push(event);

  beforeAll(async () => {
    const controllers = [
      route('github', GITHUB, note),
      route('github-now', { ...GITHUB, background: false }, note),
      route('events', { background: true }, note),
      route('events-now', {}, note),
    ];
    app = await startBackgroundApp({ controllers });
  });
  beforeEach(() => {
    events.length = 0;
    return app.reset();
  });
  afterAll(() => app.close());

  /** Sends the same request to a foreground and a background route, and returns the event that both must get. */
  async function sameInBoth(path: string, send: (path: string) => Promise<{ status: number }>): Promise<unknown> {
    expect([(await send(`${path}-now`)).status, (await send(path)).status]).toEqual([201, 201]);
    await app.drain();
    expect(events).toHaveLength(2);
    // Only the JSON of `stableContent` matters, in which undefined is null.
    const [now, later] = events.map((event) => ({ ...event, stableContent: JSON.stringify(event.stableContent) }));
    expect(later).toEqual(now);
    return events[1];
  }

  it.each([
    ['an ordinary payload', '{"action":"opened","issue":{"title":"é 🚀","labels":[],"closed":null}}'],
    ['numbers at the limits of a double', '{"a":[1e308,5e-324,0.1,9007199254740991,1.2345678901234567e30,1e21]}'],
    ['NUL characters', '{"body":"a\\u0000b","\\u0000":1}'],
    ['lone surrogates', '{"body":"\\ud83d and \\uDE80"}'],
    ['text that looks like an escape', '{"body":"\\\\u0000"}'],
    ['a key named json', '{"json":"{}"}'],
    ['a key named __proto__', '{"__proto__":{"admin":true}}'],
    ['a payload that is null', 'null'],
    ['the deepest nesting that is accepted', `${'['.repeat(1000)}1234567890123456${']'.repeat(1000)}`],
  ])('equals the received event, with %s', async (_case, payload) => {
    const id = randomUUID();
    const event = await sameInBoth('/github', (path) => app.github({ id, path, payload }));
    expect(event).toMatchObject({ id, type: 'issues', source: 'github' });
    expect(events[1]?.payload).toEqual(JSON.parse(payload));
  });

  it('keeps every digit of a number that JavaScript would round', async () => {
    const request = { id: randomUUID(), payload: '{"id":12345678901234567891}' };
    const event = await sameInBoth('/github', (path) => app.github({ ...request, path }));
    expect(event).toMatchObject({ payload: { id: '12345678901234567891' } });
  });

  it('keeps an id and a type of the maximum length', async () => {
    const request = { id: 'i'.repeat(255), type: 't'.repeat(255) };
    expect(await sameInBoth('/github', (path) => app.github({ ...request, path }))).toMatchObject(request);
  });

  it.each([
    ['an ordinary aggregate id', 'order-1'],
    ['a long aggregate id with NUL', `\u0000${'a'.repeat(300)}`],
  ])('has the attributes of a CloudEvent with %s', async (_case, aggregateId) => {
    const message = {
      ...orderPlaced(),
      aggregatetype: 'order',
      partitionkey: aggregateId,
      sequence: '9223372036854775807',
      dataversion: 3,
      outboxheaders: '{"tenant":"acme"}',
    };
    expect(await sameInBoth('/events', (path) => app.deliver(message, { path }))).toEqual({
      id: message.id,
      source: '/orders',
      type: 'order.placed',
      payload: message.data,
      headers: { tenant: 'acme' },
      version: 3,
      aggregateType: 'order',
      aggregateId,
      sequence: 9223372036854775807n,
      createdAt: new Date('2026-11-29T12:00:00.000Z'),
    });
  });

  it('has no payload if the CloudEvent has no data', async () => {
    const message = { ...orderPlaced(), data: undefined };
    await sameInBoth('/events', (path) => app.deliver(message, { path }));
    expect(events[1]?.payload).toBeUndefined();
  });

  it('is found in the event log by the id that its sender gave it', async () => {
    const id = randomUUID();
    await app.github({ id, payload: { action: 'closed' } });
    await app.github();
    const log = app.app.get(EventLogService);
    const { events: found } = await log.search({ aggregateType: 'inbox.github', aggregateId: id });
    expect(found).toMatchObject([{ type: 'inbox.github.issues' }]);
    const stored = await log.payload(found[0]?.id ?? '');
    expect(JSON.parse(stored?.payload ?? '')).toMatchObject({ id, payload: { action: 'closed' } });
  });
});
