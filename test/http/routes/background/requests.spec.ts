import { randomUUID } from 'node:crypto';
import {
  type CallHandler,
  Controller,
  type ExecutionContext,
  HttpCode,
  Post,
  UseGuards,
  UseInterceptors,
} from '@nestjs/common';
import { Inbox, InboxEnvelope, type ReceivedEvent } from 'nestjs-transactional-outbox';
import { PostgresQueryRunner } from 'typeorm/driver/postgres/PostgresQueryRunner.js';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { orderPlaced, PLATFORMS } from '../../../core/inbox/inbox-app.js';
import { eventually } from '../../../support/eventually.js';
import { type BackgroundApp, GITHUB, outcomeOf, route, startBackgroundApp } from './background-app.js';

describe.each(PLATFORMS)('a request to a background route on %s', (platform) => {
  let app: BackgroundApp;
  const calls: string[] = [];
  const note = ({ event }: { event: ReceivedEvent }): number => calls.push(event.id);

  const keyGuard = {
    canActivate(context: ExecutionContext) {
      calls.push('guard');
      return context.switchToHttp().getRequest().headers['x-key'] === 'right';
    },
  };
  const interceptor = {
    intercept(_context: ExecutionContext, next: CallHandler) {
      calls.push('interceptor');
      return next.handle();
    },
  };

  @Controller()
  @UseGuards(keyGuard)
  @UseInterceptors(interceptor)
  @Inbox('guarded', GITHUB)
  class Guarded {
    @Post('guarded')
    @HttpCode(202)
    receive(@InboxEnvelope() { id }: ReceivedEvent): string {
      calls.push(id);
      return 'a result';
    }
  }

  beforeAll(async () => {
    const github = route('github', { ...GITHUB, events: ['issues'] }, note);
    const events = route('events', { background: true, events: ['order.placed'] }, note);
    app = await startBackgroundApp({ platform, controllers: [github, events, Guarded] });
  });
  beforeEach(() => {
    calls.length = 0;
    return app.reset();
  });
  afterAll(() => app.close());

  it('gets 401 and stores nothing without a valid signature', async () => {
    const responses = [
      await app.github({ secret: null }),
      await app.github({ secret: 'another secret' }),
      await app.deliver(orderPlaced(), { secret: null }),
    ];
    expect(responses.map(outcomeOf)).toEqual([401, 401, 401]);
    expect(await app.stored()).toBe(0);
  });

  it('is stored and acknowledged, and its method is left to the dispatcher', async () => {
    const id = randomUUID();
    const order = orderPlaced();
    expect([await app.github({ id }), await app.deliver(order)].map(outcomeOf)).toEqual([201, 201]);
    expect([await app.stored(), calls]).toEqual([2, []]);

    await app.drain();
    expect(calls.toSorted()).toEqual([id, order.id].sort());
  });

  it('is acknowledged only after the commit', async () => {
    const blocker = app.dataSource.createQueryRunner();
    await blocker.query('select pg_advisory_lock(1)');
    const removeTrigger = await atCommit('perform pg_advisory_xact_lock(1)');
    let hasResponse = false;
    const response = app.github().finally(() => {
      hasResponse = true;
    });
    await eventually(async () => {
      const waiting = `select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'`;
      expect(await app.database.query(waiting)).toHaveLength(1);
    });
    expect([hasResponse, await app.stored()]).toEqual([false, 0]);

    await blocker.query('select pg_advisory_unlock(1)');
    await blocker.release();
    expect([(await response).status, await app.stored()]).toEqual([201, 1]);
    await removeTrigger();
  });

  it.each([
    ['the commit fails', `raise exception 'the disk is full'`],
    ['the connection is lost', 'perform pg_terminate_backend(pg_backend_pid()); perform pg_sleep(30)'],
  ])('gets 503 if %s, and is not a duplicate when it is sent again', async (_case, failure) => {
    const id = randomUUID();
    const removeTrigger = await atCommit(failure);
    const response = await app.github({ id });
    await removeTrigger();
    expect([response.status, response.headers.get('retry-after'), await app.stored()]).toEqual([503, '5', 0]);
    expect(response.text).not.toContain('disk');

    expect(outcomeOf(await app.github({ id }))).toBe(201);
    await app.drain();
    expect(calls).toEqual([id]);
  });

  it('gets 503 if a stub replaces the commit with a rollback', async () => {
    const stub = vi.spyOn(PostgresQueryRunner.prototype, 'commitTransaction').mockImplementation(function (
      this: PostgresQueryRunner,
    ) {
      return this.rollbackTransaction();
    });
    const response = await app.github().finally(() => stub.mockRestore());
    expect([response.status, await app.stored()]).toEqual([503, 0]);
  });

  it('is stored once, however often it arrives before and after its method has run', async () => {
    const id = randomUUID();
    const concurrent = await Promise.all(Array.from({ length: 6 }, () => app.github({ id })));
    expect(concurrent.map(outcomeOf).sort()).toEqual([201, ...Array(5).fill('duplicate')]);
    await app.drain();

    const late = await app.github({ id });
    await app.drain();
    expect([late.status, outcomeOf(late), await app.stored(), calls]).toEqual([200, 'duplicate', 1, [id]]);
  });

  it("stores nothing for an unsubscribed type: a provider's webhook gets 200, and a CloudEvent gets 503", async () => {
    const responses = [await app.github({ type: 'ping' }), await app.deliver({ ...orderPlaced(), type: 'order.paid' })];
    expect([...responses.map(outcomeOf), await app.stored()]).toEqual(['ignored', 503, 0]);
  });

  it('gets 400 for an id that could never be recorded', async () => {
    const responses = [await app.github({ id: 'x'.repeat(256) }), await app.github({ id: 'undefined' })];
    expect([...responses.map(outcomeOf), await app.stored()]).toEqual([400, 400, 0]);
  });

  it('stores nothing if a guard rejects it', async () => {
    expect([outcomeOf(await app.github({ path: '/guarded' })), await app.stored()]).toEqual([403, 0]);
  });

  it("runs the guards and interceptors of an @Inbox controller only once, and gets the route's HTTP status", async () => {
    const id = randomUUID();
    const { status, text } = await app.github({ id, path: '/guarded', headers: { 'x-key': 'right' } });
    await app.drain();
    expect([status, text, calls]).toEqual([202, '', ['guard', 'interceptor', id]]);
  });

  /** Runs PL/pgSQL during the commit of each stored event. Returns a function that ends this. */
  async function atCommit(statements: string): Promise<() => Promise<unknown>> {
    await app.database.query(`
      create function at_commit() returns trigger language plpgsql as $$ begin ${statements}; return null; end $$;
      create constraint trigger at_commit after insert on outbox_event initially deferred
        for each row execute function at_commit()`);
    return () => app.database.query('drop function at_commit cascade');
  }
});
