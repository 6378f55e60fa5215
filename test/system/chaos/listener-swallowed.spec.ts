import { randomUUID } from 'node:crypto';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ClaimWatch, watchClaims } from '../../support/claim-watch.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { noted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { startTcpProxy, type TcpProxy } from '../../support/tcp-proxy.js';

const HOUR_MS = 3_600_000;
const LISTENING = /outbox-listen/;
const LISTENERS = `select pid from pg_stat_activity
  where datname = current_database() and application_name like '%:outbox-listen' and query like 'listen%'`;

describe('a dispatcher whose LISTEN connection fails silently', () => {
  let database: TestDatabase;
  let proxy: TcpProxy;
  let emitter: OutboxApp;
  let dispatching: OutboxApp;
  let watch: ClaimWatch;
  beforeEach(async () => {
    watch = watchClaims();
    database = await createMigratedDatabase();
    proxy = await startTcpProxy(database.url);
    emitter = await startOutboxApp({ database, outbox: { dispatcher: { enabled: false } } });
  });
  afterEach(async () => {
    await dispatching.close();
    await emitter.close();
    await proxy.close();
    await database.drop();
    watch.stop();
  });

  const start = async (dispatcher: { pollIntervalMs?: number }): Promise<void> => {
    dispatching = await startOutboxApp({
      database: { ...database, url: proxy.through(database.url) },
      memory: new MemoryTransport(),
      outbox: { dispatcher: { schedule: 'loop', ...dispatcher } },
    });
    await eventually(async () => expect(await database.query(LISTENERS)).toHaveLength(1));
    await emit();
    await dispatching.memory.waitForCount(1, 10_000);
  };
  const emit = (): Promise<string[]> => emitter.outbox.transaction(() => emitter.outbox.emit(noted(randomUUID())));

  it('finds new events by polling, within the poll interval', async () => {
    await start({});
    proxy.swallow(LISTENING, 'dead');
    for (let count = 2; count <= 3; count += 1) {
      await watch.quiet(); // otherwise a claim for the previous event could find this one
      await emit();
      await dispatching.memory.waitForCount(count, 8000);
    }
  });

  it('detects the failure within a minute, listens again, and finds the missed events without polling', async () => {
    await start({ pollIntervalMs: HOUR_MS });
    const [before] = await database.query<{ pid: number }>(LISTENERS);
    proxy.swallow(LISTENING);
    await watch.quiet();
    await emit();
    const replaced = async (): Promise<void> => {
      const now = await database.query<{ pid: number }>(LISTENERS);
      expect(now).toHaveLength(1);
      expect(now).not.toEqual([before]);
      expect(dispatching.memory.accepted).toHaveLength(2);
    };
    await expect(replaced()).rejects.toThrow();
    await eventually(replaced, { timeoutMs: 60_000 });
    await emit();
    await dispatching.memory.waitForCount(3, 10_000);
  }, 90_000);
});
