import {
  type CallHandler,
  Catch,
  Controller,
  type ExecutionContext,
  type Provider,
  UseGuards,
  ValidationPipe,
} from '@nestjs/common';
import { APP_FILTER, APP_GUARD, APP_INTERCEPTOR, APP_PIPE } from '@nestjs/core';
import { EventPattern } from '@nestjs/microservices';
import { AuthGuard } from '@nestjs/passport';
import { ThrottlerGuard, ThrottlerModule } from '@nestjs/throttler';
import { Inbox, InboxEvent, ParkedMessageService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { catchError, type Observable, of, tap } from 'rxjs';
import { describe, expect, it } from 'vitest';
import { FailedMessages } from '../../../libs/outbox/src/brokers/shared/parking/failed-messages.js';
import { ItemSold, Mail, routedTo, type Setup, Stock, sell, useApplications } from './listener-app.js';

const tokenOf = (context: ExecutionContext): string => context.switchToHttp().getRequest().headers.authorization;

class BearerGuard {
  canActivate = (context: ExecutionContext): boolean => tokenOf(context) === 'secret';
}
class PassportGuard extends AuthGuard('jwt') {}
class ClosedGuard {
  canActivate = (): Observable<boolean> => of(false);
}
class HeaderInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    tokenOf(context);
    return next.handle();
  }
}
class CachingInterceptor {
  intercept = (): Observable<string> => of('cached');
}
class SwallowingInterceptor {
  intercept = (_: ExecutionContext, next: CallHandler) => next.handle().pipe(catchError(() => of('failed')));
}
class AccessLogInterceptor {
  intercept = (context: ExecutionContext, next: CallHandler) => next.handle().pipe(tap(() => tokenOf(context)));
}
class TrimPipe {
  transform = (value: string): string => value.trim();
}
@Catch()
class SwallowingFilter {
  catch = (): string => 'failed';
}

@Controller()
class BrokerConsumer {
  calls = 0;

  @EventPattern('items')
  @Inbox('broker')
  async onSold(@InboxEvent(ItemSold) _event: ItemSold): Promise<void> {
    this.calls += 1;
  }
}

const { start, logs } = useApplications();
const OPT_OUT = { globalEnhancers: false };
const HTTP_ONLY = [
  { provide: APP_GUARD, useClass: BearerGuard },
  { provide: APP_GUARD, useClass: ClosedGuard },
  { provide: APP_INTERCEPTOR, useClass: HeaderInterceptor },
  { provide: APP_INTERCEPTOR, useClass: CachingInterceptor },
  { provide: APP_PIPE, useClass: TrimPipe },
];
const BY_NAME = HTTP_ONLY.map((provider) => [provider.useClass.name, provider] as const);

async function deliver(providers: Provider[], setup: Setup = {}, work?: Stock['work']) {
  const app = await start({ outbox: routedTo(['stock']), providers: [Stock, ...providers], ...setup });
  if (work !== undefined) app.get(Stock).work = work;
  await sell(app);
  const { left } = await drain(app);
  return { errors: left.map(({ error }) => error), seen: app.get(Stock).seen };
}

const DELIVERED = { errors: [], seen: ['lamp'] };

describe('global enhancers on a listener', () => {
  it.each(BY_NAME)(
    'apply by default, and the error names %s and the option that disables them',
    async (name, provider) => {
      expect(await deliver([provider])).toEqual({
        errors: [expect.stringMatching(`${name}.*Stock.onSold.*globalEnhancers: false`)],
        seen: [],
      });
    },
  );

  it.each([
    ['ThrottlerGuard', ThrottlerGuard],
    ['PassportGuard', PassportGuard],
  ])('%s is named in the error, and skipped if global enhancers are disabled', async (name, useClass) => {
    const leftWith = async (inbox: Setup['inbox']) => {
      const imports = [ThrottlerModule.forRoot([{ ttl: 60_000, limit: 1 }])];
      const app = await start({
        inbox,
        imports,
        outbox: routedTo(['stock']),
        providers: [Stock, { provide: APP_GUARD, useClass }],
      });
      await sell(app, 3);
      return (await drain(app)).left;
    };
    expect(await leftWith(OPT_OUT)).toEqual([]);
    expect((await leftWith({}))[0]?.error).toContain(name);
  });

  it('are skipped if they are disabled', async () => {
    expect(await deliver(HTTP_ONLY, { inbox: OPT_OUT })).toEqual(DELIVERED);
  });

  it("disabling them keeps the listener's own guards", async () => {
    @UseGuards(ClosedGuard)
    class GuardedMail extends Mail {}
    const { errors } = await deliver([GuardedMail], { inbox: OPT_OUT, outbox: routedTo(['mail', 'stock']) });
    expect(errors).toEqual([expect.stringContaining('Forbidden')]);
  });

  it.each([
    { transform: true, whitelist: true, forbidNonWhitelisted: true },
    { validateCustomDecorators: true, whitelist: true },
    {
      validateCustomDecorators: true,
      transform: true,
      whitelist: true,
      forbidNonWhitelisted: true,
      forbidUnknownValues: true,
    },
  ])('ValidationPipe(%j) leaves the event and the transaction intact', async (options) => {
    expect(await deliver([{ provide: APP_PIPE, useValue: new ValidationPipe(options) }])).toEqual(DELIVERED);
  });

  it("neither a filter nor an interceptor hides the listener's error", async () => {
    const providers = [
      { provide: APP_FILTER, useClass: SwallowingFilter },
      { provide: APP_INTERCEPTOR, useClass: SwallowingInterceptor },
    ];
    const { errors } = await deliver(providers, {}, () => Promise.reject(new Error('empty shelf')));
    expect(errors).toEqual([expect.stringMatching(/Error: empty shelf$/)]);
  });

  it('a failure after the commit is logged, and the event counts as delivered', async () => {
    expect(await deliver([{ provide: APP_INTERCEPTOR, useClass: AccessLogInterceptor }])).toEqual(DELIVERED);
    expect(logs.join()).toContain('AccessLogInterceptor');
  });
});

describe('global enhancers on a redriven message', () => {
  async function park(setup: Setup) {
    const app = await start({ controllers: [BrokerConsumer], ...setup });
    const event = { specversion: '1.0', id: 'e1', source: '/shop', type: 'item.sold', data: { sku: 'lamp' } };
    // Parking reads only these fields of a refusal.
    const refusal = { error: new Error('down'), handler: { consumer: 'broker' }, event } as never;
    const body = Buffer.from(JSON.stringify(event));
    await app
      .get(FailedMessages)
      .decide(refusal, { source: 'items', contentType: 'application/cloudevents+json', headers: {}, body }, false);
    return { parked: app.get(ParkedMessageService), consumer: app.get(BrokerConsumer) };
  }

  it.each(BY_NAME)('%s is named in the error, and the message stays parked', async (name, provider) => {
    const { parked } = await park({ providers: [provider] });
    const report = await parked.redrive().then(() => logs.join(), String);
    expect(await parked.list()).toHaveLength(1);
    expect(report).toMatch(new RegExp(`${name}.*globalEnhancers: false`));
  });

  it('are skipped if they are disabled', async () => {
    const { parked, consumer } = await park({ providers: HTTP_ONLY, inbox: OPT_OUT });
    expect((await parked.redrive()).processed).toHaveLength(1);
    expect(consumer.calls).toBe(1);
  });
});
