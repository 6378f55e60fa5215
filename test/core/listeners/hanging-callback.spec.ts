import { once } from 'node:events';
import {
  type CallHandler,
  type ExecutionContext,
  Injectable,
  type NestInterceptor,
  type Type,
  UseInterceptors,
} from '@nestjs/common';
import {
  afterCommit,
  type HandlerAttempt,
  InboxAttempt,
  InboxService,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { concatMap, from, lastValueFrom } from 'rxjs';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { gate } from '../../support/gate.js';
import { ItemSold, sell, useApplications } from './listener-app.js';
import { automatic } from './recording-listener.js';

const TIMEOUT_MS = 20_000;
const { start, logs } = useApplications();
let stuck = gate();
afterEach(() => {
  vi.useRealTimers();
  stuck = gate();
});

function hang(): Promise<void> {
  stuck.open();
  return gate().opened;
}

@Injectable()
class InTransaction implements NestInterceptor {
  constructor(private readonly outbox: OutboxService) {}

  intercept(_: ExecutionContext, next: CallHandler) {
    return from(this.outbox.transaction(() => lastValueFrom(next.handle())));
  }
}

const hangsAfterwards: NestInterceptor = { intercept: (_, next) => next.handle().pipe(concatMap(hang)) };

interface Scenario {
  readonly options?: OnOutboxEventOptions;
  readonly interceptors?: (Type | NestInterceptor)[];
  readonly events?: number;
  readonly work?: (signal: AbortSignal) => unknown;
}

/** Dispatches the only attempt of a listener that writes, and lets its time pass once it hangs. */
async function dispatchUntilTimeout({
  options,
  interceptors = [],
  events = 1,
  work = () => afterCommit(hang),
}: Scenario) {
  @Injectable()
  @UseInterceptors(...interceptors)
  class Stock {
    constructor(private readonly dataSource: DataSource) {}

    @OnOutboxEvent('stock', ItemSold, { maxAttempts: 1, ...(options ?? { timeoutMs: TIMEOUT_MS }) })
    async onSold(_: unknown, @InboxAttempt() { signal }: HandlerAttempt): Promise<void> {
      await this.dataSource.query('insert into sales default values');
      await work(signal);
    }
  }
  const app = await start({ outbox: { ...automatic(), dispatcher: QUICK_SHUTDOWN }, providers: [Stock] });
  const query = (sql: string) => app.get(DataSource).query(sql);
  await query('create table sales ()');
  await sell(app, events);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  const dispatched = app.get(OutboxDispatcher).dispatchOnce();
  await stuck.opened;
  vi.advanceTimersByTime(TIMEOUT_MS);
  const summary = await dispatched.finally(() => vi.useRealTimers());
  return { ...summary, sales: (await query('select from sales')).length };
}

const QUICK_SHUTDOWN = { schedule: false, shutdownGraceMs: 100 } as const;
const UNFINISHED = /listener committed, but a callback of afterCommit\(\) .* did not finish.* destination="stock"/;

describe('a listener that has committed is delivered, and the failure is logged, if its call then hangs', () => {
  it.each<[string, Scenario]>([
    ['in a callback', {}],
    ['in a callback, without timeoutMs', { options: {} }],
    ['in the callback of a batch of one', { options: { timeoutMs: TIMEOUT_MS, batch: {} } }],
    ['in the callback of a batch', { options: { timeoutMs: TIMEOUT_MS, batch: {} }, events: 3 }],
    ['in the callback of an isolating batch', { options: { batch: { isolate: true } }, events: 3 }],
    ["in a callback that follows an interceptor's transaction", { interceptors: [InTransaction] }],
    ['in an interceptor', { interceptors: [hangsAfterwards], work: () => undefined }],
  ])('%s', async (_, scenario) => {
    const delivered = scenario.events ?? 1;
    expect(await dispatchUntilTimeout(scenario)).toMatchObject({ delivered, retried: 0, dead: 0, sales: 1 });
    expect(logs.filter((line) => /did not finish|abandoned|failed/.test(line))).toEqual([
      expect.stringMatching(UNFINISHED),
    ]);
  });
});

describe('a listener that has not committed at its timeout still fails', () => {
  const untilAborted = (signal: AbortSignal) => Promise.race([hang(), once(signal, 'abort')]);

  it.each<[string, Scenario]>([
    ['if it hangs', { work: hang }],
    ['if it returns when its signal aborts', { work: untilAborted }],
    ['if it is a batch', { options: { timeoutMs: TIMEOUT_MS, batch: {} }, work: hang }],
    [
      'if an interceptor hangs inside the transaction',
      { interceptors: [InTransaction, hangsAfterwards], work: () => undefined },
    ],
  ])('%s', async (_, scenario) => {
    expect(await dispatchUntilTimeout(scenario)).toMatchObject({ delivered: 0, dead: 1, sales: 0 });
    expect(logs.join('\n')).not.toMatch(UNFINISHED);
  });
});

it('a repeated message is a duplicate while the callback of its first delivery hangs', async () => {
  const inbox = (await start({ inbox: { allowUnsigned: true } })).get(InboxService);
  const message = { consumer: 'route', event: { id: 'one', type: 'item.sold', payload: {} } };
  void inbox.process(message, () => afterCommit(hang));
  await stuck.opened;
  expect(await inbox.process(message, hang)).toMatchObject({ outcome: 'duplicate' });
});
