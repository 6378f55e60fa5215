import { findFreePort } from 'embedded-postgres-server';
import type { OutgoingEvent, ParkedMessage, RedriveResult } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { rabbitmq } from '../../support/brokers.js';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { restoreDatabase } from '../released-files.js';
import { LAST_RELEASE } from '../versions.js';
import { installPrograms, PATIENT, runMigrations, type Version } from './programs.js';

/** `numbered:2` is the second event of the aggregate `numbered`, whose name says how its events are ordered. */
function eventOf(id: string): OutgoingEvent {
  const [aggregateId = '', step = ''] = id.split(':');
  return outgoingEvent({
    id,
    aggregateId,
    ...(aggregateId.startsWith('numbered') && { sequence: BigInt(step) }),
    ...(aggregateId.startsWith('default') && { isOrdered: true }),
  });
}

/** @param database has the tables `booking` and `broken`. */
async function setUpConsumer(database: TestDatabase) {
  onTestFinished(() => database.drop());
  const queueOptions = { durable: true, arguments: { 'x-single-active-consumer': true } };
  const { name } = closedAfterTest(await openRabbitmqQueue(queueOptions));
  const transport = closedAfterTest(
    new RabbitmqTransport({ url: rabbitmq.url, exchange: name, format: 'cloudevents' }),
  );
  const programs = await installPrograms(LAST_RELEASE, 'parking-app.ts');
  const port = await findFreePort();
  const env = { DATABASE: database.url, PORT: String(port), RABBITMQ: rabbitmq.url, QUEUE: name, NO_COLOR: '1' };
  const call = async <Result>(path: string, request?: RequestInit): Promise<Result> => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, request);
    expect(response.ok).toBe(true);
    return (await response.json()) as Result;
  };
  const idsOf = async (sql: string): Promise<string[]> =>
    (await database.query<{ event_id: string }>(sql)).map(({ event_id }) => event_id);
  const booked = (): Promise<string[]> => idsOf('select event_id from booking order by id');
  let running: ChildProgram | undefined;
  return {
    booked,
    async deploy(version: Version): Promise<void> {
      await running?.kill('SIGTERM');
      const child = startChild(programs[version], { env });
      running = child;
      onTestFinished(() => child.kill('SIGKILL'));
      onTestFailed(() => void process.stderr.write(`The ${version} consumer:\n${child.lines.slice(-30).join('\n')}\n`));
      await child.waitForLine(/^ready$/, PATIENT.timeoutMs);
    },
    /** Waits after each event until it is booked or parked. */
    async send(...ids: readonly string[]): Promise<void> {
      const received =
        'select event_id from booking union select message_id from processed_events_failed where parked_at is not null';
      for (const id of ids) {
        expect(await publishOne(transport, eventOf(id))).toEqual({ kind: 'delivered' });
        await eventually(async () => expect(await idsOf(received)).toContain(id), PATIENT);
      }
    },
    async failOnly(...ids: readonly string[]): Promise<void> {
      await database.query('delete from broken');
      await database.query('insert into broken select unnest($1::text[])', [ids]);
    },
    parked: () => call<ParkedMessage[]>('parked'),
    redrive: (allowOutOfOrder = false) =>
      call<RedriveResult>('redrive', {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ allowOutOfOrder }),
      }),
  };
}

const messageIds = (messages: readonly ParkedMessage[]): string[] => messages.map(({ messageId }) => messageId);

describe.skipIf(rabbitmq.mayLack)('parked messages in an upgrade', { timeout: 300_000 }, () => {
  // parking-app.ts wrote the dump. The messages named "large" were above its `maxMessageSize`, and are stored undecoded.
  it('those of inbox schema 4 hold nothing, and can be redriven', async () => {
    const database = await restoreDatabase({ release: '0.11.0', dump: 'parked-messages.sql' });
    const { deploy, send, failOnly, parked, redrive, booked } = await setUpConsumer(database);
    const inOrder = ['numbered:1', 'unordered:1', 'numbered-large:1', 'unordered-large:1'];
    const outOfOrder = ['default:1', 'default-large:1', 'numbered-passed:1'];
    await deploy('new');
    const messages = await parked();
    expect(messageIds(messages)).toEqual([...inOrder, ...outOfOrder]);
    expect(messages.filter((message) => 'followers' in message || 'heldBy' in message)).toEqual([]);
    const undecoded = messages.filter(({ error }) => error.includes('maxMessageSize'));
    expect(messageIds(undecoded)).toEqual(['numbered-large:1', 'unordered-large:1', 'default-large:1']);

    const later = ['default:2', 'default-large:2', 'numbered-passed:2', 'unordered:2'];
    await send(...later);
    expect(await booked()).toEqual(later);
    await failOnly();
    const { leftOut = [] } = await redrive();
    expect(messageIds(messages.filter(({ id }) => leftOut.includes(id)))).toEqual(['default:1', 'default-large:1']);
    expect(await booked()).toEqual([...later, ...inOrder]);
    await redrive(true);
    expect(await booked()).toEqual([...later, ...inOrder, ...outOfOrder]);
    expect(await parked()).toEqual([]);
  });

  it.each([
    ['old', 'new'],
    ['new', 'old'],
  ] as const)('those of the %s version hold their aggregates in the %s one, until a redrive', async (first, second) => {
    const database = await createTestDatabase();
    const { deploy, send, failOnly, parked, redrive, booked } = await setUpConsumer(database);
    await database.query('create table booking (id serial, event_id text); create table broken (event_id text)');
    await deploy(first);
    await runMigrations(database.url);
    await failOnly('default:1', 'numbered:1');
    await send('default:1', 'numbered:1', 'default:2', 'numbered:2');

    await deploy(second);
    await send('default:3');
    expect(await parked()).toMatchObject([
      { messageId: 'default:1', followers: 2 },
      { messageId: 'numbered:1', followers: 1 },
    ]);
    await failOnly();
    await redrive();
    const ids = await booked();
    expect(ids.filter((id) => id.startsWith('default'))).toEqual(['default:1', 'default:2', 'default:3']);
    expect(ids.filter((id) => id.startsWith('numbered'))).toEqual(['numbered:1', 'numbered:2']);
    expect(await parked()).toEqual([]);
  });
});
