import { OutboxHealthService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import pg from 'pg';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { emitSteps, startOutboxApp } from '../../support/outbox-app.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';
import { closeWalApp, hasQueued, startWalApp } from '../../support/wal-app.js';

const PATIENT = { timeoutMs: 25_000 };

describe('a network that drops packets silently', () => {
  afterEach(() => vi.restoreAllMocks());

  it('packet loss between a finalize and its COMMIT does not block the next dispatcher', async () => {
    const memory = new MemoryTransport();
    const destinations = { memory: { transport: memory, leaseMs: 2000, publishTimeoutMs: 500 } };
    const app = await startOutboxApp({ memory, outbox: { destinations } });
    const successor = await startOutboxApp({ database: app.database });
    await emitSteps(app, 'a', 1);
    const [withheld, finished] = [gate(), gate()];
    const { query } = pg.Client.prototype;
    const spy = vi.spyOn(pg.Client.prototype, 'query').mockImplementation(function (
      this: pg.Client,
      ...args: unknown[]
    ) {
      if (args[0] !== 'commit') return Reflect.apply(query, this, args);
      spy.mockRestore();
      withheld.open();
      return finished.opened;
    });
    const stuck = Promise.allSettled([app.dispatcher.dispatchOnce()]);
    onTestFinished(async () => {
      finished.open();
      await stuck;
      await successor.close();
      await app.close();
    });
    await withheld.opened;
    await emitSteps(successor, 'a', 2);
    await eventually(async () => {
      await successor.dispatcher.drain();
      expect(successor.memory.accepted).toHaveLength(2);
    }, PATIENT);
  });

  it('packet loss on the replication connection shows in health and logs until the reader reconnects', {
    timeout: 120_000,
  }, async () => {
    const app = await startOutboxApp();
    const proxy = await startTcpProxy(app.database.url);
    const wal = { connection: proxy.through(app.database.url), leaseMs: 3000 };
    const reader = await startWalApp({ database: app.database, outbox: { wal } });
    onTestFinished(async () => {
      await proxy.close();
      await reader.close();
      await closeWalApp(app);
    });
    const errors = captureLog('error');
    const status = async (): Promise<string> => (await app.module.get(OutboxHealthService).check()).status;
    await emitSteps(app, 'a', 1);
    await hasQueued(app, 1);

    proxy.swallow(/./, 'dead');
    proxy.swallowFrames('R'); // new connections hang in the handshake
    const attempts = proxy.knocks(/./).length;
    await emitSteps(app, 'a', 2);
    await eventually(() => expect(proxy.knocks(/./).length).toBeGreaterThan(attempts + 1), PATIENT);
    expect(await status()).toBe('down');
    expect(errors).toContainEqual(expect.stringContaining('received nothing'));

    proxy.swallowFrames(undefined);
    await eventually(async () => expect(await status()).toBe('up'), PATIENT);
    await hasQueued(app, 2);
  });
});
