import { setTimeout as sleep } from 'node:timers/promises';
import { Controller, Scope, UseGuards } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Inbox, RetryLaterError } from 'nestjs-transactional-outbox';
import { EMPTY, NEVER, throwError } from 'rxjs';
import { describe, expect, it } from 'vitest';
import { start } from './custom-server.js';

const SLOW_GUARD = { canActivate: () => sleep(30, true) };

describe.each([
  ['singleton', Scope.DEFAULT],
  ['request-scoped', Scope.REQUEST],
])('in a %s controller, a handler without the inbox that shares a pattern with a guarded one', (_, scope) => {
  it.each([
    ['returns', () => undefined],
    ['fails', () => throwError(() => new Error('metrics are down'))],
    ['completes without a value', () => EMPTY],
    ['never completes', () => NEVER],
  ])('runs once and does not affect the acknowledgement if it %s', async (_, result) => {
    const calls = { before: 0, guarded: 0, after: 0 };
    @Controller({ scope })
    class Handlers {
      @EventPattern<string>('orders')
      before() {
        calls.before += 1;
        return result();
      }

      @EventPattern<string>('orders')
      @Inbox('shipping')
      @UseGuards(SLOW_GUARD)
      guarded() {
        calls.guarded += 1;
        if (calls.guarded < 3) throw new RetryLaterError('not yet', 5);
      }

      @EventPattern<string>('orders')
      after() {
        calls.after += 1;
        return result();
      }
    }
    const { server, parked } = await start({ controllers: [Handlers] });
    const told: string[] = [];
    server.receive(undefined, 'orders', told).catch(() => undefined);
    await expect.poll(() => told).toEqual(['accept']);
    expect(calls).toEqual({ before: 1, guarded: 3, after: 1 });
    expect(await parked.list()).toEqual([]);
  });
});
