import { OutboxDispatcher } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { sell, useApplications } from './listener-app.js';
import { automatic, recordingListener } from './recording-listener.js';

const { start, logs } = useApplications();

/** Starts an application whose listener has timed out in a statement. The server has not received the cancel request. */
async function startWithOpenRequest(shutdownGraceMs: number) {
  const connection = Object(pg.Connection.prototype);
  const { cancel } = connection;
  let send = (): void => undefined;
  const spy = vi.spyOn(connection, 'cancel').mockImplementation(function (this: unknown, ...key: unknown[]) {
    send = vi.fn().mockImplementationOnce(() => cancel.apply(this, key));
  });
  onTestFinished(() => {
    spy.mockRestore();
    send();
  });
  const listener = recordingListener('import', { timeoutMs: 1000 });
  const app = await start({
    outbox: { ...automatic(), dispatcher: { schedule: false, shutdownGraceMs } },
    inbox: { shutdownGraceMs },
    providers: [listener.provider],
  });
  listener.work = () => app.get(DataSource).query('select pg_sleep(600)');
  await sell(app);
  await app.get(OutboxDispatcher).dispatchOnce();
  await eventually(() => expect(listener.running).toBe(0));
  expect(spy).toHaveBeenCalledOnce();
  return { app, send: () => send() };
}

it('shutdown waits until the server has handled a cancel request', async () => {
  const { app, send } = await startWithOpenRequest(50_000);
  const steps: string[] = [];
  const closed = app.close().then(() => steps.push('closed'));
  // Simulates a slow pooler.
  setTimeout(() => {
    steps.push('handled');
    send();
  }, 1500);
  await closed;
  expect(steps).toEqual(['handled', 'closed']);
});

it('a cancel request delays shutdown only for the grace period, and is logged', async () => {
  const { app } = await startWithOpenRequest(100);
  await app.close();
  expect(logs.join('\n')).toContain('shutting down with open cancel requests');
});
