import { findFreePort } from 'embedded-postgres-server';
import { expect, it, onTestFailed, onTestFinished } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { SECRET } from '../../core/inbox/inbox-app.js';
import { rabbitmq } from '../../support/brokers.js';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { createTestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { LAST_RELEASE } from '../versions.js';
import { installPrograms, PATIENT, type Version } from './programs.js';

const STEPS_PER_PHASE = 6;

export async function setUpServices() {
  const databases = { sender: await createTestDatabase(), receiver: await createTestDatabase() };
  for (const database of Object.values(databases)) onTestFinished(() => database.drop());
  await databases.receiver.query('create table booking (id serial, way text, step integer, sequence integer)');
  const openQueue = async () => closedAfterTest(await openRabbitmqQueue(ORDERED_QUEUE)).name;
  const port = await findFreePort();
  const shared = {
    CLOUD_QUEUE: await openQueue(),
    NEST_QUEUE: await openQueue(),
    RABBITMQ: rabbitmq.url,
    PORT: String(port),
    ROUTE: `http://127.0.0.1:${port}/events`,
    SECRET,
    NO_COLOR: '1',
  };
  const programs = {
    sender: await installPrograms(LAST_RELEASE, 'sender-app.ts'),
    receiver: await installPrograms(LAST_RELEASE, 'receiver-app.ts'),
  };
  const start = async (role: keyof typeof programs, version: Version, more = {}): Promise<ChildProgram> => {
    const env = { ...shared, ...more, DATABASE: databases[role].url, VERSION: version };
    const child = startChild(programs[role][version], { env });
    onTestFinished(() => child.kill('SIGKILL'));
    onTestFailed(() => void process.stderr.write(`The ${version} ${role}:\n${child.lines.slice(-30).join('\n')}\n`));
    await child.waitForLine(/^ready$/, PATIENT.timeoutMs);
    return child;
  };

  return { databases, start };
}

export function testUpgrade(first: 'sender' | 'receiver'): void {
  it.skipIf(rabbitmq.mayLack)(
    `every event is applied once and in order, over HTTP and in both RabbitMQ formats, if the ${first} is upgraded first`,
    { timeout: 300_000 },
    async () => {
      const between = { sender: 'old', receiver: 'old', [first]: 'new' } as const;
      const { databases, start } = await setUpServices();
      const phases = [{ sender: 'old', receiver: 'old' }, between, { sender: 'new', receiver: 'new' }] as const;
      for (const [index, { sender, receiver }] of phases.entries()) {
        const last = (index + 1) * STEPS_PER_PHASE;
        const steps = { FIRST: String(last - STEPS_PER_PHASE + 1), LAST: String(last) };
        const children = [await start('receiver', receiver), await start('sender', sender, steps)];
        const all = Array.from({ length: last }, (_, before) => before + 1);
        await eventually(async () => {
          const booked = await databases.receiver.query(`select way, array_agg(step order by id) as steps,
          array_agg(sequence order by id) as sequences from booking group by way order by way`);
          expect(booked).toEqual(['cloud', 'http', 'nest'].map((way) => ({ way, steps: all, sequences: all })));
        }, PATIENT);
        for (const child of children.toReversed()) await child.kill('SIGTERM');
      }
    },
  );
}

export function testStaleEvent({ sender, receiver }: { readonly sender: Version; readonly receiver: Version }): void {
  it.skipIf(rabbitmq.mayLack)(
    `the dead letter of a stale event holds nothing at the ${sender} sender of the ${receiver} receiver`,
    { timeout: 300_000 },
    async () => {
      const { databases, start } = await setUpServices();
      const bookedOverHttp = () => databases.receiver.query("select step from booking where way = 'http' order by id");
      await start('receiver', receiver);
      const first = await start('sender', sender, { FIRST: '1', LAST: '2' });
      await eventually(async () => expect(await bookedOverHttp()).toHaveLength(2), PATIENT);
      await first.kill('SIGTERM');

      await databases.receiver.query('delete from processed_events'); // as retention does
      const replay = `replay --destination http --reason test --yes --url ${databases.sender.url}`;
      expect(await outboxHere(replay.split(' '))).toMatchObject({ code: 0 });
      await start('sender', sender, { FIRST: '4', LAST: '4' });
      await eventually(async () => expect(await bookedOverHttp()).toContainEqual({ step: 4 }), PATIENT);
      expect(
        await databases.sender.query("select holds_key from outbox_delivery where last_error like '%stale%'"),
      ).toEqual([{ holds_key: false }]);
    },
  );
}
