import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { type CallHandler, type ExecutionContext, Injectable, UseGuards, UseInterceptors } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { Min } from 'class-validator';
import {
  AggregateId,
  DeadLetterService,
  DestinationUnavailableError,
  InboxEnvelope,
  NonRetryableError,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxEvent,
  OutboxService,
  type ReceivedEvent,
  ReplayService,
  RetryLaterError,
  receivedEventOf,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { tap } from 'rxjs';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { eventually } from '../../support/eventually.js';
import { ItemSold, routedTo, type Setup, sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

@OutboxEvent('parcel.moved', { aggregate: 'parcel', ordered: true })
class ParcelMoved {
  @AggregateId()
  parcel = 'p1';

  stop = 0;
}

const { start } = useApplications();
const HOUR_MS = 3_600_000;
const RETRY_NOW = { retries: 'now' } as const;

async function startMail(options: OnOutboxEventOptions = {}, setup: Setup = {}) {
  const mail = recordingListener('mail', { transaction: false, ...options });
  const app = await start({ outbox: automatic(), providers: [mail.provider], ...setup });
  return { app, mail };
}

async function emit(app: TestingModule, events: object[], headers?: Record<string, string>): Promise<void> {
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(events, { headers }));
}

describe('a listener without a transaction', () => {
  it('holds no connection: 32 calls run at once while the application holds its whole pool', async () => {
    const { app, mail } = await startMail({ concurrency: 32 }, { inbox: { listenerConcurrency: 1 } });
    const release = mail.block();
    await sell(app, 32);
    const runners = Array.from({ length: 10 }, () => app.get(DataSource).createQueryRunner());
    await Promise.all(runners.map((runner) => runner.connect()));
    try {
      const drained = app.get(OutboxDispatcher).drain();
      await eventually(() => expect(mail.running).toBe(32));
      release();
      expect(await drained).toMatchObject({ delivered: 32 });
    } finally {
      await Promise.all(runners.map((runner) => runner.release()));
    }
  });

  it('uses no listener slot, so it and a transactional listener do not wait for each other', async () => {
    const mail = recordingListener('mail', { transaction: false });
    const stock = recordingListener('stock');
    const providers = [mail.provider, stock.provider];
    const app = await start({ outbox: automatic(), inbox: { listenerConcurrency: 2 }, providers });
    const releases = [mail.block(), stock.block()];
    await sell(app, 4);
    const drained = drain(app);
    await eventually(() => expect([mail.running, stock.running]).toEqual([4, 2]));
    for (const release of releases) release();
    expect(await drained).toMatchObject({ delivered: 8, left: [] });
  });
});

describe('the destination of a listener without a transaction', () => {
  it.each([
    [3, { concurrency: 3, batchesInFlight: 1 }],
    [6, { concurrency: 3 }],
  ])('limits the listener to %i concurrent calls with %j', async (limit, settings) => {
    const { app, mail } = await startMail(settings);
    const release = mail.block();
    await sell(app, 12);
    const drained = drain(app);
    await eventually(() => expect(mail.running).toBeGreaterThanOrEqual(limit));
    release();
    expect(await drained).toMatchObject({ delivered: 12, left: [] });
    expect(mail.mostAtOnce).toBe(limit);
  });

  it('limits the rate of calls', async () => {
    const { app, mail } = await startMail({ rateLimit: { limit: 1, intervalMs: HOUR_MS } });
    await sell(app, 5);
    await app.get(OutboxDispatcher).dispatchOnce();
    await app.get(OutboxDispatcher).dispatchOnce();
    expect(mail.calls).toHaveLength(1);
  });

  it("aborts the listener's signal after publishTimeoutMs, and retries with a new signal", async () => {
    const { app, mail } = await startMail({ publishTimeoutMs: 200, retryBaseMs: HOUR_MS, retryCapMs: HOUR_MS });
    mail.work = async ({ number, signal }) => {
      if (number === 1 && !signal.aborted) await once(signal, 'abort');
      signal.throwIfAborted();
    };
    await sell(app);
    expect(await drain(app, RETRY_NOW)).toMatchObject({ delivered: 1, left: [] });
    expect(mail.calls[0]?.signal.reason).toMatchObject({ name: 'TimeoutError' });
    expect(mail.calls.at(-1)?.signal.aborted).toBe(false);
  });

  it("retries up to maxAttempts, with the backoff in the listener's options", async () => {
    const failedAttempts: number[] = [];
    const backoff = ({ attempt }: { attempt: number }): number => failedAttempts.push(attempt);
    const { app, mail } = await startMail({ maxAttempts: 3, backoff });
    mail.work = () => Promise.reject(new Error('mailbox full'));
    await sell(app);
    const { left } = await drain(app, RETRY_NOW);
    expect(left).toMatchObject([{ state: 'dead', error: expect.stringMatching(/exhausted after 3.*mailbox full/) }]);
    expect(mail.calls.map(({ number }) => number)).toEqual([1, 2, 3]);
    expect(failedAttempts).toEqual([1, 2]);
  });

  it('keeps the order of an aggregate across a failure', async () => {
    const tracking = recordingListener('tracking', { transaction: false }, ParcelMoved);
    const app = await start({ outbox: automatic(), providers: [tracking.provider] });
    tracking.work = async ({ event, number }) => {
      if (Reflect.get(event, 'stop') === 2 && number === 1) throw new Error('no signal');
    };
    const moves = [1, 2, 3].map((stop) => Object.assign(new ParcelMoved(), { stop }));
    await emit(app, moves);
    await drain(app, RETRY_NOW);
    expect(tracking.calls.map(({ event }) => Reflect.get(event, 'stop'))).toEqual([1, 2, 2, 3]);
    expect(tracking.mostAtOnce).toBe(1);
  });

  it('can be routed manually', async () => {
    const { app, mail } = await startMail({}, { outbox: routedTo(['mail']) });
    await sell(app);
    expect(await drain(app)).toMatchObject({ delivered: 1, left: [] });
    expect(mail.calls.map(({ event }) => event)).toStrictEqual([Object.assign(new ItemSold(), { sku: 'lamp' })]);
  });
});

describe('the input of a listener without a transaction', () => {
  it('is validated, and an invalid event becomes a dead letter without a call', async () => {
    // A later release of the class, with a new required field.
    @OutboxEvent('item.sold', { aggregate: 'item' })
    class ItemSold {
      @AggregateId()
      sku!: string;

      @Min(1)
      price!: number;
    }
    const mail = recordingListener('mail', { transaction: false }, ItemSold);
    const app = await start({ outbox: routedTo(['mail'], { maxAttempts: 5 }), providers: [mail.provider] });
    await sell(app);
    const { left } = await drain(app);
    expect(left).toMatchObject([{ state: 'dead', attempts: 1, error: expect.stringContaining('price') }]);
    expect(mail.calls).toEqual([]);
  });

  it("includes injected services and the event's context, so emitted events name that event as their cause", async () => {
    const tenants = new AsyncLocalStorage<string | undefined>();
    const seen: { tenant: string | undefined; envelope: ReceivedEvent }[] = [];
    @Injectable()
    class Shipping {
      constructor(private readonly outbox: OutboxService) {}

      @OnOutboxEvent('shipping', ItemSold, ParcelMoved, { transaction: false })
      async onEvent(event: object, @InboxEnvelope() envelope: ReceivedEvent): Promise<void> {
        seen.push({ tenant: tenants.getStore(), envelope });
        if (event instanceof ItemSold) await this.outbox.transaction(() => this.outbox.emit(new ParcelMoved()));
      }
    }
    const app = await start({
      outbox: automatic(),
      inbox: { aroundHandler: ({ headers }, next) => tenants.run(headers.tenant, next) },
      providers: [Shipping],
    });
    await emit(app, [Object.assign(new ItemSold(), { sku: 'lamp' })], { tenant: 'north', 'correlation-id': 'c1' });
    await drain(app);
    await drain(app);
    const [sold, moved] = seen;
    expect(sold?.tenant).toBe('north');
    expect(moved?.envelope.headers).toMatchObject({ 'correlation-id': 'c1', 'causation-id': sold?.envelope.id });
  });

  it('passes its guards and interceptors first', async () => {
    const steps: string[] = [];
    const guard = { canActivate: () => steps.push('guard') > 1 };
    const interceptor = {
      intercept(context: ExecutionContext, next: CallHandler) {
        steps.push(`before ${receivedEventOf(context)?.type}`);
        return next.handle().pipe(tap(() => steps.push('after')));
      },
    };
    @Injectable()
    @UseGuards(guard)
    @UseInterceptors(interceptor)
    class GuardedMail {
      @OnOutboxEvent('mail', ItemSold, { transaction: false })
      async onSold({ sku }: ItemSold): Promise<void> {
        steps.push(sku);
      }
    }
    const app = await start({ outbox: automatic(), providers: [GuardedMail] });
    await sell(app);
    expect(await drain(app, RETRY_NOW)).toMatchObject({ delivered: 1, left: [] });
    expect(steps).toEqual(['guard', 'guard', 'before item.sold', 'lamp', 'after']);
  });
});

describe('the idempotency key', () => {
  it('is the same for a retry, a redrive and a replay', async () => {
    const { app, mail } = await startMail({ maxAttempts: 2 });
    mail.work = () => (mail.calls.length <= 2 ? Promise.reject(new Error('mailbox full')) : undefined);
    await sell(app);
    await drain(app, RETRY_NOW);
    await app.get(DeadLetterService).redrive({ destination: 'mail' }, byHand);
    await drain(app);
    await app.get(ReplayService).replay({ destination: 'mail', type: 'item.sold' }, byHand);
    await drain(app);
    expect(mail.calls.map(({ number }) => number)).toEqual([1, 2, 1, 1]);
    expect(new Set(mail.calls.map(({ idempotencyKey }) => idempotencyKey)).size).toBe(1);
  });

  it('differs by consumer and by event, and fits in a header', async () => {
    const listeners = [recordingListener('mail', { transaction: false }), recordingListener('stock')];
    const app = await start({ outbox: automatic(), providers: listeners.map(({ provider }) => provider) });
    await sell(app, 2);
    await drain(app);
    const keys = new Set(listeners.flatMap(({ calls }) => calls.map(({ idempotencyKey }) => idempotencyKey)));
    expect([...keys]).toEqual(Array(4).fill(expect.stringMatching(/^[\w-]{43}$/)));
  });
});

describe('the errors of a listener', () => {
  it.each([
    { transaction: false, events: 1 },
    { transaction: false, events: 5 },
    { transaction: true, events: 1 },
  ])('DestinationUnavailableError opens the breaker and spends no attempt: %o', async ({ transaction, events }) => {
    const circuit: string[] = [];
    const hooks = {
      onCircuitOpened: () => void circuit.push('opened'),
      onCircuitClosed: () => void circuit.push('closed'),
    };
    const { app, mail } = await startMail(
      { transaction, maxAttempts: 2, pauseBaseMs: 5, pauseCapMs: 10 },
      { outbox: { ...automatic(), hooks } },
    );
    mail.work = async () => {
      if (mail.calls.length <= events + 5) throw new DestinationUnavailableError('the mail service is down');
    };
    await sell(app, events);
    expect(await drain(app, RETRY_NOW)).toMatchObject({ delivered: events, dead: 0, left: [] });
    expect(new Set(mail.calls.map(({ number }) => number))).toEqual(new Set([1]));
    await eventually(() => expect(circuit).toEqual(['opened', 'closed']));
  });

  it('RetryLaterError defers the event and spends no attempt', async () => {
    const { app, mail } = await startMail({ maxAttempts: 1 });
    mail.work = () => (mail.calls.length <= 2 ? Promise.reject(new RetryLaterError('quota', HOUR_MS)) : undefined);
    await sell(app);
    expect((await drain(app)).left).toMatchObject([{ state: 'waiting', attempts: 0 }]);
    expect(await drain(app, RETRY_NOW)).toMatchObject({ delivered: 1, left: [] });
  });

  it('NonRetryableError makes a dead letter at once', async () => {
    const { app, mail } = await startMail();
    mail.work = () => Promise.reject(new NonRetryableError('no such address'));
    await sell(app);
    const { left } = await drain(app, RETRY_NOW);
    expect(left).toMatchObject([{ state: 'dead', attempts: 1, error: expect.stringContaining('no such address') }]);
  });
});

describe('at shutdown, a listener without a transaction', () => {
  async function startSending(shutdownGraceMs: number) {
    const outbox = { ...automatic(), dispatcher: { schedule: 'loop', shutdownGraceMs } } as const;
    return startMail({}, { outbox });
  }

  it('finishes within the grace period, and is not called again', async () => {
    const { app, mail } = await startSending(20_000);
    const release = mail.block();
    await sell(app);
    await eventually(() => expect(mail.running).toBe(1));
    const closed = app.close().then(() => mail.running);
    const successor = await startMail();
    release();
    expect(await closed).toBe(0);
    expect(mail.calls[0]?.signal.aborted).toBe(false);
    expect(await drain(successor.app)).toMatchObject({ claimed: 0, left: [] });
  });

  it('is aborted after the grace period, and the event spends no attempt and keeps its idempotency key', async () => {
    const { app, mail } = await startSending(20);
    mail.work = ({ signal }) => once(signal, 'abort').then(() => signal.throwIfAborted());
    await sell(app);
    await eventually(() => expect(mail.running).toBe(1));
    await app.close();
    const successor = await startMail();
    await drain(successor.app);
    expect(successor.mail.calls).toMatchObject([{ number: 1, idempotencyKey: mail.calls[0]?.idempotencyKey }]);
  });
});
