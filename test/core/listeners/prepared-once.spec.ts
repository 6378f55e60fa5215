import { Controller, Post, type Provider, UseGuards, UseInterceptors } from '@nestjs/common';
import { APP_GUARD, ExternalContextCreator } from '@nestjs/core';
import { Inbox, InboxGuard, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { afterEach, expect, it, vi } from 'vitest';
import { InboxInterceptor } from '../../../libs/outbox/src/core/inbox/nest/inbox.interceptor.js';
import { ItemSold, Mail, routedTo, sell, useApplications } from './listener-app.js';

const { start } = useApplications();
afterEach(() => void vi.restoreAllMocks());

const OPEN_GUARD = { canActivate: () => true };

@UseGuards(OPEN_GUARD)
class GuardedMail extends Mail {}

class InterceptedMail {
  @OnOutboxEvent('mail', ItemSold)
  @UseInterceptors({ intercept: (_, next) => next.handle() })
  onSold() {
    return undefined;
  }
}

/** An inbox route adds a global guard, which does not concern listeners. */
@Controller()
class Webhooks {
  @Post()
  @Inbox('webhooks')
  receive() {
    return undefined;
  }
}

it('a listener method that is replaced after startup, as by a spy, is called', async () => {
  const app = await start({ outbox: routedTo(['mail']), providers: [Mail] });
  const spy = vi.spyOn(app.get(Mail), 'onSold');
  await sell(app, 2);
  await drain(app);
  expect(spy).toHaveBeenCalledTimes(2);
});

it.each<[string, Provider[], number]>([
  ['no guard or interceptor', [Mail], 0],
  ['a global guard', [Mail, { provide: APP_GUARD, useValue: OPEN_GUARD }], 3],
  ['a guard on its class', [GuardedMail], 3],
  ['an interceptor on its method', [InterceptedMail], 3],
])(
  'a listener with %s is prepared at startup, and runs through only the guards and interceptors that it needs',
  async (_, providers, calls) => {
    const inbox = { allowUnsigned: true };
    const app = await start({ outbox: routedTo(['mail']), inbox, providers, controllers: [Webhooks] });
    const create = vi.spyOn(ExternalContextCreator.prototype, 'create');
    const guard = vi.spyOn(InboxGuard.prototype, 'canActivate');
    const interceptor = vi.spyOn(InboxInterceptor.prototype, 'intercept');
    await sell(app, 3);
    expect((await drain(app)).left).toEqual([]);
    expect([create, guard, interceptor].map(({ mock }) => mock.calls.length)).toEqual([0, calls, calls]);
  },
);
