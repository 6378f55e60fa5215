import { createHash } from 'node:crypto';
import { Controller, Post, type Type } from '@nestjs/common';
import { ConfigModule, ConfigService } from '@nestjs/config';
import { sign } from '@octokit/webhooks-methods';
import {
  enableInboxRoutes,
  Inbox,
  type InboxConsumerOptions,
  InboxEnvelope,
  type InboxSource,
  type ReceivedEvent,
  snsSource,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { stripeSource } from 'nestjs-transactional-outbox/stripe';
import Stripe from 'stripe';
import { Webhook as Svix } from 'svix';
import { request } from 'undici';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import {
  type InboxApp,
  OTHER_SECRET,
  PLATFORMS,
  SECRET,
  signature,
  startInboxApp,
} from '../../core/inbox/inbox-app.js';
import { createMigratedDatabase } from '../../support/database.js';

const JSON_BODY = { 'content-type': 'application/json' };
const seen: ReceivedEvent[] = [];

function receiver(name: string, source: InboxConsumerOptions['source']): Type {
  @Controller()
  class Receiver {
    @Post(name)
    @Inbox(name, { source, events: ['paid'] })
    receive(@InboxEnvelope() event: ReceivedEvent): void {
      seen.push(event);
    }
  }
  return Receiver;
}

interface Signing {
  readonly type: string;
  readonly secret: string;
  readonly at: Date;
}

interface Sender {
  readonly name: string;
  readonly expires?: boolean;
  source(options: { secret: string[] }): InboxSource;
  encode?(json: string): string;
  sign(body: string, signing: Signing): Promise<Record<string, string>>;
}

const seconds = (at: Date): number => Math.floor(at.getTime() / 1000);
const digest = (text: string): string => createHash('sha256').update(text).digest('hex');
const signForGithub: Sender['sign'] = async (body, { type, secret }) => ({
  'x-github-delivery': 'e1',
  'x-github-event': type,
  'x-hub-signature-256': await sign(secret, body),
});

const SENDERS: Sender[] = [
  {
    name: 'standard',
    expires: true,
    source: standardWebhooksSource,
    sign: async (body, { secret, at }) => ({ 'webhook-id': 'e1', ...signature('e1', body, secret, at) }),
  },
  {
    name: 'svix',
    expires: true,
    source: standardWebhooksSource,
    sign: async (body, { secret, at }) => ({
      'svix-id': 'e1',
      'svix-timestamp': `${seconds(at)}`,
      'svix-signature': new Svix(secret).sign('e1', at, body),
    }),
  },
  {
    name: 'stripe',
    expires: true,
    source: stripeSource,
    sign: async (payload, { secret, at }) => ({
      'stripe-signature': Stripe.webhooks.generateTestHeaderString({ payload, secret, timestamp: seconds(at) }),
    }),
  },
  { name: 'github', source: githubSource, sign: signForGithub },
  {
    name: 'github-form',
    source: githubSource,
    encode: (payload) => `${new URLSearchParams({ payload })}`,
    sign: async (...args) => ({
      ...(await signForGithub(...args)),
      'content-type': 'application/x-www-form-urlencoded',
    }),
  },
  {
    name: 'custom',
    source: () => ({
      verify: ({ headers, body }) => headers['x-digest'] === digest(body + SECRET),
      read: ({ json }) => ({ id: json.id, type: json.type, payload: json, stableContent: json.data }),
    }),
    sign: async (body, { secret }) => ({ 'X-Digest': digest(body + secret) }),
  },
];

const EVENT = {
  id: 'e1',
  type: 'paid',
  action: 'a',
  pending_webhooks: 2,
  data: { object: { id: 'pi_1', name: 'Zoë + 1' } },
};
const DOCUMENTED = { rawBody: false, bodyParser: false, prepare: enableInboxRoutes };

describe.each(PLATFORMS)('webhooks on %s', (platform) => {
  let app: InboxApp;
  beforeAll(async () => {
    const controllers = SENDERS.map(({ name, source }) =>
      receiver(name, {
        inject: [ConfigService],
        useFactory: (config: ConfigService) => source(config.getOrThrow('webhooks')),
      }),
    );
    const webhooks = { secret: ['whsec_BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBB', SECRET] };
    const imports = [ConfigModule.forRoot({ isGlobal: true, ignoreEnvFile: true, load: [() => ({ webhooks })] })];
    app = await startInboxApp({ ...DOCUMENTED, platform, controllers, imports, inbox: { secret: undefined } });
  });
  beforeEach(() => {
    seen.length = 0;
    return app.reset();
  });
  afterAll(() => app.close());

  describe.each(SENDERS)('$name', (sender) => {
    async function send(fields: object = {}, signing: Partial<Signing> = {}, tamper = (body: string) => body) {
      const event = { ...EVENT, ...fields };
      const body = (sender.encode ?? String)(JSON.stringify(event, null, 1));
      const headers = await sender.sign(body, { type: event.type, secret: SECRET, at: new Date(), ...signing });
      const response = await app.post(`/${sender.name}`, tamper(body), { ...JSON_BODY, ...headers });
      return response.headers.get('inbox-outcome') ?? response.status;
    }

    it('a verified event is processed once, even if its delivery fields change', async () => {
      expect([await send(), await send(), await send({ pending_webhooks: 1 })]).toEqual([
        201,
        'duplicate',
        'duplicate',
      ]);
      expect(await send({ action: 'b', data: { object: { id: 'pi_2' } } })).toBe(409);
      expect(seen).toMatchObject([{ id: 'e1', type: 'paid', payload: EVENT }]);
    });

    it('an unverified request is rejected and records nothing', async () => {
      expect(await send({}, {}, (body) => body.replace('pi_1', 'pi_2'))).toBe(401);
      expect(await send({}, { secret: OTHER_SECRET })).toBe(401);
      expect((await app.post(`/${sender.name}`, JSON.stringify(EVENT), JSON_BODY)).status).toBe(401);
      if (sender.expires) expect(await send({}, { at: new Date(Date.now() - 3_600_000) })).toBe(401);
      expect([seen, (await app.counts()).records]).toEqual([[], 0]);
    });

    it('an unsubscribed event type is acknowledged and ignored, and a missing type or excessive nesting gets 400', async () => {
      expect([await send({ type: 'ping' }), await send({ type: '' })]).toEqual(['ignored', 400]);
      expect(await send({ data: JSON.parse('['.repeat(1001) + ']'.repeat(1001)) })).toBe(400);
      expect([seen, (await app.counts()).records]).toEqual([[], 0]);
    });
  });
});

describe.each(PLATFORMS)("routes that use the module's secret on %s", (platform) => {
  let app: InboxApp;
  beforeAll(async () => {
    const plain = receiver('plain', { read: ({ json }) => ({ id: json.id, type: 'paid', payload: json }) });
    app = await startInboxApp({
      ...DOCUMENTED,
      platform,
      controllers: [receiver('events', undefined), plain],
      inbox: { maxBodyBytes: 1000 },
    });
  });
  beforeEach(() => app.reset());
  afterAll(() => app.close());

  const signed = (body: string) => ({ 'webhook-id': 'e1', ...signature('e1', body) });
  const binary = { 'ce-specversion': '1.0', 'ce-id': 'e1', 'ce-source': '/a', 'ce-type': 'paid' };
  const structured = { 'content-type': 'application/cloudevents+json' };
  const event = (fields: object): string =>
    JSON.stringify({ specversion: '1.0', id: 'e1', source: '/a', type: 'paid', ...fields });

  it.each([
    ['a charset', event({ datacontenttype: 'Application/JSON; charset=utf-8', data: 1 }), structured, 1],
    ['text/json data', event({ datacontenttype: 'text/json', data: 1 }), structured, 1],
    ['JSON in base64', event({ datacontenttype: 'application/json', data_base64: 'MQ==' }), structured, 1],
    ['a byte order mark', `\uFEFF${event({ data: 1 })}\r\n`, structured, 1],
    ['a text/json body', '1', { ...binary, 'content-type': 'text/json' }, 1],
    ['no data', '', binary, undefined],
    ['a content type but no data', '', { ...binary, ...JSON_BODY }, undefined],
  ])('accept a CloudEvent with %s', async (_, body, headers, payload) => {
    expect((await app.post('/events', Buffer.from(body), { ...headers, ...signed(body) })).status).toBe(201);
    expect(seen.at(-1)?.payload).toBe(payload);
  });

  it('reject two different id headers', async () => {
    const headers = { ...binary, ...signed(''), 'ce-id': ['e1', 'e2'] };
    const { body } = await request(`${app.url}/events`, { method: 'POST', headers, reset: true });
    expect(await body.text()).toContain('ambiguous');
  });

  it.each([
    ['a numeric id', '{"id":7}', 201],
    ['no id', '{}', 400],
    ['a blank id', '{"id":" "}', 400],
    ['an id that JavaScript would round', '{"id":9007199254740993}', 201],
    ['no object', 'null', 400],
    ['too many bytes', `"${'x'.repeat(1000)}"`, 413],
  ])('validate the event that a source without verify() returns: %s', async (_, body, status) => {
    expect((await app.post('/plain', body, JSON_BODY)).status).toBe(status === 413 ? 413 : 401);
    expect((await app.post('/plain', body, { ...JSON_BODY, ...signed(body) })).status).toBe(status);
  });
});

it.each([
  ['"secret" is missing', { useFactory: () => stripeSource({ secret: undefined }) }],
  ['Receiver.receive could not be created', { inject: [ConfigService], useFactory: githubSource }],
  ['has no "secret"', snsSource()],
])('startup fails: %s', async (message, source) => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await expect(
    startInboxApp({ database, controllers: [receiver('a', source)], inbox: { secret: undefined } }),
  ).rejects.toThrow(message);
});
