import {
  type CallHandler,
  type ExecutionContext,
  Injectable,
  type NestInterceptor,
  UseInterceptors,
} from '@nestjs/common';
import { InboxService, OnOutboxEvent, type OnOutboxEventOptions, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { from, lastValueFrom } from 'rxjs';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { ItemSold, sell, useApplications } from './listener-app.js';
import { automatic } from './recording-listener.js';

const READ_LIMIT = "select setting::int as ms from pg_settings where name = 'idle_in_transaction_session_timeout'";
const { start } = useApplications();

@Injectable()
class InTransaction implements NestInterceptor {
  constructor(private readonly outbox: OutboxService) {}

  intercept(_: ExecutionContext, next: CallHandler) {
    return from(this.outbox.transaction(() => lastValueFrom(next.handle())));
  }
}

/** The limits that a listener's calls see, on a pool whose only connection has `serverMs`. */
async function limitsOf(options: OnOutboxEventOptions, serverMs = 0, ...interceptors: (typeof InTransaction)[]) {
  const seen = new Set<number>();
  @Injectable()
  @UseInterceptors(...interceptors)
  class Stock {
    constructor(private readonly dataSource: DataSource) {}

    @OnOutboxEvent('stock', ItemSold, options)
    async onSold(): Promise<void> {
      seen.add((await this.dataSource.query(READ_LIMIT))[0].ms);
    }
  }
  const typeOrm = { poolSize: 1, extra: { idle_in_transaction_session_timeout: serverMs } };
  const app = await start({ outbox: automatic(), typeOrm, providers: [Stock] });
  // The second record of a connection is sent together with BEGIN.
  for (const count of [1, 2]) {
    await sell(app, count);
    expect(await drain(app)).toMatchObject({ delivered: count });
  }
  expect(await app.get(DataSource).query(READ_LIMIT)).toEqual([{ ms: serverMs }]);
  return [...seen];
}

describe('the idle time of a transaction', () => {
  it.each<[OnOutboxEventOptions, number]>([
    [{ timeoutMs: 30_000 }, 60_000],
    [{ timeoutMs: 86_400_000, leaseMs: 86_400_000 }, 172_800_000],
    [{ timeoutMs: 20_000, batch: {} }, 50_000],
    [{ timeoutMs: 20_000, batch: { isolate: true } }, 50_000],
  ])('is limited to timeoutMs plus leaseMs in a listener with %j', async (options, ms) => {
    expect(await limitsOf(options)).toEqual([ms]);
  });

  it.each([
    [45_500, 45_500],
    [59_000, 59_000],
    [120_000, 60_000],
    [3_600_000, 60_000],
    [86_400_000, 60_000],
  ])('has the shorter limit if the server has one of %i ms', async (serverMs, ms) => {
    expect(await limitsOf({ timeoutMs: 30_000 }, serverMs)).toEqual([ms]);
  });

  it.each<OnOutboxEventOptions>([{}, { publishTimeoutMs: 20_000 }, { batch: {} }])(
    "keeps the server's limit in a listener with %j",
    async (options) => {
      expect(await limitsOf(options, 3_600_000)).toEqual([3_600_000]);
    },
  );

  it.each<OnOutboxEventOptions>([{}, { batch: {} }])(
    'is not limited if a listener with %j has only joined it',
    async (options) => {
      expect(await limitsOf({ ...options, timeoutMs: 30_000 }, 0, InTransaction)).toEqual([0]);
    },
  );

  it('is not limited for a message of another sender', async () => {
    const app = await start({ inbox: { allowUnsigned: true } });
    const message = { consumer: 'route', event: { id: 'one', type: 'item.sold', payload: {} } };
    const { result } = await app.get(InboxService).process(message, (manager) => manager.query(READ_LIMIT));
    expect(result).toEqual([{ ms: 0 }]);
  });
});
