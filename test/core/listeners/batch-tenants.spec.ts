import { AsyncLocalStorage } from 'node:async_hooks';
import type { InboxModuleOptions, OnOutboxEventOptions } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { deliveries, ledgerStarter, type Posted, post } from './batch-app.js';
import { useApplications } from './listener-app.js';

type HookEvent = Parameters<NonNullable<InboxModuleOptions['aroundHandler']>>[0];

const { start, logs } = useApplications();
const startLedger = ledgerStarter(start);

const accountOf = ({ payload }: { readonly payload?: unknown }): string => (payload as Posted).account;

/** Each call is noted as `tenant: names`. */
async function startTenants(tenantOf: (event: HookEvent) => unknown, options: OnOutboxEventOptions = {}) {
  const tenants = new AsyncLocalStorage<unknown>();
  const { app, ledger } = await startLedger(options, {
    inbox: { aroundHandler: (event, next) => tenants.run(tenantOf(event), next) },
  });
  const calls: string[] = [];
  ledger.work = (names) => calls.push(`${tenants.getStore()}: ${names.join(' ')}`);
  return { app, calls };
}

describe('a batch listener with aroundHandler', () => {
  it('gets separate batches for each tenant header, although each event has its own correlation id', async () => {
    const { app, calls } = await startTenants(({ headers }) => headers.tenant);
    for (const name of ['a1', 'b1', 'a2', 'b2']) {
      await post(app, [name], { headers: { tenant: name.charAt(0), 'correlation-id': name } });
    }
    await drain(app);
    expect(calls).toEqual(['a: a1 a2', 'b: b1 b2']);
  });

  it('keeps the order of an aggregate whose tenant changes', async () => {
    const { app, calls } = await startTenants(({ headers }) => headers.tenant);
    await post(app, ['a1'], { headers: { tenant: 'x' } });
    await post(app, ['a2'], { headers: { tenant: 'y' } });
    await post(app, ['a3', 'a4'], { headers: { tenant: 'x' } });
    await drain(app);
    expect(calls).toEqual(['x: a1', 'y: a2', 'x: a3 a4']);
  });

  it('gets separate batches for each tenant that groupBy reads from the payload', async () => {
    const { app, calls } = await startTenants(accountOf, { batch: { groupBy: accountOf } });
    await post(app, ['a1', 'b1', 'a2', 'b2']);
    await drain(app);
    expect(calls).toEqual(['a: a1 a2', 'b: b1 b2']);
  });

  it.each<[string, (event: HookEvent) => unknown]>([
    ['the payload', accountOf],
    ['the aggregate id', (event) => Reflect.get(event, 'aggregateId')],
    [
      'the payload and ignores errors',
      (event) => {
        try {
          return accountOf(event);
        } catch {
          return 'default';
        }
      },
    ],
  ])(
    'is called for each event separately, and the log suggests batch.groupBy, if aroundHandler reads %s',
    async (_, tenantOf) => {
      const { app, calls } = await startTenants(tenantOf);
      await post(app, ['a1', 'b1', 'a2']);
      await drain(app);
      expect(calls).toEqual(['a: a1', 'b: b1', 'a: a2']);
      expect(await deliveries(app)).toEqual({ a1: 'done 1', b1: 'done 1', a2: 'done 1' });
      expect(logs.join('\n')).toContain('return it from "batch.groupBy"');
    },
  );

  it.each<[string, (event: HookEvent) => unknown]>([
    ['a header', ({ headers }) => headers.tenant],
    ['the payload', accountOf],
  ])(
    'gets separate batches for each tenant that aroundHandler reads from %s, even if groupBy ignores the tenant',
    async (_, tenantOf) => {
      const { app, calls } = await startTenants(tenantOf, { batch: { groupBy: ({ type }) => type } });
      await post(app, ['a1', 'a2'], { headers: { tenant: 'a' } });
      await post(app, ['b1', 'b2'], { headers: { tenant: 'b' } });
      await drain(app);
      expect(calls).toEqual(['a: a1 a2', 'b: b1 b2']);
    },
  );

  it('gets separate batches for each tenant that the hook looks up by event id', async () => {
    const { app, calls } = await startTenants(({ id }) => id.length);
    await post(app, ['a1', 'b1']);
    await drain(app);
    expect(calls).toEqual(['36: a1', '36: b1']);
  });
});

it('an error of groupBy fails only its event', async () => {
  const groupBy = (event: { readonly payload?: unknown }): string => {
    if (accountOf(event) === 'b') throw new Error('no tenant');
    return 'x';
  };
  const { app, ledger } = await startLedger({ batch: { groupBy }, maxAttempts: 1 });
  await post(app, ['a1', 'b1', 'c1']);
  await drain(app);
  expect(ledger.calls).toEqual([['a1', 'c1']]);
  expect(await deliveries(app)).toEqual({ a1: 'done 1', b1: 'dead 1', c1: 'done 1' });
});
