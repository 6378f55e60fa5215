import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFailed, vi } from 'vitest';
import { Cleanup } from '../../../apps/demo/src/cleanup.js';
import { countFigures, countLost } from '../../../apps/demo/src/figures.js';
import { Child } from '../../../apps/demo/src/system/child.js';
import { Database } from '../../../apps/demo/src/system/database.js';
import { OrdersClient } from '../../../apps/demo/src/system/orders-client.js';
import { createTestDatabase } from '../../support/database.js';
import { KAFKA_TIMEOUT_MS, type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';

const IS_LONG = process.env.OUTBOX_TEST_FAULTS === 'long';
const LOAD = IS_LONG
  ? { customers: 4, pauseMs: 10, eventsPerFault: 500, eventsPerRestart: 6700 }
  : { customers: 1, pauseMs: 100, eventsPerFault: 20, eventsPerRestart: 40 };
const TIMEOUT_MS = (IS_LONG ? 40 : 10) * 60_000;
const PATIENT = { timeout: TIMEOUT_MS / 3, interval: 1000 };
const TOPIC = 'orders-shipping';

describe.skipIf(mayLackKafka)('the sample applications on three Kafka brokers', () => {
  const cleanup = new Cleanup();
  let cluster: KafkaCluster;
  let orders: Database;
  let shipping: Database;
  let client: OrdersClient;
  const applications: Child[] = [];
  let committed = 0;
  beforeAll(async () => {
    cluster = await startKafkaCluster({ brokers: 3 });
    await cleanup.add('Kafka', () => cluster.close());
    await cluster.createTopics([TOPIC, 'orders-inventory']);
    [orders, shipping] = [await createDatabase(), await createDatabase()];
    const [{ url }] = await Promise.all([
      startApplication('orders-extended', orders),
      startApplication('shipping', shipping),
    ]);
    client = new OrdersClient(url);
  }, KAFKA_TIMEOUT_MS);
  afterAll(() => cleanup.run());

  it('apply every event once and in order through an election, a rolling restart, a SIGKILL and rebalances', {
    timeout: TIMEOUT_MS,
  }, async () => {
    onTestFailed(() => {
      for (const child of applications) process.stderr.write([child.name, ...child.linesLike(/.*/), ''].join('\n'));
    });
    const load = new AbortController();
    const customers = Array.from({ length: LOAD.customers }, () => placeOrders(load.signal));
    const [inRollingRestart] = await Promise.all([injectFaults().finally(() => load.abort()), ...customers]);

    await expect.poll(() => countLost(orders, shipping), PATIENT).toBe(0);
    const figures = await countFigures(orders, shipping);
    const appliedTwice = figures.doubleShipments + figures.inventory.reservations - figures.orders;
    const duplicates = await shipping.count('select count(*) - count(distinct (consumer, event_id)) from receipts');
    process.stdout.write(
      `Apache Kafka ${cluster.version}; faults: leader election, rolling restart (${inRollingRestart} events), SIGKILL of a leader, ` +
        `consumer joined and killed; committed ${committed}, lost ${figures.lost}, applied twice ${appliedTwice}, duplicates dropped ${duplicates}\n`,
    );
    expect(appliedTwice).toBe(0);
    expect(await orders.count('select count(distinct event_id) from outbox_event_status')).toBe(committed);
    // A shipment is released only if the payment is applied after the order.
    expect(await shipping.count("select count(*) from shipments where status = 'released'")).toBe(committed / 2);
  });

  /** Resolves with the number of events that were committed during the rolling restart. */
  async function injectFaults(): Promise<number> {
    await progress(LOAD.eventsPerFault);
    await cluster.moveLeader(TOPIC, 0);
    await progress(LOAD.eventsPerFault);

    const before = committed;
    for (const node of cluster.nodes) {
      await node.stop();
      await progress(LOAD.eventsPerRestart);
      await node.start();
      await cluster.waitUntilInSync();
    }
    const inRollingRestart = committed - before;

    await (await cluster.leaderOf(TOPIC, 0)).kill();
    await progress(LOAD.eventsPerFault);

    const { child } = await startApplication('shipping', shipping);
    await cluster.administer(async (admin) => {
      const { groups } = await admin.describeGroups(['orders-server']);
      expect(groups).toMatchObject([{ state: 'Stable', members: [{}, {}] }]);
    });
    await progress(LOAD.eventsPerFault);
    process.kill(child.pid, 'SIGKILL');
    await progress(LOAD.eventsPerFault);
    return inRollingRestart;
  }

  /** Waits until that many more events have been committed, and as many more processed. */
  async function progress(events: number): Promise<void> {
    const countProcessed = (): Promise<number> =>
      shipping.count("select count(*) from processed_events where consumer_name = 'shipping'");
    const goal = { committed: committed + events, processed: (await countProcessed()) + events };
    await vi.waitUntil(() => committed >= goal.committed, PATIENT);
    await expect.poll(countProcessed, PATIENT).toBeGreaterThanOrEqual(goal.processed);
  }

  async function placeOrders(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await client.pay(await client.place(committed));
      committed += 2;
      await delay(LOAD.pauseMs);
    }
  }

  async function createDatabase(): Promise<Database> {
    const created = await createTestDatabase();
    const database = new Database(created.url, created.url);
    await cleanup.add('a database', () => database.close().then(() => created.drop()));
    return database;
  }

  async function startApplication(name: string, database: Database): Promise<{ child: Child; url: string }> {
    const child = new Child(name, new URL(`../../../apps/${name}/dist/main.js`, import.meta.url), {
      DATABASE_URL: database.url,
      TRANSPORT: 'kafka',
      BROKER_URL: cluster.brokers.join(),
      PORT: '0',
      NODE_ENV: 'development', // KafkaJS has other retry defaults under "test"
    });
    applications.push(child);
    await cleanup.add(name, () => child.stop());
    const [, url = ''] = await child.started(/ listens on (\S+)$/);
    return { child, url };
  }
});
