import {
  Body,
  ClassSerializerInterceptor,
  Controller,
  Post,
  Req,
  UseFilters,
  ValidationPipe,
  VersioningType,
} from '@nestjs/common';
import { APP_GUARD, Reflector } from '@nestjs/core';
import { DocumentBuilder, SwaggerModule } from '@nestjs/swagger';
import { SkipThrottle, ThrottlerGuard, ThrottlerModule } from '@nestjs/throttler';
import { enableInboxRoutes, Inbox, InboxEvent, InboxTransaction } from 'nestjs-transactional-outbox';
import { catchError, of } from 'rxjs';
import { EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type InboxAppOptions,
  OrderPlaced,
  orderPlaced,
  PLATFORMS,
  Shipment,
  signature,
  startInboxApp,
} from '../core/inbox/inbox-app.js';
import { captureLog } from '../support/capture-log.js';
import { AlwaysOkFilter, GLOBAL_JWT, Public, STRICT_VALIDATION, skipHandlers, wrapResponses } from './enhancers.js';

@Controller()
class Receiver {
  @Public()
  @SkipThrottle()
  @Inbox('shipping')
  @Post(['events', 'tenants/:tenant'])
  async ship(@InboxEvent(OrderPlaced) event: OrderPlaced, @InboxTransaction() manager: EntityManager): Promise<void> {
    expect(manager).toBeInstanceOf(EntityManager);
    await manager.insert(Shipment, { orderId: event.orderId });
    if (event.amountCents === 13) throw new Error('the handler failed');
  }

  @Inbox('private')
  @Post('private')
  record(): string {
    return 'recorded';
  }

  @Inbox('lenient', { events: ['other'] })
  @UseFilters(AlwaysOkFilter)
  @Post('lenient')
  ignore(): string {
    return 'recorded';
  }

  @Post('other')
  echo(@Body() body: unknown, @Req() request: { rawBody?: Buffer }): unknown {
    return { body, hasRawBody: request.rawBody !== undefined };
  }
}

const JSON_TYPE = { 'content-type': 'application/json' };

function padded(bytes: number) {
  const message = orderPlaced();
  return { ...message, data: { ...(message.data as object), padding: 'x'.repeat(bytes) } };
}

describe('on an unknown HTTP adapter', () => {
  @Controller()
  class Limited {
    @Inbox('shipping', { maxBodyBytes: 300_000 })
    @Post('events')
    record(): string {
      return 'recorded';
    }
  }

  it('the advice names the size limit, and not enableInboxRoutes()', async () => {
    let warnings: string[] = [];
    const app = await startInboxApp({
      controllers: [Limited],
      inbox: { maxBodyBytes: 200_000 },
      rawBody: false,
      prepare(nest) {
        nest.getHttpAdapter().getType = () => 'other';
        expect(() => enableInboxRoutes(nest)).toThrow(/not "other".*up to 200000 bytes.*request.rawBody/);
        warnings = captureLog('warn');
      },
    });
    onTestFinished(() => app.close());
    const advice = expect.stringMatching(/^(?!.*enableInboxRoutes).*up to 300000 bytes.*request.rawBody/);
    expect(warnings).toEqual([advice]);
    expect(await app.deliver(orderPlaced())).toMatchObject({ status: 503, json: { message: advice } });
  });
});

describe.each(PLATFORMS)('inbox routes on %s', (platform) => {
  async function start(options: Partial<InboxAppOptions>) {
    const app = await startInboxApp({ platform, controllers: [Receiver], ...options });
    onTestFinished(() => app.close());
    return app;
  }
  const startWithOneLine = (options: Partial<InboxAppOptions> = {}) =>
    start({
      rawBody: false,
      bodyParser: false,
      ...options,
      prepare(app) {
        options.prepare?.(app);
        enableInboxRoutes(app);
      },
    });

  it('enableInboxRoutes() accepts the largest default payload in both content modes', async () => {
    const app = await startWithOneLine();
    expect((await app.deliver(padded(1_048_576))).status).toBe(201);
    const { id, type, data } = padded(1_048_576);
    const body = JSON.stringify(data, null, 1);
    const headers = { 'ce-id': id, 'webhook-id': id, 'ce-type': type, 'ce-source': '/o', 'ce-specversion': '1.0' };
    expect((await app.post('/events', body, { ...JSON_TYPE, ...headers, ...signature(id, body) })).status).toBe(201);
    expect((await app.post('/events', '{', { ...JSON_TYPE, ...headers, ...signature(id, '{') })).status).toBe(400);
    expect((await app.post('/events', '{', JSON_TYPE)).status).toBe(401);
    expect((await app.post('/events', 'x', { 'content-type': 'text/plain' })).status).toBe(415);
    expect(() => enableInboxRoutes(app.app)).toThrow('before app.listen()');
  });

  it('enableInboxRoutes() leaves the parser and the limit of other routes unchanged', async () => {
    const app = await startWithOneLine({ inbox: { maxBodyBytes: 3_000_000 } });
    expect((await app.deliver(padded(2_500_000))).status).toBe(201);
    expect((await app.post('/other', '{"a":1}', JSON_TYPE)).json).toEqual({ body: { a: 1 }, hasRawBody: false });
    expect((await app.deliver(orderPlaced(), { path: '/other' })).json?.body).toBeUndefined();
    expect((await app.post('/other', JSON.stringify(padded(1_048_576)), JSON_TYPE)).status).toBe(413);
  });

  it('enableInboxRoutes() works with a prefix, versions, path parameters and an earlier parser', async () => {
    const app = await startWithOneLine({
      bodyParser: true,
      prepare: (nest) =>
        nest.setGlobalPrefix('api').enableVersioning({ type: VersioningType.URI, defaultVersion: '1' }),
    });
    expect((await app.deliver(orderPlaced(), { path: '/api/v1/tenants/7' })).status).toBe(201);
  });

  it('an exception filter cannot turn the rejection of an oversized body into a 2xx response', async () => {
    const app = await startWithOneLine({
      inbox: { maxBodyBytes: 500 },
      prepare: (nest) => nest.useGlobalFilters(new AlwaysOkFilter()),
    });
    expect(await app.deliver(padded(600))).toMatchObject({ status: 500, json: { success: false } });
  });

  it('a global filter cannot acknowledge an unprocessed event', async () => {
    const app = await start({ providers: GLOBAL_JWT, prepare: (nest) => nest.useGlobalFilters(new AlwaysOkFilter()) });
    expect((await app.deliver(orderPlaced(13))).status).toBe(500);
    expect((await app.deliver(orderPlaced(0))).status).toBe(422);
    expect((await app.deliver(orderPlaced(), { path: '/private' })).status).toBe(500);
    expect((await app.deliver(orderPlaced(), { path: '/lenient' })).status).toBe(500);
    expect((await app.post('/other', '{}', JSON_TYPE)).status).toBe(200);
    expect((await app.deliver(orderPlaced())).status).toBe(201);
  });

  it('a global interceptor cannot acknowledge an unprocessed event', async () => {
    const skipping = await start({ prepare: (nest) => nest.useGlobalInterceptors(skipHandlers) });
    expect((await skipping.deliver(orderPlaced())).status).toBe(500);
    const catching = await start({
      prepare: (nest) =>
        nest.useGlobalInterceptors({ intercept: (_, next) => next.handle().pipe(catchError(() => of({}))) }),
    });
    expect((await catching.deliver(orderPlaced(13))).status).toBe(500);
  });

  it.each([true, false])(
    'works with strict pipes (transform: %s), serializers and wrapped responses',
    async (transform) => {
      const app = await start({
        prepare: (nest) =>
          nest
            .useGlobalPipes(new ValidationPipe({ ...STRICT_VALIDATION, transform }))
            .useGlobalInterceptors(wrapResponses, new ClassSerializerInterceptor(new Reflector())),
      });
      const message = padded(1);
      expect((await app.deliver(message)).status).toBe(201);
      expect((await app.deliver(message)).status).toBe(200);
      expect(await app.counts()).toEqual({ shipments: 1, records: 1 });
    },
  );

  it('works with a JWT guard, the throttler and Swagger', async () => {
    const app = await start({
      imports: [ThrottlerModule.forRoot([{ ttl: 60_000, limit: 1 }])],
      providers: [{ provide: APP_GUARD, useClass: ThrottlerGuard }, ...GLOBAL_JWT],
    });
    for (const status of [401, 429]) {
      expect((await app.deliver(orderPlaced(), { path: '/private' })).status).toBe(status);
      expect((await app.deliver(orderPlaced())).status).toBe(201);
    }
    expect(SwaggerModule.createDocument(app.app, new DocumentBuilder().build()).paths).toHaveProperty('/events');
  });
});
