import {
  All,
  type ArgumentsHost,
  Controller,
  Get,
  Module,
  Next,
  Post,
  Req,
  Res,
  type Type,
  UseFilters,
  UseGuards,
  Version,
  VersioningType,
} from '@nestjs/common';
import { RouterModule } from '@nestjs/core';
import { RouteConstraints } from '@nestjs/platform-fastify';
import { Inbox, InboxEvent } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { calls, handler, type Program, source, usePrograms } from '../../core/inbox/discovery/handler-app.js';
import { OrderPaid, OrderPlaced, PLATFORMS } from '../../core/inbox/inbox-app.js';

const start = usePrograms();
const paid = (decorators = [Post('stripe')], controller = Controller()) =>
  handler('Paid', [...decorators, Inbox('billing', { source, events: ['invoice.paid'] })], { onClass: [controller] });
const refunded = (decorators = [Post('stripe')], controller = Controller()) =>
  handler('Refunded', [...decorators, Inbox('billing', { source, events: ['charge.refunded'] })], {
    onClass: [controller],
  });
const versions = () => [paid([Post('stripe'), Version('1')]), refunded([Post('stripe'), Version('2')])];

function moduleAt(path: string, controller: Type): Program['imports'] {
  @Module({ controllers: [controller] })
  class Feature {}
  return [Feature, RouterModule.register([{ path, module: Feature }])];
}

describe('an inbox route behind another route on Express', () => {
  @Controller()
  class Both extends refunded() {
    @Post('stripe')
    @Inbox('billing', { source, events: ['invoice.paid'] })
    onPaid() {
      calls.push('Paid');
    }
  }

  it.each<[string, Program]>([
    ['a method of the same controller', { controllers: [Both] }],
    ['another controller', { controllers: [paid(), refunded()] }],
    ['another controller, without enableInboxRoutes', { controllers: [paid(), refunded()], bodyParser: true }],
    ['another spelling of the path', { controllers: [paid([Post()], Controller('/Stripe/')), refunded()] }],
    [
      'a background route with another name',
      { controllers: [handler('Paid', [Post('stripe'), Inbox('audit', { source, background: true })]), refunded()] },
    ],
    ['another version, while versioning is off', { controllers: versions() }],
    ['the path that RouterModule gives it', { controllers: [paid()], imports: moduleAt('stripe', refunded([Post()])) }],
    ['a route with a parameter', { controllers: [paid([Post(':provider')]), refunded()] }],
    ['an ordinary wildcard route', { controllers: [handler('Fallback', [All('*path')]), refunded()] }],
  ])('is refused: %s', async (_, program) => {
    await expect(start(program)).rejects.toThrow(
      /\.take will not get "charge.refunded", because its requests go to (Both.onPaid|Paid.take|Fallback.take)/,
    );
  });

  it.each<[string, Program, string?, object?]>([
    ['it has its own path', { controllers: [paid(), refunded([Post('refunds')])] }, '/refunds'],
    ['it has a second path', { controllers: [paid(), refunded([Post(['stripe', 'refunds'])])] }, '/refunds'],
    ['it precedes the wildcard', { controllers: [refunded(), handler('Fallback', [All('*path')])] }],
    ['the other has another method', { controllers: [handler('Page', [Get('stripe')]), refunded()] }],
    [
      'the other has another host',
      { controllers: [paid(undefined, Controller({ host: 'eu.example.com' })), refunded()] },
    ],
    ['RouterModule gives it a prefix', { controllers: [paid()], imports: moduleAt('eu', refunded()) }, '/eu/stripe'],
    ['its URI has a version', { controllers: versions(), prepare: (app) => app.enableVersioning() }, '/v2/stripe'],
    [
      'a header selects its version',
      {
        controllers: versions(),
        prepare: (app) => app.enableVersioning({ type: VersioningType.HEADER, header: 'version' }),
      },
      '/stripe',
      { version: '2' },
    ],
    [
      'only the other has the global prefix',
      {
        controllers: [paid([Post(':provider')]), refunded()],
        prepare: (app) => app.setGlobalPrefix('api', { exclude: ['stripe'] }),
      },
    ],
    ['the platform is Fastify', { platform: 'fastify', controllers: [paid([Post(':provider')]), refunded()] }],
    [
      "Fastify's constraints tell them apart",
      {
        platform: 'fastify',
        controllers: [paid([Post('stripe'), RouteConstraints({ host: 'eu.example.com' })]), refunded()],
      },
    ],
  ])('gets its events and no error if %s', async (...[, program, path = '/stripe', headers = {}]) => {
    const app = await start(program);
    await app.send(path, 'charge.refunded', headers);
    expect({ errors: app.errors, calls }).toEqual({ errors: [], calls: ['Refunded'] });
  });

  it('is not advised to precede another inbox route, which would then miss its events', async () => {
    await expect(start({ controllers: [paid([All('stripe')]), refunded()] })).rejects.toThrow('in one method');
  });

  it('is not acknowledged by a route that could have passed the request on', async () => {
    const proxy = handler('Proxy', [All('*path')], { parameters: [Req()] });
    const app = await start({ controllers: [proxy, refunded()] });
    expect(await app.send('/stripe', 'charge.refunded')).toMatchObject({ status: 500 });
    expect(await app.send('/other', 'charge.refunded')).toMatchObject({ status: 200 });
  });

  @Controller()
  class WithNext {
    @All('*path')
    pass(@Next() next: () => void) {
      next();
    }
  }
  @Controller()
  class WithRequest {
    @All('*path')
    pass(@Req() request: { next(): void }, @Res() _response: unknown) {
      request.next();
    }
  }
  class PassOn {
    catch(_: unknown, host: ArgumentsHost) {
      host.switchToHttp().getNext()();
    }
  }

  it.each([
    ['@Next()', WithNext],
    ['request.next()', WithRequest],
    ['a filter', handler('Pages', [All('*path'), UseGuards({ canActivate: () => false }), UseFilters(PassOn)])],
  ])('gets its events and no error if the other passes them on with %s', async (_, passing) => {
    const app = await start({ controllers: [passing, refunded()] });
    await app.send('/stripe', 'charge.refunded');
    expect({ errors: app.errors, calls }).toEqual({ errors: [], calls: ['Refunded'] });
  });
});

describe('an inbox route behind another route on NodeAdapter', () => {
  it.each<[string, Program]>([
    ['a route for all methods', { controllers: [handler('Fallback', [All('stripe')]), refunded()] }],
    ['a route for all hosts', { controllers: [paid(), refunded(undefined, Controller({ host: 'eu.example.com' }))] }],
    ['another name of a parameter', { controllers: [paid([Post(':provider')]), refunded([Post(':name')])] }],
  ])('is refused: %s', async (_, program) => {
    await expect(start({ ...program, platform: 'node' })).rejects.toThrow('will not get "charge.refunded"');
  });

  it.each<[string, Program]>([
    ['the other has a parameter', { controllers: [paid([Post(':provider')]), refunded()] }],
    ['the other has a wildcard', { controllers: [handler('Fallback', [All('*path')]), refunded()] }],
    ['the other has another host', { controllers: [paid(undefined, Controller({ host: 'eu.test' })), refunded()] }],
    ['the other differs in case', { controllers: [paid([Post('Stripe')]), refunded()] }],
    [
      'the other has one of its methods',
      { controllers: [handler('Page', [Get('stripe')]), refunded([All('stripe')])] },
    ],
  ])('gets its events and no error if %s', async (_, program) => {
    const app = await start({ ...program, platform: 'node' });
    await app.send('/stripe', 'charge.refunded');
    expect({ errors: app.errors, calls }).toEqual({ errors: [], calls: ['Refunded'] });
  });
});

describe.each(PLATFORMS)('one method for each event type on %s', (platform) => {
  const taking = (name: string, ...classes: Parameters<typeof InboxEvent>) =>
    handler(name, [Post('events'), Inbox('shipping')], { parameters: [InboxEvent(...classes)] });

  it.each([false, true])('is refused with the form that works (own parser: %s)', async (bodyParser) => {
    const controllers = [taking('Placed', OrderPlaced), taking('Paid', OrderPaid)];
    await expect(start({ platform, bodyParser, controllers })).rejects.toThrow('@InboxEvent(A, B) event: A | B');
    const app = await start({ platform, bodyParser, controllers: [taking('Both', OrderPlaced, OrderPaid)] });
    for (const type of ['order.placed', 'order.paid']) await app.send('/events', type);
    expect(calls).toEqual(['Both', 'Both']);
  });
});
