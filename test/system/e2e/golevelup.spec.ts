import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { rabbitmq } from '../../support/brokers.js';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { installNest11, NEST_11 } from '../../support/nest-11.js';
import { ORDERED_QUEUE, openRabbitmqQueue, type RabbitmqQueue } from '../../support/rabbitmq-queue.js';

const CONSUMER = `${NEST_11}/dist/main.js`;
const UNSAFE_SETTINGS = `${NEST_11}/dist/unsafe-settings.js`;
const PATIENT = { timeout: 20_000 };
const SOON = { parkAfter: 3, redeliveryBaseMs: 20, redeliveryCapMs: 50, retryAfterSeconds: 1, waitMs: 300 };

describe.skipIf(rabbitmq.mayLack)('the inbox on a @RabbitSubscribe handler of golevelup', () => {
  let database: TestDatabase;
  let queue: RabbitmqQueue;
  let transport: RabbitmqTransport;
  let consumer: ChildProgram;

  beforeAll(async () => {
    await installNest11();
    database = await createTestDatabase();
    queue = await openRabbitmqQueue(ORDERED_QUEUE);
    transport = new RabbitmqTransport({ url: rabbitmq.url, exchange: queue.name, format: 'cloudevents' });
    consumer = await consume();
  }, 900_000);

  afterAll(async () => {
    await transport.close();
    await queue.close();
    await database.drop();
  });

  const start = (program: string, inbox: object = SOON): ChildProgram =>
    startChild(program, {
      env: { DATABASE: database.url, RABBITMQ: rabbitmq.url, QUEUE: queue.name, INBOX: JSON.stringify(inbox) },
    });
  const consume = async (inbox?: object): Promise<ChildProgram> => {
    const child = start(CONSUMER, inbox);
    await child.waitForLine(/^consumes/);
    return child;
  };
  const order = (what: object = {}) => outgoingEvent({ payload: { orderId: randomUUID(), ...what } });
  type Order = ReturnType<typeof order>;
  const publish = async (event: Order): Promise<void> =>
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
  const orderIdOf = ({ envelope }: Order): string => (envelope.payload as { orderId: string }).orderId;
  const callsFor = (event: Order): number =>
    consumer.lines.filter((line) => line.startsWith(`called ${orderIdOf(event)}`)).length;
  const effects = async (event: Order): Promise<number> =>
    (await database.query('select 1 from shipments where "orderId" = $1', [orderIdOf(event)])).length;
  const failures = () =>
    database.query<{ message_id: string; attempts: number; is_parked: boolean; body: Buffer | null }>(
      'select message_id, attempts, parked_at is not null as is_parked, body from processed_events_failed order by id',
    );
  const failureOf = async ({ envelope }: Order) =>
    (await failures()).find(({ message_id }) => message_id === envelope.id);
  /** A session that has run this statement, until the test ends it. */
  const inSession = async (sql: string, values: readonly unknown[]): Promise<() => Promise<void>> => {
    const session = new pg.Client(database.url);
    session.on('error', () => undefined); // a test that failed before has the database dropped below it
    await session.connect();
    await session.query('begin');
    await session.query(sql, [...values]);
    return () => session.end();
  };
  /** Handlers wait for it before their commit. */
  const holdLock = (lock: number) => inSession('select pg_advisory_xact_lock($1)', [lock]);

  it('runs in a project with Nest 11 and TypeORM 0.3', async () => {
    const [, nest, typeorm] = /with (\S+) and (\S+)/.exec(await consumer.waitForLine(/^consumes/)) ?? [];
    expect(versionOf(nest, '@nestjs/core')).toMatch(/^11\./);
    expect(versionOf(typeorm, 'typeorm')).toMatch(/^0\.3\./);
  });

  it('an event is applied once, and its duplicate is acknowledged but not handled', async () => {
    const event = order();
    await publish(event);
    await publish({ ...event, redrives: 1 });
    const behind = order();
    await publish(behind);
    await expect.poll(() => effects(behind), PATIENT).toBe(1);
    expect([await effects(event), callsFor(event)]).toEqual([1, 1]);
  });

  it('an event whose handler fails is retried, and the failed attempts are rolled back', async () => {
    const event = order({ failures: 2 });
    await publish(event);
    await expect.poll(() => effects(event), PATIENT).toBe(1);
    expect([callsFor(event), await failureOf(event)]).toEqual([3, expect.objectContaining({ is_parked: false })]);
  });

  it('ordered events wait while an earlier event of their aggregate is retried', async () => {
    const aggregateId = randomUUID();
    const events = [2, 0, 1, 0].map((failures, index) =>
      outgoingEvent({ aggregateId, sequence: BigInt(index + 1), payload: { orderId: randomUUID(), failures } }),
    );
    for (const event of events) await publish(event);
    const ids = events.map(orderIdOf);
    const applied = () =>
      database.query('select "orderId" from shipments where "orderId" = any ($1) order by id', [ids]);
    await expect.poll(applied, PATIENT).toEqual(ids.map((orderId) => ({ orderId })));
  });

  it('an event whose handler keeps failing is parked, and is not retried until it is redriven', async () => {
    const event = order({ failures: 3 });
    await publish(event);
    await expect.poll(() => failureOf(event), PATIENT).toMatchObject({ attempts: 3, is_parked: true });
    const behind = order();
    await publish(behind);
    await expect.poll(() => effects(behind), PATIENT).toBe(1);
    expect([await effects(event), callsFor(event), await queue.waiting()]).toEqual([0, 3, 0]);
    process.kill(consumer.pid, 'SIGUSR2');
    expect(await consumer.waitForLine(/^redriven/)).toMatch(/"processed":\["\d+"\],"failed":\[\]/);
    expect([await effects(event), callsFor(event)]).toEqual([1, 4]);
  });

  it('an event that is being processed elsewhere is held, and applied without a redelivery', async () => {
    const event = order();
    const giveUp = await inSession(
      "insert into processed_events (consumer_name, event_id, event_type, content_digest) values ('shipping', $1, 'order.placed', '')",
      [event.envelope.id],
    );
    await publish(event);
    await consumer.waitForLine(new RegExp(`message deferred.*${event.envelope.id}`));
    await giveUp();
    expect(await consumer.waitForLine(new RegExp(`^called ${orderIdOf(event)}`))).not.toContain('again');
    await expect.poll(() => effects(event), PATIENT).toBe(1);
    expect(await failureOf(event)).toBeUndefined();
  });

  it('messages that are not events are parked immediately with their bytes, even if they are not JSON', async () => {
    for (const body of ['{"neither":"event"}', 'no JSON']) {
      queue.channel.sendToQueue(queue.name, Buffer.from(body));
      await expect
        .poll(async () => (await failures()).map((failure) => [failure.is_parked, String(failure.body)]), PATIENT)
        .toContainEqual([true, body]);
    }
    await expect.poll(() => queue.waiting(), PATIENT).toBe(0);
  });

  it.each(['reject', 'requeue'] as const)(
    'a Nack (%s) counts as a failure, rolls back the handler, and eventually parks the event',
    async (nack) => {
      const event = order({ nack });
      await publish(event);
      await expect.poll(() => failureOf(event), PATIENT).toMatchObject({ attempts: 3, is_parked: true });
      expect([await effects(event), callsFor(event)]).toEqual([0, 3]);
    },
  );

  it('an event of a type that the handler does not subscribe to is ignored', async () => {
    const other = outgoingEvent({ type: 'order.paid', payload: { orderId: randomUUID() } });
    await publish(other);
    const behind = order();
    await publish(behind);
    await expect.poll(() => effects(behind), PATIENT).toBe(1);
    expect([callsFor(other), await failureOf(other)]).toEqual([0, undefined]);
  });

  it('if a consumer is killed before its commit, the next consumer applies the event once', async () => {
    const event = order({ lock: 1 });
    const letGo = await holdLock(1);
    await publish(event);
    await consumer.waitForLine(new RegExp(`^called ${orderIdOf(event)}`));
    await consumer.kill('SIGKILL');
    await letGo();
    consumer = await consume();
    await consumer.waitForLine(new RegExp(`^called ${orderIdOf(event)} again`));
    await expect.poll(() => effects(event), PATIENT).toBe(1);
  });

  it('a consumer shuts down while it holds a deferred event, and only that event returns to the queue', async () => {
    await consumer.kill('SIGTERM');
    expect(await queue.waiting()).toBe(0);
    consumer = await consume({ ...SOON, retryAfterSeconds: 3600 });
    const event = order({ lock: 2 });
    const letGo = await holdLock(2);
    await publish(event);
    await publish({ ...event, redrives: 1 });
    await consumer.waitForLine(new RegExp(`message deferred.*${event.envelope.id}`));
    await letGo();
    await expect.poll(() => effects(event), PATIENT).toBe(1);
    await consumer.kill('SIGTERM');
    expect(await queue.waiting()).toBe(1);
  });

  it('startup fails for settings that would lose messages or redeliver them forever', async () => {
    const child = start(UNSAFE_SETTINGS);
    expect(await child.exited).toBe(0);
    const answers = child.lines.map((line) => JSON.parse(line) as { name: string; refusal?: string });
    expect(Object.fromEntries(answers.map(({ name, refusal }) => [name, refusal]))).toEqual({
      rpc: expect.stringContaining('has @RabbitRPC'),
      batches: expect.stringContaining('batchOptions'),
      noAck: expect.stringContaining('noAck'),
      errorBehavior: expect.stringContaining('REQUEUE'),
      errorHandler: expect.stringContaining('errorHandler'),
      'JSON only': expect.stringContaining('allowNonJsonMessages: true'),
      'errorBehavior of the connection': expect.stringContaining('REQUEUE'),
      'errorBehavior by name': expect.stringContaining('REQUEUE'),
      'nothing unsafe': undefined,
    });
  });
});

/** Of the package that this file belongs to, which must be one of the project. */
function versionOf(file = '', name: string): unknown {
  expect(file).toContain(`${NEST_11}/node_modules/${name}/`);
  const { version } = JSON.parse(readFileSync(`${NEST_11}/node_modules/${name}/package.json`, 'utf8'));
  return version;
}
