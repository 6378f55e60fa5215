import { once } from 'node:events';
import { Redis } from 'ioredis';
import pg from 'pg';
import { expect, vi } from 'vitest';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { startLogicalServer } from '../../support/logical-server.js';
import { startOutboxApp, step } from '../../support/outbox-app.js';
import { startRedisServer } from '../../support/redis-server.js';
import { createShippingDatabase } from '../../support/shipping-effects.js';

const AGGREGATES = 50;
const STEPS = 5;
const STREAM = 'outbox.event.order';
export const EVENTS_PER_WAVE = AGGREGATES * STEPS;
export const PATIENT = { timeout: 480_000, interval: 100 };

/** An emitter, two dispatchers, Redis and two consumers. The outbox has a dedicated server, because it is crashed. */
export async function startEnduranceSystem() {
  const [server, broker, shipping] = await Promise.all([
    startLogicalServer(),
    startRedisServer(),
    createShippingDatabase(),
  ]);
  const orders = await server.createDatabase();
  const app = await startOutboxApp({ database: orders });
  await orders.query('create table steps (wave int, step int, primary key (wave, step))');

  const children: ChildProgram[] = [];
  const launch = (role: 'consumer' | 'dispatcher', more = {}) => {
    const DATABASE = (role === 'consumer' ? shipping : orders).url;
    const env = { DATABASE, PAGE: 'redis-ordered', REDIS_URL: broker.url, RELAY: 'poll', NO_COLOR: '1', ...more };
    const child = startChild(new URL(`../../processes/bundled/broker-${role}.js`, import.meta.url), { env });
    children.push(child);
    return child;
  };
  const startPair = async (role: 'consumer' | 'dispatcher') => {
    const pair = [launch(role), launch(role)];
    await Promise.all(pair.map((child) => child.waitForLine(/^ready$/, PATIENT.timeout)));
    return pair;
  };
  const kill = (victims: ChildProgram[]) => Promise.all(victims.map((child) => child.kill('SIGKILL')));
  let [consumers, dispatchers] = await Promise.all([startPair('consumer'), startPair('dispatcher')]);

  const faults: Record<string, (emit: () => Promise<void>) => Promise<void>> = {
    async 'SIGKILL of the dispatchers'(emit) {
      await kill(dispatchers);
      await emit();
      await launch('dispatcher', { DIES_AFTER: '1' }).exited;
      dispatchers = await startPair('dispatcher');
    },
    async 'SIGKILL of the consumers'() {
      await kill(consumers);
      consumers = await startPair('consumer');
    },
    'SIGKILL of the broker': () => broker.restart(),
    async 'crash of the outbox database'() {
      // PostgreSQL ends every session and runs crash recovery when one backend is killed.
      const [victim, witness] = [new pg.Client(orders.url), new pg.Client(orders.url)];
      for (const client of [victim, witness]) await client.on('error', () => undefined).connect();
      process.kill((await victim.query('select pg_backend_pid() as pid')).rows[0].pid, 'SIGKILL');
      await once(witness, 'error');
      await vi.waitFor(() => orders.query('select'), PATIENT);
    },
    async 'outage of the consumer database'(emit) {
      const logged = () => consumers.reduce((sum, { lines }) => sum + lines.length, 0);
      const before = logged();
      await shutOut(shipping);
      await emit();
      await vi.waitUntil(() => logged() > before, PATIENT);
      await letInAgain(shipping);
    },
  };

  /** Idempotent, because a crash can leave the outcome of a commit unknown. */
  const emitStep = (wave: number, number: number) =>
    app.dataSource.transaction(async (manager) => {
      const added = await manager.query('insert into steps values ($1, $2) on conflict do nothing returning 1', [
        wave,
        number,
      ]);
      const events = Array.from({ length: AGGREGATES }, (_, index) => step(`${wave}-${index}`, number));
      if (added.length > 0) await app.outbox.emit(manager, events);
    });

  return {
    orders,
    shipping,
    faults,
    async emitWave(wave: number) {
      for (let number = 1; number <= STEPS; number += 1) await vi.waitFor(() => emitStep(wave, number), PATIENT);
    },
    emitWithoutDelivery: () =>
      app.dataSource.transaction(async (manager) => {
        const [id] = await app.outbox.emit(manager, [step('planted', 1), step('planted', 2)]);
        await manager.query('delete from outbox_delivery where event_id = $1', [id]);
      }),
    /** The effects so far, including rolled-back ones; 0 during an outage. */
    async progress() {
      const rows = await shipping.query('select last_value from effects_id_seq').catch(() => []);
      return Number(rows[0]?.last_value ?? 0);
    },
    /** Waits until the queue and the stream are consumed, whatever the effects are. Returns the stream's length. */
    async settle() {
      await expect
        .poll(() => orders.query('select from outbox_delivery where status = 0 limit 1'), PATIENT)
        .toEqual([]);
      const redis = new Redis(broker.url);
      try {
        const last = (await redis.xrevrange(STREAM, '+', '-', 'COUNT', 1))[0]?.[0];
        await expect
          .poll(async () => String(await redis.xinfo('GROUPS', STREAM)), PATIENT)
          .toContain(`pending,0,last-delivered-id,${last}`);
        return await redis.xlen(STREAM);
      } finally {
        redis.disconnect();
      }
    },
    printLogs() {
      for (const { lines } of children) process.stderr.write([...lines.slice(-10), ''].join('\n'));
    },
    async close() {
      await kill(children);
      await app.close();
      await Promise.all([server.stop(), broker.stop(), shipping.drop()]);
    },
  };
}
