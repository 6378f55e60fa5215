import { randomUUID } from 'node:crypto';
import { type Relay, RelayService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../../brokers/shared/server-harness.js';
import { type ChildProgram, startChild } from '../../../support/child-process.js';
import type { TestDatabase } from '../../../support/database.js';
import { letInAgain, shutOut } from '../../../support/database-access.js';
import { type LogicalServer, startLogicalServer } from '../../../support/logical-server.js';
import { step } from '../../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';
import {
  createShippingDatabase,
  IS_LONG_RUN,
  reportFaultRun,
  tallyEffects,
} from '../../../support/shipping-effects.js';
import { runHolds } from '../../faults/holds/broker-run.js';

/** Set on brokers that limit redeliveries only on request. */
export const REDELIVERY_LIMIT = 5;
/** The consumers' database stays down until one event was retried this often, once a second. */
const OUTAGE_RETRIES = IS_LONG_RUN ? 120 : REDELIVERY_LIMIT + 2;
const ORDERS = IS_LONG_RUN ? 1600 : 200;
const STEPS = 3;
const ORDERS_PER_TRANSACTION = 25;
/** Parts of all the events. The deaths fall into the work of the first half. */
const DISPATCHER_DIES_AFTER = 0.12;
const CONSUMER_DIES_AFTER = 0.07;
/** When so many took effect, the second half is emitted and the broker interrupted: both sides are at work then. */
const INTERRUPT_AFTER = 0.42;
const PATIENT = { timeout: 240_000, interval: 200 };

const dispatcher = new URL('../../../processes/bundled/broker-dispatcher.js', import.meta.url);
const consumer = new URL('../../../processes/bundled/broker-consumer.js', import.meta.url);

/** A broker, with a place of its own for the test. */
export interface BrokerScene {
  /** PAGE, the transport page whose set-up is used, and the variables that this set-up reads. */
  readonly env: Readonly<Record<string, string>>;
  /** Restarts the broker, or ends all connections and takes none for a while; resolves when it is back. */
  interrupt(): Promise<void>;
  close(): Promise<void>;
}

export interface SceneOptions {
  /** What `interrupt()` does, for the report. */
  readonly fault: string;
  readonly isSkipped: boolean;
  /** Whether consumers get the events of an order in their order, however many consumers there are. */
  readonly keepsOrder: boolean;
  /** Whether to add the run with parked messages, on a broker of its own. */
  readonly testsHolds?: boolean;
  /** How the queue is filled unless OUTBOX_TEST_RELAY says otherwise; default `poll`. */
  readonly relay?: Relay;
  open(): Promise<BrokerScene>;
}

/** Orders by way of a broker to shipping, all of it in processes that die, over a broker that is interrupted. */
export function describeOver(name: string, { fault, isSkipped, keepsOrder, open, ...options }: SceneOptions): void {
  const relay = process.env.OUTBOX_TEST_RELAY || (options.relay ?? 'poll');
  const title = `${ORDERS} orders with three events each, over ${name}, relay ${relay}`;
  const all = ORDERS * STEPS;
  const transactions = ORDERS / ORDERS_PER_TRANSACTION;
  describe.skipIf(isSkipped)(title, { timeout: 600_000 }, () => {
    let scene: BrokerScene;
    let server: LogicalServer | undefined;
    let queue: OutboxQueue;
    let shipping: TestDatabase;
    const children: ChildProgram[] = [];
    beforeAll(async () => {
      scene = await open();
      if (relay !== 'poll') server = await startLogicalServer();
      queue = await startOutboxQueue({ database: await server?.createDatabase() });
      shipping = await createShippingDatabase();
    }, 180_000);
    afterAll(async () => {
      await Promise.all(children.map((child) => child.kill('SIGKILL')));
      await queue.close();
      await server?.stop(); // with the slot and the database
      await shipping.drop();
      await scene.close();
    });

    const start = async (
      program: URL,
      database: TestDatabase,
      env: Record<string, string> = {},
    ): Promise<ChildProgram> => {
      const child = startChild(program, {
        env: { DATABASE: database.url, ...scene.env, RELAY: relay, NO_COLOR: '1', ...env },
      });
      children.push(child);
      await child.waitForLine(/^ready$/, 90_000);
      return child;
    };
    const effects = async (): Promise<number> => {
      const [row] = await shipping.query<{ count: number }>('select count(*)::int as count from effects');
      return row?.count ?? 0;
    };

    it('every event takes effect exactly once, even when processes are killed and replaced', async () => {
      // Alone at first, so that they come to the work at which they die.
      const mortals = await Promise.all([
        start(consumer, shipping, { DIES_AFTER: String(Math.round(all * CONSUMER_DIES_AFTER)) }),
        start(dispatcher, queue.database, { DIES_AFTER: String(Math.round(all * DISPATCHER_DIES_AFTER)) }),
      ]);
      // The dispatcher that dies is the reader of the WAL, too: no other process runs.
      const reading = { relay, slotState: relay === 'poll' ? 'none' : 'active' };
      await expect.poll(() => queue.module.get(RelayService).status(), PATIENT).toMatchObject(reading);
      await emitOrders(queue, transactions / 2);
      await Promise.all(mortals.map((mortal) => mortal.exited));
      await Promise.all(
        [consumer, consumer]
          .map((program) => start(program, shipping))
          .concat([dispatcher, dispatcher].map((program) => start(program, queue.database))),
      );
      await expect.poll(effects, PATIENT).toBeGreaterThan(all * INTERRUPT_AFTER);
      await emitOrders(queue, 1);
      await Promise.all([emitOrders(queue, transactions / 2 - 1), scene.interrupt()]);
      await expect.poll(effects, PATIENT).toBeGreaterThanOrEqual(all);

      await shutOut(shipping);
      await emitOrders(queue, 1);
      await expect.poll(() => mostRetries(children), PATIENT).toBeGreaterThanOrEqual(OUTAGE_RETRIES);
      await letInAgain(shipping);
      const committed = all + ORDERS_PER_TRANSACTION * STEPS;
      await expect.poll(effects, PATIENT).toBeGreaterThanOrEqual(committed);
      await expect.poll(async () => (await queue.deliveries()).length, PATIENT).toBe(0);
      const tally = await tallyEffects(queue.database, shipping);
      reportFaultRun(name, `${fault}, SIGKILL of a dispatcher and a consumer, consumer database outage`, tally);
      expect(tally).toMatchObject({ committed, lost: 0, appliedTwice: 0, failed: 0 });
      const [numbered] = await queue.database.query(
        `select count(*)::int as events, count(*) filter (where sequence = (payload->>'step')::int)::int as rightly
         from outbox_event`,
      );
      expect(numbered).toEqual({ events: committed, rightly: committed });
      if (keepsOrder) expect(tally.outOfOrder).toBe(0);
    });
  });

  if (options.testsHolds) {
    it.skipIf(isSkipped)(
      `held aggregates keep their order over ${name}, when replicas and operators are killed`,
      { timeout: 1_200_000 },
      async () => runHolds(name, closedAfterTest(await open()).env),
    );
  }
}

async function emitOrders(queue: OutboxQueue, transactions: number): Promise<void> {
  for (let count = 0; count < transactions; count += 1) {
    const orders = Array.from({ length: ORDERS_PER_TRANSACTION }, () => randomUUID());
    await queue.emit(...orders.flatMap((id) => Array.from({ length: STEPS }, (_, index) => step(id, index + 1))));
  }
}

/** The highest number of times that the consumers have postponed one event. */
function mostRetries(children: readonly ChildProgram[]): number {
  const counts = new Map<string, number>();
  for (const line of children.flatMap(({ lines }) => lines)) {
    const id = /message deferred.*?([\da-f-]{36})/.exec(line)?.[1];
    if (id !== undefined) counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  return Math.max(0, ...counts.values());
}
