import { randomInt, randomUUID } from 'node:crypto';
import kafkajs, { Kafka, logLevel } from 'kafkajs';
import { type KafkaCluster, startKafka } from 'local-servers';
import { createEvent, PartitionService } from 'nestjs-transactional-outbox';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { codeBlocks, pages, wordsOf } from '../../docs/pages.js';
import { endAllChildren, startChild } from '../../support/child-process.js';
import { serverVersion, type TestDatabase } from '../../support/database.js';
import { type ConnectorSettings, mayLackDebezium, prepareKafkaConnect } from '../../support/kafka-connect.js';
import { readTopic } from '../../support/kafka-reader.js';
import { type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { emitSteps, startOutboxApp, step } from '../../support/outbox-app.js';
import { createShippingDatabase, IS_LONG_RUN, reportFaultRun, tallyEffects } from '../../support/shipping-effects.js';
import { ReportFiled, SCHEMA, type Shop, startShop, UserRegistered } from './debezium-shop.js';

const GUIDE = 'docs/guides/debezium.md';
const TOPIC = 'outbox.event.order';
const PATIENT = { timeout: 150_000, interval: 300 };
const USERS = 'outbox.event.user';
const REPORTS = 'outbox.event.report';
const PREFIX = 'eu.shop';
const DAY_MS = 86_400_000;

const inOwnSchema = (sql: string): string => sql.replaceAll(/\bpublic\b/g, SCHEMA);
const statements = (note: string): string[] =>
  codeBlocks('sql').flatMap((block) =>
    block.place.startsWith(GUIDE) && block.note === note ? inOwnSchema(block.text) : [],
  );

/** The guide's first command or request that matches, up to the end of its line or code span. */
function printed(start: string): string {
  const [found] = new RegExp(`${start}[^\`\n]*`).exec(pages().get(GUIDE) ?? '') ?? [];
  if (found === undefined) throw new Error(`The guide has no "${start}".`);
  return found;
}

/** Random characters of one to three bytes, which gzip can hardly compress. */
function noise(bytes: number): string {
  const limits = [0x80, 0x80, 0x80, 0x80, 0x80, 0x800, 0x800, 0xd800];
  let text = '';
  for (let size = 0; size < bytes;) {
    const character = String.fromCodePoint(randomInt(0x20, limits[randomInt(limits.length)] ?? 0x80));
    size += Buffer.byteLength(JSON.stringify(character)) - 2;
    text += character;
  }
  return text;
}

// The tests follow the guide, and each continues where the previous one ended.
describe.skipIf(mayLackDebezium)('Kafka Connect with Debezium', { timeout: 400_000 }, () => {
  const orderIds = Array.from({ length: IS_LONG_RUN ? 300 : 20 }, () => randomUUID());
  let kafka: KafkaCluster;
  let postgres: LogicalServer;
  let orders: TestDatabase;
  let shipping: TestDatabase;
  let connect: Awaited<ReturnType<typeof prepareKafkaConnect>>;
  /** Two releases of the application: with a route to the dispatcher's destination, and with `to: []`. */
  let routed: Shop;
  let unrouted: Shop;
  let steps = 0;
  let version = '';

  beforeAll(async () => {
    const properties = { 'auto.create.topics.enable': false };
    [kafka, postgres] = await Promise.all([startKafka({ properties }), startLogicalServer()]);
    await kafka.createTopics([TOPIC, USERS, 'order.step', `__debezium-heartbeat.${PREFIX}`, `${PREFIX}.message`]);
    await kafka.createTopics([REPORTS], { partitions: 1 });
    orders = await postgres.createDatabase();
    shipping = await createShippingDatabase();
    await orders.query(`create schema ${SCHEMA}`);
    routed = await startShop(orders, kafka.brokers, ['shipping']);
    unrouted = await startShop(orders, kafka.brokers, []);
    connect = await prepareKafkaConnect(kafka.brokers, orders, 'secret', { 'topic.prefix': PREFIX });
    const env = { DATABASE: shipping.url, PAGE: 'kafka', KAFKA_BROKERS: kafka.brokers.join() };
    const consumer = startChild(new URL('../../processes/bundled/broker-consumer.js', import.meta.url), { env });
    await consumer.waitForLine(/^ready$/, 90_000);
  }, 300_000);
  afterAll(async () => {
    await endAllChildren();
    await Promise.all([connect?.close(), routed?.close(), unrouted?.close()]);
    await Promise.all([kafka?.close(), postgres?.stop(), shipping?.drop()]);
  });

  /** Each given release emits the next step of every order. */
  async function emitBy(...releases: Shop[]) {
    for (const release of releases) {
      steps += 1;
      for (const id of orderIds) await emitSteps(release, id, steps);
    }
  }

  const emit = ({ outbox }: Shop, events: object[], delayMs?: number): Promise<readonly string[]> =>
    outbox.transaction(() => outbox.emit(events, { delayMs }));
  const scheduleBy = (release: Shop, delayMs: number): Promise<readonly string[]> =>
    emit(
      release,
      Array.from({ length: 10 }, () => step(randomUUID(), 1)),
      delayMs,
    );
  const report = (content: unknown): ReportFiled => createEvent(ReportFiled, { reportId: 'sales', content });
  const idsIn = async (topic: string): Promise<string[]> =>
    (await readTopic(kafka, topic)).map(({ headers }) => `${headers?.id ?? headers?.ce_id}`);
  const expectPublished = (topic: string, ids: readonly string[]): Promise<void> =>
    expect.poll(() => idsIn(topic), PATIENT).toEqual(expect.arrayContaining([...ids]));
  const run = (note: string): Promise<unknown> => orders.query(statements(note).join());

  async function runCommand(name: string, ...flags: string[]): Promise<string> {
    const args = [...wordsOf(printed(`npx outbox ${name}`)), '--schema', SCHEMA, ...flags];
    const { code, out, err } = await outboxHere(args, { env: { DATABASE_URL: orders.url }, answers: true });
    expect(code, out + err).toBe(0);
    return out;
  }

  /** The consumer applies only the steps of orders. */
  function tally(): ReturnType<typeof tallyEffects> {
    const onlySteps = `with outbox_event as (select id from ${SCHEMA}.outbox_event where type = 'order.step')`;
    return tallyEffects({ ...orders, query: (sql) => orders.query(`${onlySteps} ${sql}`) }, shipping);
  }

  async function expectEachAppliedOnceInOrder() {
    await expect.poll(async () => (await tally()).lost, PATIENT).toBe(0);
    expect(await tally()).toMatchObject({ appliedTwice: 0, outOfOrder: 0, failed: 0 });
  }

  /** The private events of users share a partition with the public one. Any other would block the connector for lack of a topic. */
  async function expectOnlyPublicEvents(): Promise<void> {
    await unrouted.emitPrivateEvents();
    await expectPublished(USERS, await emit(unrouted, [createEvent(UserRegistered, { userId: 'ada' })]));
    const types = (await readTopic(kafka, USERS)).map(({ headers }) => `${headers?.eventType}`);
    expect(new Set(types)).toEqual(new Set(['user.registered']));
  }

  async function waitForConfirmation() {
    const [now] = await orders.query<{ lsn: string }>('select pg_current_wal_lsn() as lsn');
    const query = statements('confirmed').join().replace('0/0', `${now?.lsn}`);
    await expect.poll(() => orders.query(query), PATIENT).toEqual([{ is_done: true }]);
  }

  const waitForEmptyQueue = () =>
    expect.poll(() => orders.query(`select 1 from ${SCHEMA}.outbox_delivery`), PATIENT).toEqual([]);

  it('the cut-over from the dispatcher keeps every event and its order', async () => {
    const unmarked = await startShop(orders, kafka.brokers, ['shipping'], { debezium: false });
    await emitBy(unmarked, routed);
    const reminders = [...(await scheduleBy(unmarked, DAY_MS)), ...(await scheduleBy(routed, DAY_MS))];
    await unmarked.close();
    await run('mark');
    const hasFailover = (await serverVersion(orders)) >= 17;
    const [publication = '', slot = ''] = statements('setup');
    await orders.query(publication);
    await run('filter');
    await orders.query(hasFailover ? slot : slot.replace('false, false, true', 'false, false'));
    await orders.query("alter role debezium password 'secret'");
    await emitBy(routed);
    await waitForEmptyQueue();
    await runCommand('pause');
    await emitBy(routed);
    version = await connect.start();
    await expectEachAppliedOnceInOrder();
    await emitBy(unrouted, routed, unrouted);
    await run('unroute');
    await waitForConfirmation();
    await runCommand('resume');
    await waitForEmptyQueue();

    await Promise.all([routed.close(), unrouted.close()]);
    unrouted = await startShop(orders, undefined, []);
    await advanceSchedule(unrouted.app, DAY_MS);
    await emitBy(unrouted);
    await expectPublished(TOPIC, reminders);
    await expectEachAppliedOnceInOrder();
    expect(await orders.query(`select destination from ${SCHEMA}.outbox_delivery`)).toEqual([]);
  });

  it('private events reach only their handlers, even if the filter does not name their type', async () => {
    await expectOnlyPublicEvents();
    await expect.poll(() => [...unrouted.handled].sort(), PATIENT).toEqual(['github', 'reset-mail']);
  });

  it('no logical message but the heartbeat is published, because it can be an event of wal-only', async () => {
    for (const prefix of ['outbox', 'heartbeat'])
      await orders.query("select pg_logical_emit_message(true, $1, 'secret')", [prefix]);
    await waitForConfirmation();
    const keys = (await readTopic(kafka, `${PREFIX}.message`)).map(({ key }) => `${key}`);
    expect([...new Set(keys)]).toEqual([expect.stringContaining('heartbeat')]);
  });

  it('the doctor accepts the setup', async () => {
    const findings: { check: string; status: string }[] = JSON.parse(await runCommand('doctor', '--json')).findings;
    expect(findings.filter(({ check, status }) => check.startsWith('debezium') && status !== 'ok')).toEqual([]);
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
    expect((await tally()).lost).toBeGreaterThan(0);
    await Promise.all([emitBy(unrouted), connect.start()]);
    await expectEachAppliedOnceInOrder();
  });

  it('a connector that has failed on a large event publishes it when the limits are raised', async () => {
    const limitTopic = (value: string): Promise<unknown> =>
      kafka.administer((admin) =>
        admin.alterConfigs({
          validateOnly: false,
          resources: [
            {
              type: kafkajs.ConfigResourceTypes.TOPIC,
              name: REPORTS,
              configEntries: [{ name: 'max.message.bytes', value }],
            },
          ],
        }),
      );
    const overrides = Object.keys(connect.config).filter((name) => name.startsWith('producer.override'));
    await limitTopic('100000');
    await connect.request(printed('PATCH /'), Object.fromEntries(overrides.map((name) => [name, null])));
    // 925 kB as JSON, and 1,079 kB as jsonb text.
    const ids = await emit(unrouted, [report(Array.from({ length: 154_167 }, () => randomInt(10_000, 100_000)))]);
    await expect.poll(connect.readStatus, PATIENT).toMatch(/RecordTooLargeException.*max\.request\.size/);
    await emitBy(unrouted);
    await connect.request(printed('PATCH /'), connect.config);
    await connect.request(printed('POST /'));
    await expect.poll(connect.readStatus, PATIENT).toMatch(/RecordTooLargeException.*the server will accept/);
    await limitTopic('1048588'); // Kafka's default
    await connect.request(printed('POST /'));
    await expectPublished(REPORTS, ids);
    await expectEachAppliedOnceInOrder();
  });

  it('the filter survives partitioning the event log while the connector runs', async () => {
    const partitions = unrouted.app.get(PartitionService);
    await expect(partitions.partition()).rejects.toThrow('row filter');
    await orders.query(inOwnSchema(printed('alter publication \\w+ drop')));
    await partitions.partition();
    await run('filter');
    await emitBy(unrouted);
    await expectEachAppliedOnceInOrder();
    await expectOnlyPublicEvents();
  });

  it('a snapshot frees a stuck connector, keeps the order, and omits private events, old events and another outbox', async () => {
    const old = await idsIn(REPORTS);
    const [since] = await orders.query<{ time: string }>('select now()::text as time');
    const other = await startOutboxApp({ database: orders });
    const [foreign] = await other.outbox.transaction(() => other.outbox.emit([step(randomUUID(), 1)]));
    await other.close();
    await orders.query('grant select on public.outbox_event to debezium');
    await orders.query(`alter publication outbox_event_publication set table ${SCHEMA}.outbox_event`);
    await unrouted.receiveWebhook();
    await expect.poll(connect.output, PATIENT).toContain('inbox.github=UNKNOWN_TOPIC_OR_PARTITION');
    await unrouted.emitPrivateEvents();
    await emitBy(unrouted, unrouted);
    // Moves the earlier step behind the later one in the table, as the reuse of free space does.
    await orders.query(`update ${SCHEMA}.outbox_event set version = version where sequence = $1`, [steps - 1]);

    await run('filter');
    const query = statements('snapshot').join().replace('<time>', `${since?.time}`);
    const [snapshot] = await orders.query<{ settings: ConnectorSettings }>(query);
    await orders.query(`alter table ${SCHEMA}.outbox_event enable row level security`);
    await orders.query(inOwnSchema(printed('create policy')));
    await connect.request(printed('PUT \\S+/stop'));
    await expect.poll(() => orders.query('select from pg_replication_slots where active'), PATIENT).toEqual([]);
    await run('drop-slot');
    await emitBy(unrouted);
    await connect.request(printed('DELETE /'));
    await connect.request(printed('PATCH /'), snapshot?.settings);
    await Promise.all([connect.request(printed('PUT \\S+/resume')), emitBy(unrouted, unrouted, unrouted)]);
    await expectEachAppliedOnceInOrder();
    await expectOnlyPublicEvents();
    expect(await idsIn(TOPIC)).not.toContain(foreign);
    expect(await idsIn(REPORTS)).toEqual(old);
    expect(await orders.query("select from pg_replication_slots s where to_jsonb(s) ->> 'failover' = 'false'")).toEqual(
      [],
    );
  });

  it.each<[string, () => unknown[]]>([
    ['hardly compress', () => [noise(1_048_500), noise(1_048_500)]],
    ['grow by half as jsonb text', () => [Array.from({ length: 524_000 }, () => randomInt(10))]],
    ['grow to 49 MB as jsonb text', () => [Array(149_000).fill(Number.MIN_VALUE)]],
  ])('events of the largest default size are published if they %s', async (_, contents) => {
    await expectPublished(REPORTS, await emit(unrouted, contents().map(report)));
  });

  it('the cut-over back to the dispatcher keeps every event and its order, and leaves no slot', async () => {
    const dueMeanwhile = await scheduleBy(unrouted, DAY_MS);
    const dueLater = await scheduleBy(unrouted, 2 * DAY_MS);
    await runCommand('pause');
    routed = await startShop(orders, kafka.brokers, ['shipping']);
    const alreadyRouted = await scheduleBy(routed, DAY_MS * 2);
    await emitBy(routed, unrouted, routed);
    await unrouted.close();
    await advanceSchedule(routed.app, DAY_MS);
    await orders.query(statements('route').join().replace('order.placed', 'order.step'));
    await waitForConfirmation();
    await connect.end('SIGTERM');
    await emitBy(routed);
    await runCommand('resume');
    await run('teardown');
    await advanceSchedule(routed.app, DAY_MS);
    await expectPublished(TOPIC, [...dueMeanwhile, ...dueLater, ...alreadyRouted]);
    await expectEachAppliedOnceInOrder();
    expect(await orders.query('select 1 from pg_replication_slots union all select 1 from pg_publication')).toEqual([]);
    const faults = 'cut-over in both directions, SIGKILL of the connector';
    reportFaultRun(`Debezium ${version}, Kafka ${kafka.version}`, faults, await tally());
  });
});
