import { Redis } from 'ioredis';
import pg from 'pg';
import { expect } from 'vitest';
import { createMigratedDatabase } from '../../support/database.js';
import { startLogicalServer } from '../../support/logical-server.js';
import { startRecordingServer } from '../../support/recording-server.js';
import { startRedisServer } from '../../support/redis-server.js';
import { startEmitter } from './endurance-emitter.js';
import { installGate } from './endurance-gate.js';
import { createEffectTables, latestWave, PATHS, PATIENT, WEBHOOKS } from './endurance-paths.js';
import { startProcesses } from './endurance-processes.js';

const STREAM = 'outbox.event.order';

export type EnduranceSystem = Awaited<ReturnType<typeof startEnduranceSystem>>;

/** The servers, the emitter and the processes. `orders` and `billing` have a dedicated server, because it is crashed. */
export async function startEnduranceSystem() {
  const [server, broker, shipping] = await Promise.all([
    startLogicalServer(),
    startRedisServer(),
    createMigratedDatabase(),
  ]);
  const [orders, billing] = [await server.createDatabase(), await server.createDatabase()];
  const databases = { orders, billing, shipping };
  await createEffectTables(databases);
  await installGate(databases);
  const emitter = await startEmitter(orders);
  const customer = await startCustomer(shipping.url);
  const processes = await startProcesses(databases, broker.url, customer.url);

  const withRedis = <Result>(work: (redis: Redis) => Promise<Result>) => {
    const redis = new Redis(broker.url);
    return work(redis).finally(() => redis.disconnect());
  };

  return {
    databases,
    broker,
    emitter,
    processes,
    /** Waits until every path has an effect of this wave or a later one. */
    async untilReached(wave: number) {
      expect(processes.exited(), 'processes that ended by themselves').toEqual([]);
      for (const path of PATHS) {
        await expect
          .poll(() => latestWave(databases, path), { ...PATIENT, message: path.name })
          .toBeGreaterThanOrEqual(wave);
      }
    },
    /** Waits until both queues and the stream are consumed, whatever the effects are. Returns the stream's length. */
    async settle() {
      for (const { query } of [orders, billing]) {
        await expect
          .poll(() => query('select destination, last_error from outbox_delivery where status = 0 limit 1'), PATIENT)
          .toEqual([]);
      }
      return withRedis(async (redis) => {
        const last = (await redis.xrevrange(STREAM, '+', '-', 'COUNT', 1))[0]?.[0];
        await expect
          .poll(async () => String(await redis.xinfo('GROUPS', STREAM)), PATIENT)
          .toContain(`pending,0,last-delivered-id,${last}`);
        return redis.xlen(STREAM);
      });
    },
    async versions() {
      const [postgres] = await orders.query('show server_version');
      const redis = /redis_version:(\S+)/.exec(await withRedis((client) => client.info('server')));
      return `PostgreSQL ${postgres?.server_version}, Redis ${redis?.[1]}, Node ${process.versions.node}`;
    },
    async close() {
      await processes.close();
      await emitter.close();
      await customer.close();
      await Promise.all([server.stop(), broker.stop(), shipping.drop()]);
    },
  };
}

/** A receiver of webhooks that inserts a row for each request. */
async function startCustomer(databaseUrl: string) {
  const pool = new pg.Pool({ connectionString: databaseUrl }).on('error', () => undefined);
  pool.on('connect', (client) => client.on('error', () => undefined));
  const sql = `insert into ${WEBHOOKS.table} (event_id, order_id, step, idempotency_key) values ($1, $2, $3, $4)`;
  const server = await startRecordingServer(({ headers, body }) => {
    const { orderId, step } = JSON.parse(String(body)).data;
    return pool.query(sql, [headers['event-id'], orderId, step, headers['webhook-id']]).then(
      () => ({ status: 204 }),
      () => ({ status: 500 }),
    );
  });
  return { url: server.url, close: () => server.close().then(() => pool.end()) };
}
