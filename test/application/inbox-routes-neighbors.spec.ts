import { gzipSync } from 'node:zlib';
import {
  All,
  Body,
  Controller,
  Get,
  type INestApplication,
  type MiddlewareConsumer,
  Module,
  Next,
  Post,
  Req,
  RequestMethod,
  Res,
  Version,
  type VersioningOptions,
  VersioningType,
} from '@nestjs/common';
import express from 'express';
import { enableInboxRoutes, Inbox } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type InboxApp,
  type InboxAppOptions,
  orderPlaced,
  signature,
  startInboxApp,
  structured,
} from '../core/inbox/inbox-app.js';

type Headers = Record<string, string>;
type Request = { headers: Headers; body?: unknown; rawBody?: Buffer; version?: string };
type Response = { json(body: unknown): void };
type Target = { path: string; headers?: Headers };

const JSON_TYPE = { 'content-type': 'application/json' };

function ordinary(options: object, path = '', route = Post) {
  @Controller(options)
  class Ordinary {
    @route(path)
    echo(@Body() body: unknown, @Req() request: Request): unknown {
      return { body, hasRawBody: request.rawBody !== undefined };
    }
  }
  return Ordinary;
}

function inbox(options: object, path = '', route = Post) {
  @Controller(options)
  class Receiver {
    @Inbox('shipping')
    @route(path)
    receive(): void {
      // Recording the event is its only effect.
    }
  }
  return Receiver;
}

function inheriting(base: ReturnType<typeof ordinary>, options: object) {
  @Controller(options)
  class Subclass extends base {}
  return Subclass;
}

const respondIfAsked = (request: Request, response: Response, next: () => void) =>
  request.headers['x-respond'] ? response.json({ cached: true }) : next();

async function startOn(options: InboxAppOptions, enable = enableInboxRoutes): Promise<InboxApp> {
  const app = await startInboxApp({
    rawBody: false,
    bodyParser: false,
    ...options,
    prepare(nest) {
      enable(nest);
      nest.getHttpAdapter().getInstance().set?.('trust proxy', true);
      nest.use(respondIfAsked);
      options.prepare?.(nest);
    },
  });
  onTestFinished(() => app.close());
  return app;
}

async function responsesOf(app: InboxApp, { path, headers }: Target) {
  const requests: [string, Headers][] = [
    ['{"id":12345678901234567890}', {}],
    ['{', {}],
    [JSON.stringify({ padding: 'x'.repeat(200_000) }), {}],
    ['text', { 'content-type': 'text/plain' }],
    ['{}', { 'x-respond': 'yes' }],
  ];
  const responses = [];
  for (const [body, more] of requests) {
    const { status, text } = await app.post(path, body, { ...JSON_TYPE, ...headers, ...more });
    responses.push({ status, text: text.slice(0, 200) });
  }
  return responses;
}

const large = () => ({ ...orderPlaced(), data: { padding: 'x'.repeat(200_000) } });
const versioning = (options: VersioningOptions) => (app: INestApplication) => app.enableVersioning(options);
const BY_HEADER = { type: VersioningType.HEADER, header: 'x-version' } as const;
const version = (value: string): Target => ({ path: '/hooks', headers: { 'x-version': value } });
const host = (value: string): Target => ({ path: '/hooks', headers: { 'x-forwarded-host': value } });
const versions = () => [ordinary({ path: 'hooks', version: '1' }), inbox({ path: 'hooks', version: '2' })];
const LITERAL = { path: '/hooks/subscriptions' };
const PROVIDER = { path: '/hooks/stripe' };
const Base = ordinary({ path: 'base' });

@Controller('hooks')
class MethodVersions {
  @Inbox('shipping')
  @Version('2')
  @Post()
  receive(): void {
    // Recording the event is its only effect.
  }

  @Post()
  echo(@Body() body: unknown): unknown {
    return { body };
  }
}

const CASES: [string, InboxAppOptions, Target, Target][] = [
  [
    'an earlier path',
    { controllers: [ordinary({}, 'hooks/subscriptions'), inbox({}, 'hooks/:provider')] },
    LITERAL,
    PROVIDER,
  ],
  [
    'a wildcard and a global prefix',
    {
      controllers: [ordinary({}, 'hooks/admin/*rest', All), inbox({}, 'hooks/*rest', All)],
      prepare: (app) => app.setGlobalPrefix('api'),
    },
    { path: '/api/hooks/admin/a' },
    { path: '/api/hooks/stripe/a?b=c' },
  ],
  [
    'a route outside Nest',
    {
      controllers: [inbox({}, 'hooks/:provider')],
      prepare(app) {
        const instance = app.getHttpAdapter().getInstance();
        instance.post('/hooks/:any', (_request: Request, _response: Response, next: () => void) => next());
        instance.post(LITERAL.path, (request: Request, response: Response) => response.json({ body: request.body }));
      },
    },
    LITERAL,
    PROVIDER,
  ],
  [
    'a mounted router',
    {
      controllers: [inbox({}, 'hooks/:provider')],
      prepare(app) {
        const router = express.Router().post('/subscriptions', express.json(), (request, response) => {
          response.json({ body: request.body });
        });
        app.use('/hooks', router);
      },
    },
    LITERAL,
    PROVIDER,
  ],
  [
    'URI versions',
    {
      controllers: [ordinary({}, 'hooks/subscriptions'), inbox({ version: ['1', '2'] }, 'hooks/:provider')],
      prepare: versioning({ type: VersioningType.URI, defaultVersion: '1' }),
    },
    { path: '/v1/hooks/subscriptions' },
    { path: '/v2/hooks/subscriptions' },
  ],
  ['header versions', { controllers: versions(), prepare: versioning(BY_HEADER) }, version('1'), version('2')],
  [
    'a method version before the default version',
    { controllers: [MethodVersions], prepare: versioning({ ...BY_HEADER, defaultVersion: '1' }) },
    version('1'),
    version('2'),
  ],
  [
    'media type versions',
    { controllers: versions().reverse(), prepare: versioning({ type: VersioningType.MEDIA_TYPE, key: 'v=' }) },
    { path: '/hooks', headers: { accept: 'application/json;v=1' } },
    { path: '/hooks', headers: { accept: 'application/json;v=2' } },
  ],
  [
    'custom versions',
    {
      controllers: versions(),
      prepare: versioning({
        type: VersioningType.CUSTOM,
        extractor: (request) => (request as Request).headers['x-version'] ?? '',
      }),
    },
    version('1'),
    version('2'),
  ],
  [
    'a host of the ordinary route',
    { controllers: [ordinary({ path: 'hooks', host: ':tenant.app.test' }), inbox({ path: 'hooks' })] },
    host('a.app.test'),
    host('hooks.test'),
  ],
  [
    'a host of the inbox route',
    { controllers: [inbox({ path: 'hooks', host: 'hooks.test' }), ordinary({ path: 'hooks' })] },
    host('app.test'),
    host('hooks.test'),
  ],
  [
    'a method that controllers of different versions inherit',
    {
      controllers: [
        inheriting(Base, { path: 'other', version: '2' }),
        inheriting(Base, { path: 'hooks', version: '1' }),
        inbox({ path: 'hooks', version: '2' }),
      ],
      prepare: versioning(BY_HEADER),
    },
    version('1'),
    version('2'),
  ],
];

describe.each(['express', 'node'] as const)('enableInboxRoutes() on %s', (platform) => {
  const start: typeof startOn = (options, enable) => startOn({ ...options, platform }, enable);

  // As on Fastify, a mounted router counts as middleware on NodeAdapter.
  const cases = CASES.filter(([name]) => platform === 'express' || name !== 'a mounted router');

  it.each(cases)('tells an ordinary route from an inbox route with %s', async (_, options, other, receiver) => {
    const app = await start(options);
    const without = await start({ ...options, database: app.database }, () => undefined);
    const expected = await responsesOf(without, other);
    expect(expected[0]?.status).toBeLessThan(300);
    expect(await responsesOf(app, other)).toEqual(expected);

    expect((await app.deliver(large(), receiver)).status).toBeLessThan(300);
    expect((await app.counts()).records).toBe(1);
    const headers = { ...receiver.headers, 'x-respond': 'yes' };
    expect((await app.deliver(orderPlaced(), { ...receiver, headers })).status).toBe(500);
  });

  it.each(['jsonParser', 'jsonParser2'])(
    'reads the body ahead of an earlier parser with the name %s',
    async (value) => {
      // A bundler adds the digit.
      const parser = Object.defineProperty(express.json({ type: '*/*' }), 'name', { value });
      const app = await start({ controllers: [inbox({}, 'hooks')] }, (nest) => enableInboxRoutes(nest.use(parser)));
      expect((await app.deliver(large(), { path: '/hooks' })).status).toBe(201);
    },
  );

  it('leaves an earlier GET route alone if the inbox route accepts all methods', async () => {
    const app = await start({ controllers: [ordinary({}, 'hooks', Get), inbox({}, 'hooks', All)] });
    expect((await fetch(`${app.url}/hooks`, { headers: { 'x-respond': 'yes' } })).status).toBe(200);
    expect((await app.deliver(large(), { path: '/hooks' })).status).toBeLessThan(300);
  });

  it("follows the router's choice if an inbox route precedes an ordinary route, behind middleware for its method", async () => {
    @Module({})
    class WithMiddleware {
      configure(consumer: MiddlewareConsumer): void {
        consumer.apply(respondIfAsked).forRoutes({ path: 'hooks/subscriptions', method: RequestMethod.POST });
      }
    }
    const controllers = [inbox({}, 'hooks/:provider'), ordinary({}, 'hooks/subscriptions')];
    const app = await start({ controllers, imports: [WithMiddleware] });
    expect((await app.deliver(large(), LITERAL)).status).toBe(201);
    // NodeAdapter prefers the more specific route.
    expect((await app.counts()).records).toBe(platform === 'express' ? 1 : 0);
  });

  it('serves an inbox route whose version is chosen by later middleware', async () => {
    const app = await start({
      controllers: versions(),
      prepare(nest) {
        const extractor = (request: unknown) => ((request as Request).version as string).trim();
        nest.enableVersioning({ type: VersioningType.CUSTOM, extractor });
        nest.use((request: Request, _: Response, next: () => void) => {
          request.version = '2';
          next();
        });
      },
    });
    expect((await app.deliver(large(), { path: '/hooks' })).status).toBe(201);
  });

  it('serves an inbox route behind a route that passes requests on', async () => {
    @Controller()
    class PassOn {
      @All('*path')
      passOn(@Next() next: () => void): void {
        next();
      }
    }
    const app = await start({ controllers: [PassOn, inbox({}, 'events')] });
    expect((await app.deliver(large())).status).toBe(201);
  });

  it('serves an inbox route behind a route with the same path that responds to handshakes', async () => {
    @Controller()
    class Handshake {
      @Post('events')
      greet(@Req() request: Request, @Res() response: Response, @Next() next: () => void): void {
        if (request.headers['x-handshake']) response.json({});
        else next();
      }
    }
    const app = await start({ controllers: [Handshake, inbox({}, 'events')] });
    expect((await app.post('/events', '{}', { ...JSON_TYPE, 'x-handshake': 'yes' })).status).toBeLessThan(300);
    expect((await app.deliver(large())).status).toBe(201);
    expect((await app.counts()).records).toBe(1);
  });

  it('leaves a parameter that cannot be decoded to the router', async () => {
    const app = await start({ controllers: [inbox({}, 'hooks/:provider')] });
    expect((await app.deliver(orderPlaced(), { path: '/hooks/%FF' })).status).toBe(400);
  });

  it('keeps the raw body if middleware changes the version to that of an inbox route', async () => {
    const app = await start({
      controllers: [ordinary({ path: 'events', version: '1' }), inbox({ path: 'events', version: '2' })],
      prepare(nest) {
        const extractor = (request: unknown) => (request as Request).version ?? '1';
        nest.enableVersioning({ type: VersioningType.CUSTOM, extractor });
        nest.use(express.json(), (request: Request, _: Response, next: () => void) => {
          request.version = '2';
          next();
        });
      },
    });
    expect((await app.deliver(large())).status).toBe(201);
    for (const encoding of ['identity', 'gzip']) {
      const { id, type, data } = orderPlaced();
      const body = JSON.stringify(data, null, 1);
      const attributes = { 'ce-id': id, 'webhook-id': id, 'ce-type': type, 'ce-source': '/o', 'ce-specversion': '1.0' };
      const headers = { ...JSON_TYPE, ...attributes, ...signature(id, body), 'content-encoding': encoding };
      expect((await app.post('/events', encoding === 'gzip' ? gzipSync(body) : body, headers)).status).toBe(201);
    }
    expect((await app.post('/events', structured(orderPlaced()), JSON_TYPE)).status).toBe(401);
  });

  it('does not let middleware acknowledge a request whose version it has changed to that of an inbox route', async () => {
    const app = await start({
      controllers: [ordinary({ path: 'events', version: '1' }), inbox({ path: 'events', version: '2' })],
      prepare(nest) {
        const extractor = (request: unknown) => (request as Request).version ?? '1';
        nest.enableVersioning({ type: VersioningType.CUSTOM, extractor });
        nest.use('/events', express.json(), (request: Request, response: Response) => {
          request.version = String(request.headers['x-sender-version']);
          response.json({});
        });
      },
    });
    const post = async (version: string) =>
      (await app.post('/events', '{}', { ...JSON_TYPE, 'x-sender-version': version })).status;
    expect([await post('1'), await post('2')]).toEqual([200, 500]);
  });
});
