import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { noted, type OutboxApp, type OutboxAppOptions, startOutboxApp } from '../../support/outbox-app.js';

/** The application's request context, which the library knows nothing about. */
export const requests = new AsyncLocalStorage<string>();

export const TENANTS = ['north', 'south', 'east', 'west'];
const EVENTS_PER_TENANT = 3;
export const EVENT_COUNT = TENANTS.length * EVENTS_PER_TENANT;

/** Runs one request for each tenant, all at once. */
export function asEachTenant<T>(request: (tenant: string) => Promise<T>): Promise<T[]> {
  return Promise.all(TENANTS.map((tenant) => requests.run(tenant, () => request(tenant))));
}

/** Starts an application inside a request, as a serverless function does. Its events carry the tenant in a header. */
export function startInRequest(options: OutboxAppOptions = {}): Promise<OutboxApp> {
  const outbox = {
    headers: () => ({ tenant: requests.getStore() }),
    dispatcher: { schedule: 'loop' },
    ...options.outbox,
  };
  return requests.run('first request', () => startOutboxApp({ ...options, outbox }));
}

/** Each commit wakes the dispatcher from the tenant's context, and each tenant then dispatches too. */
export async function emitAsEachTenant({ outbox, dispatcher }: OutboxApp): Promise<void> {
  await asEachTenant(async () => {
    for (let count = 0; count < EVENTS_PER_TENANT; count++) {
      await outbox.transaction(() => outbox.emit(noted(randomUUID())));
    }
    await dispatcher.dispatchOnce();
    await dispatcher.drain();
  });
}

/** Starts an application, emits for all tenants, waits for `isDone` and closes it, each from a different request. */
export async function serveTenants(
  options: OutboxAppOptions,
  isDone: (app: OutboxApp) => unknown = expectNothingPending,
): Promise<void> {
  const app = await startInRequest(options);
  try {
    await emitAsEachTenant(app);
    await eventually(() => isDone(app));
  } finally {
    await requests.run('last request', () => app.close());
  }
}

export async function expectNothingPending({ database }: OutboxApp): Promise<void> {
  expect(await database.query(`select last_error from outbox_event_status where state <> 'done'`)).toEqual([]);
}
