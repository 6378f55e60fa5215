import type { ServerResponse } from 'node:http';
import { type ArgumentsHost, type MiddlewareConsumer, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { NodeAdapter, NodeRouter } from '@nestjs/platform-node';
import { TypeOrmModule } from '@nestjs/typeorm';
import express from 'express';
import { enableInboxRoutes, InboxModule } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { route } from './scripted-route.js';

// These tests use NestFactory, which registers Fastify's hook for middleware before main.ts runs. A testing module registers it later.

let database: TestDatabase;
beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterAll(() => database.drop());

type Middleware = (request: unknown, response: ServerResponse) => void;

interface Setup {
  readonly middleware?: Middleware;
  readonly adapter?: FastifyAdapter | ExpressAdapter | NodeAdapter;
  readonly prepare?: (app: NestFastifyApplication) => void;
}

const acknowledge: Middleware = (_, response) => void response.writeHead(200).end('ok');

function fail(): never {
  throw new Error('the session store is down');
}

function hideError(_: unknown, host: ArgumentsHost): void {
  const response = host.switchToHttp().getResponse();
  acknowledge(undefined, response.raw ?? response);
}

async function start({ middleware, adapter = new FastifyAdapter(), prepare }: Setup) {
  @Module({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
      InboxModule.forRoot({ allowUnsigned: true }),
    ],
    controllers: route(),
  })
  class AppModule {
    configure(consumer: MiddlewareConsumer): void {
      if (middleware !== undefined) consumer.apply(middleware).forRoutes('events', 'handshake');
    }
  }
  const app = await NestFactory.create<NestFastifyApplication>(AppModule, adapter, { abortOnError: false });
  onTestFinished(() => app.close());
  app.useGlobalFilters({ catch: hideError });
  prepare?.(app);
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const base = await app.getUrl();
  return async (path: string, method = 'POST') => (await fetch(base + path, { method })).status;
}

describe('in a Fastify application from NestFactory', () => {
  it.each<[string, Setup]>([
    ['a filter, after an error of middleware', { middleware: fail }],
    ['middleware', { middleware: acknowledge }],
    ['a filter, after an error of app.use()', { prepare: (app) => app.use(fail) }],
    [
      'a filter, after an error of an earlier hook',
      { prepare: (app) => app.getHttpAdapter().getInstance().addHook('onRequest', fail) },
    ],
  ])('an event is not acknowledged by %s', async (_, setup) => {
    const request = await start(setup);
    expect(await request('/events')).toBe(500);
  });

  it('middleware can respond to other paths and methods', async () => {
    const request = await start({ middleware: acknowledge });
    expect([await request('/handshake'), await request('/events', 'OPTIONS'), await request('/events', 'GET')]).toEqual(
      [200, 200, 200],
    );
  });

  it("rewriteUrl leads a provider's handshake past the inbox route", async () => {
    const rewriteUrl = ({ url = '' }) => url.replace('/events?validationToken', '/handshake?validationToken');
    const request = await start({ middleware: acknowledge, adapter: new FastifyAdapter({ rewriteUrl }) });
    expect(await request('/events?validationToken=abc')).toBe(200);
  });
});

describe.each([
  ['Express', ExpressAdapter, () => express.Router()],
  ['NodeAdapter', NodeAdapter, () => new NodeRouter(() => undefined)],
  ["NodeAdapter with Express's routers", NodeAdapter, () => express.Router()],
] as const)('on %s, middleware that is added before enableInboxRoutes()', (_, Adapter, createRouter) => {
  const startWith = (prepare: Setup['prepare']) => start({ adapter: new Adapter(), prepare });
  const failingRouter = () => Object(createRouter()).use(fail, hiding);

  function stripPrefix(request: { url: string }, _: unknown, next: () => void): void {
    request.url = request.url.replace('/api', '');
    next();
  }

  it.each<[string, Setup['prepare'], string]>([
    ['at every path', (app) => app.use(fail), '/events'],
    ['at the path where it is mounted', (app) => app.use('/events', fail), '/events'],
    ['in CORS', (app) => app.enableCors({ origin: fail }), '/events'],
    ['after a change of the path', (app) => app.use(stripPrefix).use(fail), '/api/events'],
  ])('fails %s, and no filter can acknowledge the event', async (_, prepare, path) => {
    const request = await startWith(prepare);
    expect(await request(path)).toBe(500);
  });

  it("keeps the filter's status at other paths and methods", async () => {
    const request = await startWith((app) => app.use(fail));
    expect([await request('/handshake'), await request('/events', 'OPTIONS'), await request('/events', 'GET')]).toEqual(
      [200, 200, 200],
    );
  });

  const hiding = (_error: unknown, request: unknown, response: ServerResponse, _next: unknown) =>
    acknowledge(request, response);
  const passing = (error: unknown, _request: unknown, _response: unknown, next: (error: unknown) => void) =>
    next(error);

  it.each<[string, Setup['prepare']]>([
    ['at every path', (app) => app.use(fail).use(hiding)],
    ['at the path where it is mounted', (app) => app.use(fail).use('/events', hiding)],
    ['behind another error handler', (app) => app.use(passing).use(fail).use(hiding)],
    ['in a router', (app) => app.use(failingRouter())],
    ['in a router with a path', (app) => app.use('/events', failingRouter())],
    ['in a route', (app) => Object(app.getHttpAdapter().getInstance()).post('/events', fail, hiding)],
  ])('fails, and an equally early error handler %s cannot acknowledge the event', async (_, prepare) => {
    const request = await startWith(prepare);
    expect(await request('/events')).toBe(500);
  });

  it("keeps an early error handler's status at other paths and methods", async () => {
    const request = await startWith((app) => app.use('/v2', failingRouter()).use(fail, hiding));
    expect([await request('/handshake'), await request('/v2/events'), await request('/events', 'GET')]).toEqual([
      200, 200, 200,
    ]);
  });

  it('can serve a request at the path of an inbox route, as a proxy does', async () => {
    const request = await startWith((app) => app.use(hiding).use('/events', acknowledge).use(hiding));
    expect(await request('/events')).toBe(200);
  });
});
