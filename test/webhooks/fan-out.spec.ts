import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import type { CallHandler, Provider } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import {
  type AroundHandler,
  createEvent,
  type EmitOptions,
  OutboxDispatcher,
  OutboxEvent,
  type OutboxRootOptions,
  OutboxService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { type Webhook, WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { Observable } from 'rxjs';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { LOOP, startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { useApplications } from '../core/listeners/listener-app.js';
import { eventually } from '../support/eventually.js';
import { Telemetry } from '../support/telemetry.js';
import { InvoicePaid, KEY } from './webhook-app.js';

const FAN_OUT = 'customer-webhooks-fan-out';
const CHANGE = { by: 'ada', reason: 'asked' };
const { start } = useApplications();
const requests = new AsyncLocalStorage<string | undefined>();

interface Setup {
  readonly batch?: boolean;
  readonly map?: Webhook<InvoicePaid>['map'];
  readonly aroundHandler?: AroundHandler;
  readonly providers?: Provider[];
  readonly outbox?: OutboxRootOptions;
}

interface Message {
  readonly invoice: string;
  readonly endpoint: string;
  readonly data: unknown;
  readonly headers: Record<string, string>;
  /** Equal for the rows of one insert. */
  readonly statement: string;
}

const content = ({ customerId, invoiceId }: InvoicePaid) => ({ tenant: customerId, data: invoiceId });
const insertsOf = (messages: Message[]) => new Set(messages.map(({ statement }) => statement)).size;
/** The first letter of an invoice is its tenant. */
const paid = (invoiceId: string) => createEvent(InvoicePaid, { invoiceId, customerId: invoiceId.charAt(0), email: '' });

async function startApp({ batch = true, map = content, aroundHandler, providers, outbox: options }: Setup = {}) {
  const { url } = await startReceiver();
  const events = [webhook('invoice.paid', InvoicePaid, map)];
  const http = { ssrfGuard: { allow: ['127.0.0.1'] } };
  const app = await start({
    outbox: { listeners: { transport: new InProcessTransport(), backoff: () => 60_000 }, ...options },
    inbox: { aroundHandler },
    providers,
    imports: [WebhooksModule.forRoot({ keys: [KEY], events, batch, http, allowHttp: true, migrate: 'auto' })],
  });
  const outbox = app.get(OutboxService);
  const query = (sql: string, values?: unknown[]) => app.get(DataSource).query(sql, values);
  const messages = (): Promise<Message[]> =>
    query(`select aggregateid as invoice, payload ->> 'endpointId' as endpoint, headers,
      (payload ->> 'body')::json -> 'data' as data, xmin || '/' || cmin as statement
      from outbox_event where type like 'webhook:%' order by aggregateid, id`);
  return {
    app,
    outbox,
    query,
    messages,
    invoices: async () => (await messages()).map(({ invoice }) => invoice),
    subscribe: async (tenant = 'a') => (await app.get(WebhookEndpoints).of(tenant).create({ url })).id,
    pay: (invoices: string[], emit?: EmitOptions) => outbox.transaction(() => outbox.emit(invoices.map(paid), emit)),
    dispatch: () => app.get(OutboxDispatcher).drain(),
    replay: () => app.get(ReplayService).replay({ destination: FAN_OUT }, CHANGE),
  };
}

describe.each([false, true])('with batch: %s', (batch) => {
  it('the start names webhook() if its class cannot read an earlier version', async () => {
    @OutboxEvent('invoice.voided', { aggregate: 'invoice', aggregateId: 'id', version: 2 })
    class InvoiceVoided {
      id = '1';
    }
    const events = [webhook('invoice.voided', InvoiceVoided, ({ id }) => ({ tenant: 'a', data: id }))];
    const imports = [WebhooksModule.forRoot({ keys: [KEY], events, batch, migrate: 'auto' })];
    await expect(start({ outbox: { listeners: { transport: new InProcessTransport() } }, imports })).rejects.toThrow(
      'webhook() takes InvoiceVoided, which is version 2',
    );
  });

  it('each message has the endpoint, context, cause and trace of its own event', async () => {
    const telemetry = new Telemetry().start();
    onTestFinished(() => telemetry.stop());
    const { subscribe, pay, dispatch, messages, invoices, outbox } = await startApp({
      batch,
      map: async ({ customerId }) => ({ tenant: customerId, data: requests.getStore() }),
      aroundHandler: (event, next) => requests.run(event.headers.request, next),
      outbox: { headers: () => ({ request: requests.getStore() }) },
    });
    const endpoints = { a1: [await subscribe('a'), await subscribe('a')], b1: [await subscribe('b')], c1: [] };
    const expected: object[] = [];
    for (const [invoice, ids] of Object.entries(endpoints)) {
      await telemetry.within('request', async (span) => {
        const request = `request for ${invoice}`;
        const [cause] = await requests.run(request, () => pay([invoice]));
        const headers = {
          request,
          'causation-id': cause,
          traceparent: expect.stringContaining(span.spanContext().traceId),
        };
        for (const endpoint of ids)
          expected.push({ invoice, endpoint, data: request, headers: { ...headers, 'correlation-id': endpoint } });
      });
    }
    await dispatch();
    expect(await messages()).toMatchObject(expected);
    expect(insertsOf(await messages())).toBe(batch ? 1 : 3);
    await outbox.erase({ aggregateType: 'invoice', aggregateId: 'a1', ...CHANGE });
    expect(await invoices()).toEqual(['b1']);
  });

  it('a stored event whose aggregate id is the text "undefined" still gets its messages', async () => {
    const { subscribe, pay, dispatch, invoices, query } = await startApp({ batch });
    await subscribe();
    await pay(['a1']);
    await query("update outbox_event set aggregateid = 'undefined'");
    await dispatch();
    expect(await invoices()).toEqual(['undefined']);
  });

  it('an undeclared Date reaches the data as a timestamp', async () => {
    const map = ({ customerId, email }: InvoicePaid) => ({ tenant: customerId, data: email });
    const { subscribe, outbox, dispatch, messages } = await startApp({ batch, map });
    await subscribe();
    await outbox.transaction(() => outbox.emit(Object.assign(paid('a1'), { email: new Date(0) })));
    await dispatch();
    expect(await messages()).toMatchObject([{ data: '1970-01-01T00:00:00.000Z' }]);
  });

  it('an endpoint gets an event from before its creation only by a replay', async () => {
    const { app, outbox, subscribe, pay, dispatch, invoices, query, replay } = await startApp({ batch });
    await pay(['a-earlier']);
    await query("update outbox_event set created_at = created_at - interval '1 millisecond'");
    await pay(['a-scheduled'], { delayMs: 60_000 });
    await outbox.transaction(() => pay(['a-together']).then(() => subscribe()));
    await advanceSchedule(app, 60_000);
    await dispatch();
    expect(await invoices()).toEqual(['a-scheduled', 'a-together']);
    await query('delete from processed_events'); // as retention does
    await replay();
    await dispatch();
    expect(await invoices()).toContain('a-earlier');
  });

  it('a process with the other setting doubles no message, and takes over the backlog', async () => {
    const before = await startApp({ batch });
    await before.subscribe();
    await before.pay(['a1', 'a2']);
    await before.dispatch();
    expect(await before.replay()).toBe(2);
    await before.pay(['a3', 'a4']);
    const after = await startApp({ batch: !batch });
    await after.dispatch();
    expect(await after.invoices()).toEqual(['a1', 'a2', 'a3', 'a4']);
    expect(await after.query('select from outbox_delivery where destination = $1', [FAN_OUT])).toEqual([]);
  });
});

describe('a batch', () => {
  it('fails only its bad events', async () => {
    const bad: Record<string, () => never | object> = {
      'a-throws': () => Promise.reject(new Error('broken')),
      'a-tenant': () => ({ tenant: null }),
      'a-bigint': () => ({ tenant: 'a', data: 1n }),
      'a-large': () => ({ tenant: 'a', data: 'x'.repeat(2000) }),
      'a-sql': () => query('select 1 / 0'),
    };
    const { subscribe, pay, dispatch, invoices, query } = await startApp({
      map: (event) => (bad[event.invoiceId]?.() as never) ?? content(event),
      outbox: { maxPayloadBytes: 1024 },
    });
    await subscribe();
    await pay(['a1', ...Object.keys(bad), 'a2']);
    await dispatch();
    expect(await invoices()).toEqual(['a1', 'a2']);
    expect(await query('select attempts from outbox_delivery where destination = $1', [FAN_OUT])).toEqual(
      Array(5).fill({ attempts: 1 }),
    );
  });

  it('does not wait for a function that hangs in a statement, and nor do later events', async () => {
    const { app, subscribe, pay, invoices, query } = await startApp({
      async map(event) {
        if (event.invoiceId === 'a1') await query('select pg_advisory_xact_lock(1)');
        return content(event);
      },
      outbox: LOOP,
    });
    const holder = app.get(DataSource).createQueryRunner();
    await holder.query('select pg_advisory_lock(1)');
    await subscribe();
    await pay(['a1', 'a2', 'a3']);
    await eventually(async () => expect(await invoices()).toEqual(['a2', 'a3']));
    await pay(['a4']);
    await eventually(async () => expect(await invoices()).toContain('a4'));
    await holder.query('select pg_advisory_unlock(1)');
    await holder.release();
    // A retry would take a minute, so this is the call that the others have passed.
    await eventually(async () => expect(await invoices()).toEqual(['a1', 'a2', 'a3', 'a4']));
  });

  it.each(['awaits', 'does not await'])(
    "does not share a transaction with an aroundHandler that %s a tenant's setting",
    async (how) => {
      const { subscribe, pay, dispatch, messages, query } = await startApp({
        async aroundHandler({ headers }, next): Promise<unknown> {
          const set = query("select set_config('app.tenant', $1, true)", [headers.tenant]);
          if (how === 'awaits') await set;
          return next();
        },
        map: async () => ({ tenant: 'a', data: (await query("select current_setting('app.tenant') as name"))[0].name }),
      });
      await subscribe();
      await pay(['a1', 'a2'], { each: ['north', 'south'].map((tenant) => ({ headers: { tenant } })) });
      await dispatch();
      expect((await messages()).map(({ data }) => data)).toEqual(['north', 'south']);
    },
  );

  it('does not share the context that an interceptor creates', async () => {
    const stores = new AsyncLocalStorage<{ tenant?: string }>();
    const intercept = (_context: unknown, next: CallHandler) =>
      new Observable((subscriber) => stores.run({}, () => next.handle().subscribe(subscriber)));
    const { subscribe, pay, dispatch, messages } = await startApp({
      providers: [{ provide: APP_INTERCEPTOR, useValue: { intercept } }],
      aroundHandler({ headers }, next) {
        Object.assign(stores.getStore() ?? {}, { tenant: headers.tenant });
        return next();
      },
      map: () => ({ tenant: 'a', data: stores.getStore()?.tenant }),
    });
    await subscribe();
    await pay(['a1', 'a2'], { each: ['north', 'south'].map((tenant) => ({ headers: { tenant } })) });
    await dispatch();
    expect((await messages()).map(({ data }) => data)).toEqual(['north', 'south']);
  });

  it("does not apply a function's local setting to other events", async () => {
    const { subscribe, pay, dispatch, messages, query } = await startApp({
      async map({ invoiceId }) {
        if (invoiceId === 'a1') await query("set local app.tenant = 'north'");
        const [{ name }]: [{ name: string }] = await query("select current_setting('app.tenant', true) as name");
        return { tenant: 'a', data: name || 'none' };
      },
    });
    await subscribe();
    await pay(['a1', 'a2']);
    await dispatch();
    expect((await messages()).map(({ data }) => data)).toEqual(['north', 'none']);
  });

  it('is not tried again right after its functions were too slow for one', async () => {
    const calls: string[] = [];
    const { subscribe, pay, dispatch } = await startApp({
      async map(event) {
        calls.push(event.invoiceId);
        return wait(1500, content(event));
      },
    });
    await subscribe();
    await pay(['a1', 'a2', 'a3']).then(dispatch);
    await pay(['b1', 'b2', 'b3']).then(dispatch);
    expect(calls.filter((invoice) => invoice.startsWith('b'))).toHaveLength(3);
  });

  it('does not share a transaction with an aroundHandler that uses it after next()', async () => {
    const { subscribe, pay, dispatch, query } = await startApp({
      async aroundHandler({ headers }, next): Promise<void> {
        await next();
        await query("select set_config('app.tenant', $1, true)", [headers.tenant]);
        await query("insert into audit values ($1, current_setting('app.tenant'))", [headers.tenant]);
      },
    });
    await query('create table audit (own text, seen text)');
    await subscribe();
    await pay(['a1', 'a2'], { each: ['north', 'south'].map((tenant) => ({ headers: { tenant } })) });
    await dispatch();
    expect(await query('select seen from audit order by own')).toEqual([{ seen: 'north' }, { seen: 'south' }]);
  });

  let turn: Promise<unknown> = Promise.resolve();
  const refuseA2 = (event: { payload: unknown }) => expect(event.payload).not.toMatchObject({ invoiceId: 'a2' });

  it.each<[string, AroundHandler, string[]]>([
    ['takes a lock', (_event, next) => (turn = turn.then(next, next)), ['a1', 'a2', 'a3']],
    ['throws before next()', (event, next) => Promise.resolve(refuseA2(event)).then(next), ['a1', 'a3']],
    ['throws after next()', (event, next) => next().then(() => refuseA2(event)), ['a1', 'a3']],
  ])('has the outcomes of single calls with an aroundHandler that %s', async (_name, aroundHandler, expected) => {
    const { subscribe, pay, dispatch, invoices } = await startApp({ aroundHandler });
    await subscribe();
    await pay(['a1', 'a2', 'a3']);
    await dispatch();
    expect(await invoices()).toEqual(expected);
  });

  it('divides large bodies among inserts, and keeps them apart if the function reuses its object', async () => {
    const data = { invoiceId: '', filler: 'x'.repeat(900_000) };
    const { subscribe, pay, dispatch, messages } = await startApp({
      map: ({ invoiceId }) => ({ tenant: 'a', data: Object.assign(data, { invoiceId }) }),
      outbox: { maxPayloadBytes: 1_000_000 },
    });
    await Promise.all([subscribe(), subscribe(), subscribe()]);
    await pay(['a1', 'a2']);
    await dispatch();
    const stored = await messages();
    expect(stored.map((message) => Object(message.data).invoiceId)).toEqual(['a1', 'a1', 'a1', 'a2', 'a2', 'a2']);
    expect(insertsOf(stored)).toBe(2);
  });
});
