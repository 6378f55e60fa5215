import { findFreePort } from 'embedded-postgres-server';
import type { OutgoingEvent, ParkedMessage, RedriveResult } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { describe, expect, it, onTestFailed, onTestFinished } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { rabbitmq } from '../../support/brokers.js';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { createTestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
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
    // The consumer does not decode a message of this size.
    ...(id.endsWith('-large:1') && { payload: { text: 'x'.repeat(4096) } }),
  });
}

async function setUpConsumer() {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table booking (id serial, event_id text); create table broken (event_id text)');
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
    database,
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
const INBOX_VERSION = "select version from outbox_schema_version where component = 'inbox'";

describe.skipIf(rabbitmq.mayLack)('parked messages in an upgrade from the last release', { timeout: 300_000 }, () => {
  it('the last release works on the new schema, and what it has parked holds nothing and can be redriven', async () => {
    const { database, deploy, send, failOnly, parked, redrive, booked } = await setUpConsumer();
    await deploy('old');
    await failOnly('default-early:1', 'default-late:1');
    await send('default-early:1');
    expect(await database.query(INBOX_VERSION)).toEqual([{ version: 4 }]);
    await runMigrations(database.url);
    expect(await database.query(INBOX_VERSION)).toEqual([{ version: 5 }]);

    await send('default-late:1', 'default-sound:1');
    expect(messageIds(await parked())).toEqual(['default-early:1', 'default-late:1']);
    await failOnly();
    expect(await redrive()).toMatchObject({ processed: { length: 2 }, failed: [] });
    expect(await booked()).toEqual(['default-sound:1', 'default-early:1', 'default-late:1']);

    const inOrder = ['numbered:1', 'unordered:1', 'numbered-large:1', 'unordered-large:1'];
    const outOfOrder = ['default:1', 'default-large:1', 'numbered-passed:1'];
    await failOnly(...inOrder, ...outOfOrder);
    await send(...inOrder, ...outOfOrder);
    await deploy('new');
    const messages = await parked();
    expect(messageIds(messages)).toEqual([...inOrder, ...outOfOrder]);
    expect(messages.filter((message) => 'followers' in message || 'heldBy' in message)).toEqual([]);
    const undecoded = messages.filter(({ error }) => error.includes('maxMessageSize'));
    expect(messageIds(undecoded)).toEqual(['numbered-large:1', 'unordered-large:1', 'default-large:1']);

    const later = ['default:2', 'default-large:2', 'numbered-passed:2', 'unordered:2'];
    await send(...later);
    expect((await booked()).slice(3)).toEqual(later);
    await failOnly();
    const { leftOut = [] } = await redrive();
    expect(messageIds(messages.filter(({ id }) => leftOut.includes(id)))).toEqual(['default:1', 'default-large:1']);
    expect((await booked()).slice(3)).toEqual([...later, ...inOrder]);
    await redrive(true);
    expect((await booked()).slice(3)).toEqual([...later, ...inOrder, ...outOfOrder]);
    expect(await parked()).toEqual([]);
  });

  it('after a rollback, the last release lists a holder and its followers, and redrives them in order', async () => {
    const { deploy, send, failOnly, parked, redrive, booked } = await setUpConsumer();
    const ids = ['default:1', 'numbered:1', 'default:2', 'numbered:2', 'default:3'];
    await deploy('new');
    await failOnly('default:1', 'numbered:1');
    await send(...ids);
    expect(await parked()).toMatchObject([{ followers: 2 }, { followers: 1 }]);

    await deploy('old');
    expect(messageIds(await parked())).toEqual(ids);
    await failOnly();
    await redrive();
    expect(await booked()).toEqual(ids);
    expect(await parked()).toEqual([]);
  });
});
