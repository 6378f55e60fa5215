import { randomUUID } from 'node:crypto';
import { Kafka, logLevel } from 'kafkajs';
import { type KafkaCluster, startKafka } from 'local-servers';
import { DestinationService, PartitionService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { codeBlocks } from '../../docs/pages.js';
import { endAllChildren, startChild } from '../../support/child-process.js';
import { serverVersion, type TestDatabase } from '../../support/database.js';
import { mayLackDebezium, prepareKafkaConnect } from '../../support/kafka-connect.js';
import { type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { emitSteps, OrderNoted, OrderStep, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { createShippingDatabase, IS_LONG_RUN, reportFaultRun, tallyEffects } from '../../support/shipping-effects.js';

const GUIDE = 'docs/guides/debezium.md';
const TOPIC = 'outbox.event.order';
const PATIENT = { timeout: 150_000, interval: 300 };
const CHANGE = { by: 'test', reason: 'cut-over' };

const statements = (note: string) =>
  codeBlocks('sql').flatMap((block) => (block.place.startsWith(GUIDE) && block.note === note ? block.text : []));

// The tests follow the guide from top to bottom, and each continues where the previous one ended.
describe.skipIf(mayLackDebezium)('Kafka Connect with Debezium', { timeout: 400_000 }, () => {
  const orderIds = Array.from({ length: IS_LONG_RUN ? 300 : 20 }, () => randomUUID());
  let kafka: KafkaCluster;
  let postgres: LogicalServer;
  let orders: TestDatabase;
  let shipping: TestDatabase;
  let connect: Awaited<ReturnType<typeof prepareKafkaConnect>>;
  /** Two releases of the application: with a route to the dispatcher's destination, and with `to: []`. */
  let routed: OutboxApp;
  let unrouted: OutboxApp;
  let steps = 0;
  let version = '';

  beforeAll(async () => {
    [kafka, postgres] = await Promise.all([startKafka(), startLogicalServer()]);
    await kafka.createTopics([TOPIC, 'order.step']);
    orders = await postgres.createDatabase();
    shipping = await createShippingDatabase();
    routed = await startOutboxApp({ database: orders });
    unrouted = await startOutboxApp({
      database: orders,
      outbox: { routes: [{ events: [OrderNoted, OrderStep], to: [] }] },
    });
    connect = await prepareKafkaConnect(kafka.brokers, orders, 'secret');
    for (const [program, { url }] of Object.entries({ dispatcher: orders, consumer: shipping })) {
      const env = { DATABASE: url, PAGE: 'kafka', KAFKA_BROKERS: kafka.brokers.join() };
      const child = startChild(new URL(`../../processes/bundled/broker-${program}.js`, import.meta.url), { env });
      await child.waitForLine(/^ready$/, 90_000);
    }
  }, 300_000);
  afterAll(async () => {
    await endAllChildren();
    await Promise.all([connect?.close(), routed?.close(), unrouted?.close()]);
    await Promise.all([kafka?.close(), postgres?.stop(), shipping?.drop()]);
  });

  /** Each given release emits the next step of every order. */
  async function emitBy(...releases: OutboxApp[]) {
    for (const release of releases) {
      steps += 1;
      for (const id of orderIds) await emitSteps(release, id, steps);
    }
  }

  async function expectEachAppliedOnceInOrder() {
    await expect.poll(async () => (await tallyEffects(orders, shipping)).lost, PATIENT).toBe(0);
    expect(await tallyEffects(orders, shipping)).toMatchObject({ appliedTwice: 0, outOfOrder: 0, failed: 0 });
  }

  async function waitForConfirmation() {
    const [now] = await orders.query<{ lsn: string }>('select pg_current_wal_lsn() as lsn');
    const query = statements('confirmed').join().replace('0/0', `${now?.lsn}`);
    await expect.poll(() => orders.query(query), PATIENT).toEqual([{ is_done: true }]);
  }

  const waitForEmptyQueue = () => expect.poll(() => orders.query('select 1 from outbox_delivery'), PATIENT).toEqual([]);

  it('the cut-over from the dispatcher keeps every event and its order', async () => {
    await emitBy(routed);
    const hasFailover = (await serverVersion(orders)) >= 17;
    for (const statement of statements('setup')) {
      await orders.query(hasFailover ? statement : statement.replace('false, false, true', 'false, false'));
    }
    await orders.query("alter role debezium password 'secret'");
    await emitBy(routed);
    await waitForEmptyQueue();
    await routed.module.get(DestinationService).pause('memory', CHANGE);
    await emitBy(routed);
    version = await connect.start();
    await emitBy(unrouted, routed, unrouted);
    await waitForConfirmation();
    await routed.module.get(DestinationService).resume('memory', CHANGE);
    await waitForEmptyQueue();
    await emitBy(unrouted);
    await expectEachAppliedOnceInOrder();
  });

  it('a record has the key, value and headers that the guide lists, and neither a rollback nor an erasure publishes one', async () => {
    const key = randomUUID();
    const { outbox } = unrouted;
    const failing = outbox.transaction(() => outbox.emit(step(key, 9)).then(() => Promise.reject(new Error('no'))));
    await expect(failing).rejects.toThrow('no');
    const [id] = await outbox.transaction(() => outbox.emit([step(key, 1)], { headers: { tenant: 'a' } }));
    const reader = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING }).consumer({
      groupId: key,
      maxWaitTimeInMs: 200,
    });
    onTestFinished(() => reader.disconnect());
    const records: object[] = [];
    await reader.subscribe({ topic: TOPIC, fromBeginning: true });
    await reader.run({
      async eachMessage({ message }) {
        const fields = Object.entries({ ...message.headers, value: message.value });
        if (`${message.key}` === key) records.push(Object.fromEntries(fields.map(([name, one]) => [name, `${one}`])));
      },
    });
    await expect.poll(() => records, PATIENT).not.toEqual([]);
    expect(records).toMatchObject([
      {
        value: `{"step": 1, "orderId": "${key}"}`,
        id,
        eventType: 'order.step',
        aggregateType: 'order',
        eventVersion: '1',
        aggregateSequence: '1',
        eventTime: expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/),
        eventHeaders: '{"tenant": "a"}',
      },
    ]);

    // An erasure publishes no record and no tombstone, and the connector continues.
    await outbox.erase({ aggregateType: 'order', aggregateId: key });
    await outbox.transaction(() => outbox.emit(step(key, 2)));
    await expect.poll(() => records, PATIENT).toMatchObject([{ id }, { aggregateSequence: '2' }]);
  });

  it('a connector that is killed under load loses nothing', async () => {
    await emitBy(unrouted, unrouted);
    await Promise.all([emitBy(unrouted, unrouted), connect.end('SIGKILL')]);
    expect((await tallyEffects(orders, shipping)).lost).toBeGreaterThan(0);
    await Promise.all([emitBy(unrouted), connect.start()]);
    await expectEachAppliedOnceInOrder();
  });

  it('the event log can be partitioned while the connector runs', async () => {
    await routed.module.get(PartitionService).partition();
    await emitBy(unrouted);
    await expectEachAppliedOnceInOrder();
  });

  it('the cut-over back to the dispatcher keeps every event and its order, and leaves no slot', async () => {
    await routed.module.get(DestinationService).pause('memory', CHANGE);
    await emitBy(routed, unrouted, routed);
    await waitForConfirmation();
    await connect.end('SIGTERM');
    await emitBy(routed);
    await routed.module.get(DestinationService).resume('memory', CHANGE);
    for (const statement of statements('teardown')) await orders.query(statement);
    await expectEachAppliedOnceInOrder();
    expect(await orders.query('select 1 from pg_replication_slots union all select 1 from pg_publication')).toEqual([]);
    const faults = 'cut-over in both directions, SIGKILL of the connector';
    reportFaultRun(`Debezium ${version}, Kafka ${kafka.version}`, faults, await tallyEffects(orders, shipping));
  });
});
