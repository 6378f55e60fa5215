import { type CallHandler, Injectable, type NestInterceptor, UseInterceptors } from '@nestjs/common';
import { InboxTransaction, OnOutboxEvent, OutboxDispatcher, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { catchError, defer, lastValueFrom, type Observable, of } from 'rxjs';
import { EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { gate } from '../../support/gate.js';
import { listening, query } from './batch-app.js';
import { ItemSold, sell, useApplications } from './listener-app.js';

@Injectable()
class InTransaction implements NestInterceptor {
  constructor(private readonly outbox: OutboxService) {}

  intercept(_context: unknown, next: CallHandler): Observable<unknown> {
    return defer(() => this.outbox.transaction(() => lastValueFrom(next.handle())));
  }
}

class IgnoreErrors implements NestInterceptor {
  intercept(_context: unknown, next: CallHandler): Observable<unknown> {
    return next.handle().pipe(catchError(() => of(undefined)));
  }
}

describe.each([
  ['a listener', {}, []],
  ['a batch listener', { batch: {} }, []],
  ['a listener whose errors are ignored', {}, [IgnoreErrors]],
])('%s in the transaction of an interceptor', (_, options, outer) => {
  const { start } = useApplications();

  @Injectable()
  @UseInterceptors(...outer, InTransaction)
  class Sales {
    @OnOutboxEvent('sales', ItemSold, { maxAttempts: 1, ...options })
    async count(@InboxTransaction() manager: EntityManager): Promise<void> {
      await manager.query('insert into sales values (1)');
    }
  }

  it('delivers an event only if that transaction commits', async () => {
    const app = await start({ outbox: listening(), providers: [Sales] });
    await query(app, 'create table sales (id int unique deferrable initially deferred)');
    await sell(app);
    expect(await app.get(OutboxDispatcher).drain()).toMatchObject({ delivered: 1 });
    await sell(app);
    expect(await app.get(OutboxDispatcher).drain()).toMatchObject({ delivered: 0, dead: 1 });
  });

  it('has its writes rolled back, and is retried, if it hangs beyond its timeout', async () => {
    const { opened, open } = gate();
    onTestFinished(open);
    @Injectable()
    @UseInterceptors(...outer, InTransaction)
    class StuckSales {
      calls = 0;

      @OnOutboxEvent('sales', ItemSold, { publishTimeoutMs: 'batch' in options ? 1500 : 400, ...options })
      async count(@InboxTransaction() manager: EntityManager): Promise<void> {
        await manager.query('insert into sales values ($1)', [++this.calls]);
        if (this.calls === 1) await opened;
      }
    }
    const app = await start({ outbox: listening(), providers: [StuckSales] });
    await query(app, 'create table sales (id int)');
    await sell(app);
    expect(await drain(app, { retries: 'now', timeoutMs: 15_000 })).toMatchObject({ retried: 1, delivered: 1 });
    expect(await query(app, 'select id from sales')).toEqual([{ id: 2 }]);
  });
});
