import { All, Controller, type ExceptionFilter, Headers, Next, Post, Res, UseFilters } from '@nestjs/common';
import { enableInboxRoutes, Inbox } from 'nestjs-transactional-outbox';
import { catchError, of } from 'rxjs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type InboxApp, orderPlaced, startInboxApp } from '../core/inbox/inbox-app.js';

const alwaysOk: ExceptionFilter = { catch: (_, host) => host.switchToHttp().getResponse().status(200).json({}) };

@Controller()
class Wildcard {
  @All('*path')
  passOn(@Headers('x-respond') respond: string, @Res() response: { end(): void }, @Next() next: () => void) {
    if (respond) response.end();
    else next();
  }
}

@Controller()
class Receiver {
  @Post('events')
  @Inbox('shipping')
  receive() {
    return {};
  }

  @Post('failing')
  @Inbox('failing')
  fail() {
    throw new Error('The handler failed.');
  }

  @Post('filtered')
  @Inbox('filtered')
  @UseFilters(alwaysOk)
  failWithFilter() {
    throw new Error('The handler failed.');
  }
}

describe.each(['enableInboxRoutes', 'rawBody'])('behind a route with @Next(), with %s', (setup) => {
  let app: InboxApp;

  beforeAll(async () => {
    app = await startInboxApp({
      controllers: [Wildcard, Receiver],
      ...(setup === 'enableInboxRoutes' && { rawBody: false, bodyParser: false }),
      prepare(nest) {
        if (setup === 'enableInboxRoutes') enableInboxRoutes(nest);
        nest.useGlobalFilters(alwaysOk);
        nest.useGlobalInterceptors({
          intercept: (context, next) =>
            context.switchToHttp().getRequest().query.swallow
              ? next.handle().pipe(catchError(() => of({})))
              : next.handle(),
        });
      },
    });
  });
  afterAll(() => app.close());

  it('a global filter cannot acknowledge an event whose handler failed', async () => {
    expect((await app.deliver(orderPlaced(), { path: '/failing' })).status).toBe(500);
  });

  it('a global filter cannot acknowledge an event that was refused', async () => {
    expect((await app.post('/events', '{}', { 'content-type': 'application/json' })).status).toBe(401);
  });

  it('a global interceptor cannot acknowledge an event whose handler failed', async () => {
    expect((await app.deliver(orderPlaced(), { path: '/failing?swallow=yes' })).status).toBe(500);
  });

  it('a processed event and its duplicate are acknowledged', async () => {
    const event = orderPlaced();
    expect([(await app.deliver(event)).status, (await app.deliver(event)).status]).toEqual([201, 200]);
  });

  it('a filter on the method cannot acknowledge a failed event', async () => {
    expect((await app.deliver(orderPlaced(), { path: '/filtered' })).status).toBe(500);
  });

  it('the earlier route keeps its status if it responds itself', async () => {
    expect((await app.post('/events', '{}', { 'x-respond': 'yes' })).status).toBe(200);
  });
});
