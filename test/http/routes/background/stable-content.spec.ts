import { randomUUID } from 'node:crypto';
import {
  DeadLetterService,
  InboxService,
  type ReceivedEvent,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { SECRET, signature } from '../../../core/inbox/inbox-app.js';
import { type BackgroundApp, outcomeOf, route, startBackgroundApp } from './background-app.js';

const TEXT = 'x'.repeat(20_000);
const DATA = { object: { text: TEXT } };
const SOURCES = {
  standard: standardWebhooksSource({ secret: SECRET }),
  whole: standardWebhooksSource({ secret: SECRET, map: (body) => ({ payload: body.data }) }),
  nested: standardWebhooksSource({ secret: SECRET, map: (body) => ({ stableContent: body.data.object }) }),
};

describe('the stable content of a background event', () => {
  let app: BackgroundApp;
  let id: string;
  const events: ReceivedEvent[] = [];

  beforeAll(async () => {
    const controllers = Object.entries(SOURCES).map(([name, source]) =>
      route(name, { source, background: true }, ({ event }) => events.push(event)),
    );
    app = await startBackgroundApp({ controllers });
  });
  beforeEach(() => {
    events.length = 0;
    id = randomUUID();
    return app.reset();
  });
  afterAll(() => app.close());

  async function send(path: string, data: unknown, attempt = 1): Promise<string | number> {
    const body = JSON.stringify({ type: 'paid', attempt, data });
    const headers = { 'content-type': 'application/json', 'webhook-id': id, ...signature(id, body) };
    return outcomeOf(await app.post(path, body, headers));
  }

  async function storedText(): Promise<string> {
    const [row] = await app.database.query('select payload::text from outbox_event');
    return String(row?.payload);
  }

  it.each([
    ['an object', '/standard', DATA, DATA],
    ['a string', '/standard', TEXT, TEXT],
    ['unsuited to jsonb', '/standard', [TEXT, '\0'], [TEXT, '\0']],
    ['the whole payload', '/whole', DATA, DATA],
    ['a nested member', '/nested', DATA, DATA.object],
  ])('is stored once and reaches the method if it is %s', async (_case, path, data, stableContent) => {
    expect([await send(path, data), await send(path, data, 2)]).toEqual([201, 'duplicate']);
    expect((await storedText()).length).toBeLessThan(21_000);
    await app.drain();
    expect(events).toMatchObject([{ stableContent }]);
  });

  it('is stored once and reaches the method if it is small', async () => {
    await send('/standard', { text: 'small' });
    expect((await storedText()).match(/small/g)).toHaveLength(1);
    await app.drain();
    expect(events).toMatchObject([{ stableContent: { text: 'small' } }]);
  });

  it('is not changed by a change to the payload', async () => {
    await send('/whole', DATA);
    await app.drain();
    Object(events[0]?.payload).object.text = '';
    expect(events[0]?.stableContent).toEqual(DATA);
  });

  it('is read from a row that has it beside the payload, and matches a redelivery', async () => {
    await send('/standard', DATA);
    const event = {
      id,
      source: 'HTTP',
      type: 'paid',
      payload: { data: DATA },
      stableContent: DATA,
      headers: {},
      version: 1,
    };
    await app.database.query('update outbox_event set payload = $1', [event]);
    await app.drain();
    expect(events).toEqual([event]);
    const again = await app.app.get(InboxService).process({ consumer: 'standard', event }, async () => undefined);
    expect(again.outcome).toBe('duplicate');
  });

  it('matches a record that has the digest of its placeholder', async () => {
    await send('/standard', DATA);
    const event: ReceivedEvent = JSON.parse(await storedText());
    await app.app.get(InboxService).process({ consumer: 'standard', event }, async () => undefined);
    await app.drain();
    expect(await app.app.get(DeadLetterService).count()).toBe(0);
    await send('/standard', { other: 'content' });
    await app.drain();
    expect([await app.app.get(DeadLetterService).count(), events]).toEqual([1, []]);
  });
});
