import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import type { Type } from '@nestjs/common';
import { ScheduleModule } from '@nestjs/schedule';
import {
  type EmitOptions,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import pg from 'pg';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { watchClaims } from '../../../support/claim-watch.js';
import { cronJobOf, RARELY } from '../../../support/cron.js';
import type { TestDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { type Gate, gate } from '../../../support/gate.js';
import { ModuleHarness } from '../../../support/module-harness.js';
import { startRecordingServer } from '../../../support/recording-server.js';

const harness = new ModuleHarness();
let database: TestDatabase;
let slowWork: Gate;
beforeEach(async () => {
  database = await harness.database();
  slowWork = gate();
});
afterEach(async () => {
  vi.restoreAllMocks();
  slowWork.open();
  await harness.end();
});

/** A listener with an event type of its own. `work` gets the number of the call, from 1. */
function listener(name: string, work?: (call: number) => unknown, options: OnOutboxEventOptions = {}) {
  @OutboxEvent(`${name}.requested`, { aggregate: name, aggregateId: 'id', ordered: name === 'ledger' })
  class Requested {
    id: string = randomUUID();
  }
  class Listener {
    static calls = 0;
    static readonly Event = Requested;

    @OnOutboxEvent(name, Requested, { timeoutMs: 60_000, ...options })
    async onRequested() {
      Listener.calls += 1;
      await work?.(Listener.calls);
    }
  }
  return Listener;
}
type Listener = ReturnType<typeof listener>;

async function start(providers: Type[], options: OutboxRootOptions = {}, idleTimeoutMillis = 200) {
  const module = await harness.start({
    imports: [
      ScheduleModule.forRoot(),
      await harness.typeOrm(database, { extra: { idleTimeoutMillis } }),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: RARELY, wakeUp: false }, ...options }),
    ],
    providers,
  });
  const outbox = module.get(OutboxService);
  const job = cronJobOf(module);
  return {
    module,
    outbox,
    job,
    dispatcher: module.get(OutboxDispatcher),
    tick: () => job.fireOnTick(),
    emit: ({ Event }: Listener, count = 1, emitOptions?: EmitOptions) =>
      outbox.transaction(() =>
        outbox.emit(
          Array.from({ length: count }, () => new Event()),
          emitOptions,
        ),
      ),
  };
}

const untilCalls = (of: Listener, calls: number) => eventually(() => expect(of.calls).toBe(calls));

/** The deliveries are counted, which is a tick's last statement, and the application has no connection left. */
async function expectAsleep(delivered: number): Promise<void> {
  const rows =
    await database.query(`select (select sum(delivered)::int from outbox_destination) as delivered, count(*)::int as connections
      from pg_stat_activity where datname = current_database() and application_name like 'module-test%'`);
  expect(rows).toEqual([{ delivered, connections: 0 }]);
}
const untilAsleep = (delivered: number) => eventually(() => expectAsleep(delivered));

/** The database's clock decides when an event with `delayMs: 1` is due, so the database waits. */
const untilScheduledAreDue = () => database.query('select pg_sleep(0.002)');

function skipTenSeconds(): void {
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + 10_000);
}

describe('the next tick delivers an event', () => {
  it.each<[string, OnOutboxEventOptions, boolean]>([
    ['waits for its rate limit', { rateLimit: { limit: 1, intervalMs: 60_000 } }, false],
    ['hangs', {}, true],
  ])('while another listener %s', async (_, options, hangs) => {
    const newsletter = listener('newsletter', () => hangs && slowWork.opened, options);
    const reset = listener('reset');
    const app = await start([newsletter, reset]);
    await app.emit(newsletter, 2);
    await app.tick();
    await untilCalls(newsletter, hangs ? 2 : 1);
    for (const calls of [1, 2, 3]) {
      await app.emit(reset);
      await app.tick();
      await untilCalls(reset, calls);
    }
  });

  it.each<[string, OnOutboxEventOptions]>([
    ['listener', {}],
    ['batch listener', { batch: { waitMs: 60_000 }, batchesInFlight: 2 }],
  ])('while an earlier call of its %s hangs', async (_, options) => {
    const mail = listener('mail', (call) => call === 1 && slowWork.opened, options);
    const app = await start([mail]);
    for (const calls of [1, 2, 3]) {
      await app.emit(mail);
      await app.tick();
      await untilCalls(mail, calls);
    }
  });

  it('while another endpoint of its destination does not respond', async () => {
    const receiver = await startRecordingServer(async (_, index) => {
      if (index === 0) await slowWork.opened;
      return { status: 204 };
    });
    onTestFinished(() => receiver.close());
    const hook = listener('hook');
    const transport = new HttpTransport({
      url: ({ envelope }) => `${receiver.url}/${envelope.id}`,
      ssrfGuard: false,
      timeoutMs: 60_000,
    });
    const app = await start([], {
      destinations: { customers: { transport, publishTimeoutMs: 60_000, leaseMs: 90_000 } },
      routes: [{ events: [hook.Event], to: ['customers'] }],
    });
    for (const count of [1, 2, 3]) {
      await app.emit(hook);
      await app.tick();
      await eventually(() => expect(receiver.requests).toHaveLength(count));
    }
  });

  it('and its follow-up while an earlier follow-up of its listener hangs beyond the time limit', async () => {
    const audit = listener('audit');
    const mail = listener('mail', (call): unknown => (call === 1 ? slowWork.opened : app.emit(audit)));
    const order = listener('order', (): unknown => app.emit(mail));
    const app = await start([order, mail, audit]);
    await app.dispatcher.drain();
    await app.emit(order);
    await app.tick();
    await untilCalls(mail, 1);
    skipTenSeconds();
    await app.emit(mail);
    await app.tick();
    await untilCalls(mail, 2);
    slowWork.open();
    await untilCalls(audit, 1);
  });

  it('and its follow-up while another listener hangs', async () => {
    const newsletter = listener('newsletter', () => slowWork.opened);
    const mail = listener('mail');
    const order = listener('order', async (): Promise<unknown> => {
      await untilCalls(newsletter, 1);
      return app.emit(mail);
    });
    const app = await start([newsletter, order, mail]);
    await app.emit(newsletter);
    await app.emit(order);
    await app.tick();
    await untilCalls(mail, 1);
  });
});

describe('one tick', () => {
  it('delivers a whole backlog, the scheduled events that are due, and their follow-ups', async () => {
    const mail = listener('mail');
    const order = listener('order', (): unknown => app.emit(mail), { batchSize: 5 });
    const reminder = listener('reminder', (): unknown => app.emit(order));
    const app = await start([reminder, order, mail]);
    await app.emit(order, 40);
    await app.emit(reminder, 3, { delayMs: 1 });
    await untilScheduledAreDue();
    await app.tick();
    await untilCalls(mail, 43);
  });

  it('delivers a scheduled event that becomes due during its work', async () => {
    const mail = listener('mail');
    const order = listener('order', async (): Promise<void> => {
      await app.emit(mail, 1, { delayMs: 1 });
      await untilScheduledAreDue();
    });
    const app = await start([order, mail]);
    await app.emit(order);
    await app.tick();
    await untilCalls(mail, 1);
  });

  it('delivers a scheduled event whose aggregate is locked for a moment', async () => {
    const ledger = listener('ledger');
    const app = await start([ledger]);
    const event = new ledger.Event();
    await app.outbox.transaction(() => app.outbox.emit(event));
    await app.dispatcher.drain();
    await app.outbox.transaction(() => app.outbox.emit(event, { delayMs: 1 }));
    // The server releases the lock as soon as the dispatcher waits for it, so a stalled test process does not prolong it.
    const holder = new pg.Client(database.url);
    await holder.connect();
    await holder.query(
      'begin; set local statement_timeout = 25000; select pg_sleep(0.002) from outbox_aggregate for update',
    );
    const released = holder.query(`do $$ begin
      while not exists (select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))) loop
        perform pg_sleep(0.01);
      end loop;
    end $$; commit`);
    await app.tick();
    await released.finally(() => holder.end());
    await untilCalls(ledger, 2);
  });

  it('gives a batch listener its ordinary and its scheduled events together', async () => {
    const digest = listener('digest', undefined, { batch: {} });
    const app = await start([digest]);
    await app.dispatcher.drain();
    await app.emit(digest, 5, { delayMs: 1 });
    await app.emit(digest, 5);
    await untilScheduledAreDue();
    await app.tick();
    await untilAsleep(10);
    expect(digest.calls).toBe(1);
  });

  it('does not count scheduled events as rounds of follow-ups', async () => {
    const step = listener('step', async (call): Promise<void> => {
      if (call < 30) await app.emit(step, 1, { delayMs: 1 });
      await untilScheduledAreDue();
    });
    const app = await start([step]);
    await app.emit(step);
    await app.tick();
    await untilCalls(step, 30);
  });

  it('ends a follow-up that keeps emitting its own event', async () => {
    const ledger = listener('ledger', (): unknown => app.emit(ledger));
    const order = listener('order', (): unknown => app.emit(ledger));
    const app = await start([order, ledger]);
    await app.dispatcher.drain();
    await app.emit(order);
    await app.tick();
    await eventually(() => expect(ledger.calls).toBeGreaterThan(3));
    skipTenSeconds();
    await eventually(() => expectAsleep(1 + ledger.calls));
  });

  it('returns the claimed follow-ups of an aggregate to the queue at the time limit', async () => {
    const ledger = listener('ledger', (call) => call === 1 && skipTenSeconds());
    const order = listener('order', (): unknown => app.outbox.emit(Array(10).fill(new ledger.Event())));
    const app = await start([order, ledger]);
    await app.dispatcher.drain();
    await app.emit(order);
    await app.tick();
    await untilAsleep(2);
    expect(await database.query('select from outbox_delivery where attempts = 0 and lease_until is null')).toHaveLength(
      9,
    );
  });

  it('ends a follow-up that keeps scheduling its own event while another listener hangs', async () => {
    const newsletter = listener('newsletter', () => slowWork.opened, { transaction: false });
    const reminder = listener('reminder', async (): Promise<void> => {
      await app.emit(reminder, 1, { delayMs: 1 });
      await untilScheduledAreDue();
    });
    const order = listener('order', (): unknown => app.emit(reminder));
    const app = await start([newsletter, order, reminder]);
    await app.dispatcher.drain();
    await app.emit(newsletter);
    await app.emit(order);
    await app.tick();
    await eventually(() => expect(reminder.calls).toBeGreaterThan(1));
    await eventually(() => expectAsleep(1 + reminder.calls));
  });

  it('is skipped while the database has not responded to the one before', async () => {
    const mail = listener('mail');
    const app = await start([mail], {}, 60_000);
    await app.dispatcher.drain();
    await app.emit(mail);
    const watch = watchClaims();
    await Promise.all(Array.from({ length: 10 }, app.tick));
    await untilCalls(mail, 1);
    expect(watch.polls).toBe(1);
  });

  it('ends an endless chain of events, which the next tick continues', async () => {
    const ping = listener('ping', (): unknown => app.emit(pong));
    const pong = listener('pong', (): unknown => app.emit(ping));
    const app = await start([ping, pong]);
    await app.emit(ping);
    for (const _tick of [1, 2]) {
      const before = ping.calls + pong.calls;
      await app.tick();
      await eventually(() => expect(ping.calls + pong.calls).toBeGreaterThan(before + 1));
      await eventually(() => expectAsleep(ping.calls + pong.calls));
      expect(await database.query('select attempts from outbox_delivery')).toEqual([{ attempts: 0 }]);
    }
  });

  it.each([
    ['an event', {}],
    ['a scheduled event', { delayMs: 1 }],
  ])('delivers %s although its first statements fail', async (_, options) => {
    const mail = listener('mail');
    const app = await start([mail]);
    await app.dispatcher.drain();
    await app.emit(mail, 1, options);
    await untilScheduledAreDue();
    const error = new Error('the database is waking up');
    vi.spyOn(pg.Pool.prototype, 'connect').mockRejectedValueOnce(error).mockRejectedValueOnce(error);
    await app.tick();
    await untilCalls(mail, 1);
  });

  it('sends at most three statements for 20 idle listeners', async () => {
    const app = await start(
      Array.from({ length: 20 }, (_, index) => listener(`idle${index}`)),
      {},
      60_000,
    );
    await app.dispatcher.drain();
    const query = vi.spyOn(pg.Client.prototype, 'query');
    await app.tick();
    await eventually(() => {
      expect(query).toHaveBeenCalled();
      expect(query.mock.settledResults.filter(({ type }) => type === 'incomplete')).toEqual([]);
    });
    expect(query.mock.calls.length).toBeLessThanOrEqual(3);
  });
});

it('between ticks, nothing is delivered or retried, and no connection is used', async () => {
  const failing = listener('failing', () => Promise.reject(new Error('as told')), { backoff: () => 500 });
  const mail = listener('mail');
  const app = await start([failing, mail]);
  await app.emit(failing);
  await app.emit(mail);
  await app.tick();
  await untilAsleep(1);
  const failures = failing.calls;

  await app.emit(mail);
  await app.emit(mail, 1, { delayMs: 1 });
  const connect = vi.spyOn(pg.Pool.prototype, 'connect');
  await eventually(async () =>
    expect(await database.query('select from outbox_delivery where available_at > now()')).toEqual([]),
  );
  await untilAsleep(1);
  expect(connect.mock.contexts.filter((pool) => Object(pool).options.application_name?.endsWith(':outbox'))).toEqual(
    [],
  );
  expect([mail.calls, failing.calls]).toEqual([1, failures]);

  await app.tick();
  await untilCalls(mail, 3);
  await eventually(() => expect(failing.calls).toBeGreaterThan(failures));
});

it("a tick that a request fires gives that request's context to no listener", async () => {
  const tenant = new AsyncLocalStorage<string>();
  onTestFinished(() => tenant.disable());
  const seen: unknown[] = [];
  const mail = listener('mail', () => seen.push(tenant.getStore()));
  const order = listener('order', (): unknown => {
    seen.push(tenant.getStore());
    return tenant.run('globex', () => app.emit(mail));
  });
  const app = await start([order, mail]);
  await app.emit(order);
  await tenant.run('acme', app.tick);
  await untilCalls(mail, 1);
  expect(seen).toEqual([undefined, undefined]);
});

it('the job can be stopped and started', async () => {
  const mail = listener('mail');
  const app = await start([mail], { dispatcher: { schedule: '* * * * * *' } });
  await app.emit(mail);
  await untilCalls(mail, 1);
  await app.job.stop();
  await untilAsleep(1);
  await app.emit(mail);
  const missedTick = app.job.nextDate().toMillis();
  await eventually(() => expect(Date.now()).toBeGreaterThan(missedTick));
  await untilAsleep(1);
  expect(mail.calls).toBe(1);
  app.job.start();
  await untilCalls(mail, 2);
});

it('overlapping ticks stay within the concurrency', async () => {
  const calls = { running: 0, most: 0 };
  const work = async (): Promise<void> => {
    calls.most = Math.max(calls.most, ++calls.running);
    await app.tick();
    await eventually(() => expect(calls.most).toBeGreaterThan(1));
    await database.query('select pg_sleep(0.02)');
    calls.running -= 1;
  };
  const mail = listener('mail', work, { concurrency: 2, batchesInFlight: 1, batchSize: 2, transaction: false });
  const app = await start([mail]);
  await app.emit(mail, 20);
  await app.tick();
  await untilCalls(mail, 20);
  expect(calls.most).toBe(2);
});

it('a shutdown lets the running call finish, and neither a follow-up nor a late tick starts another', async () => {
  const mail = listener('mail');
  const order = listener('order', (): unknown => slowWork.opened.then(() => app.emit(mail)));
  // At this point of the shutdown, the dispatcher accepts drain() again.
  class SlowToClose {
    async onModuleDestroy(): Promise<void> {
      await app.tick();
      await eventually(() => expectAsleep(1 + mail.calls));
    }
  }
  const app = await start([order, mail, SlowToClose]);
  await app.dispatcher.drain();
  await app.emit(order);
  await app.tick();
  await untilCalls(order, 1);
  const closed = app.module.close();
  await eventually(() => expect(app.job.isActive).toBe(false));
  slowWork.open();
  await closed;
  expect(await database.query('select destination, attempts from outbox_delivery')).toEqual([
    { destination: 'mail', attempts: 0 },
  ]);
});

describe('drain() beside a cron schedule', () => {
  it('works inside a listener', async () => {
    const mail = listener('mail');
    let mailsAfterDrain = 0;
    const work = async (): Promise<void> => {
      await app.emit(mail);
      await app.dispatcher.drain();
      mailsAfterDrain = mail.calls;
    };
    const order = listener('order', work, { transaction: false });
    const app = await start([order, mail]);
    await app.dispatcher.drain();
    await app.emit(order);
    await app.tick();
    await eventually(() => expect(mailsAfterDrain).toBe(1));
  });

  it.each(['a tick', 'another drain()'])('does not wait for the slow event of %s', async (caller) => {
    const mail = listener('mail', (call) => call === 1 && slowWork.opened, {
      concurrency: 1,
      batchesInFlight: 1,
      batchSize: 1,
    });
    const app = await start([mail]);
    await app.emit(mail);
    void (caller === 'a tick' ? app.tick() : app.dispatcher.drain());
    await untilCalls(mail, 1);
    await app.emit(mail);
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
  });
});
