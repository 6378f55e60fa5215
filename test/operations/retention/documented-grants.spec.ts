import { randomUUID } from 'node:crypto';
import { PartitionService, RetentionService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { sectionOf } from '../../docs/load-example.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay, partitionOf } from '../../support/partitioned-log.js';

const SECTION = sectionOf('operations/migrations.md', 'A role that only runs the application');
const GRANTS = /```sql\n(.*?)```/s.exec(SECTION)?.[1] ?? '';
const POLICY = { deliveredForMs: 30 * DAY_MS };

let database: TestDatabase;
let role: string;
let owner: OutboxApp;
let app: OutboxApp;
const started: OutboxApp[] = [];

beforeEach(async () => {
  database = await createTestDatabase();
  role = `role_${randomUUID().replaceAll('-', '')}`;
  await database.query(`create role ${role} login password 'secret'; create role ${role}_owner login password 'secret';
    revoke create on schema public from public; grant create on schema public to ${role}_owner;
    create schema messaging authorization ${role}_owner`);
});
afterEach(async () => {
  for (const one of started.splice(0)) await one.close();
  await database.query(`drop owned by ${role}, ${role}_owner cascade; drop role ${role}, ${role}_owner`);
  await database.drop();
});

function connectedAs(username: string): TestDatabase {
  return { ...database, url: Object.assign(new URL(database.url), { username, password: 'secret' }).href };
}

async function start(schema: string): Promise<void> {
  owner = await startOutboxApp({ database: connectedAs(`${role}_owner`), outbox: { schema } });
  started.push(owner);
  await owner.dataSource.query(GRANTS.replaceAll('orders_app', role).replaceAll('public', schema));
  const outbox = { schema, migrate: 'verify', startUpChecks: 'refuse' } as const;
  app = await startOutboxApp({ database: connectedAs(role), outbox });
  started.push(app);
}

it.each(['public', 'messaging'])(
  'the documented grants suffice in schema %s, also for later tables',
  async (schema) => {
    await start(schema);
    await owner.module.get(PartitionService).partition();
    await outboxHere(['migrate', '--inbox', '--yes', '--schema', schema, '--url', owner.database.url]);
    await emitSteps(app, 'a', 1, 2);
    await emitSteps(app, 'b', 1);
    expect((await app.dispatcher.drain()).delivered).toBe(3);
    for (const command of [
      'erase --aggregate-type order --aggregate-id b --reason request --yes',
      'status',
      'doctor',
    ]) {
      const result = await outboxHere([...command.split(' '), '--schema', schema, '--url', app.database.url]);
      expect(result).toMatchObject({ code: 0, err: '' });
    }
    expect(await app.module.get(RetentionService).prune({ olderThanMs: 0 })).toMatchObject({ events: 2 });
  },
);

describe('retention of a partitioned event log', () => {
  beforeEach(async () => {
    await start('public');
    await owner.module.get(PartitionService).partition();
    await makeDay(owner, 40);
    await logEvents(owner, { daysAgo: 50, delivered: 5 });
  });

  it('deletes rows and reports the partitions that only the owner can create or drop', async () => {
    const policy = { ...POLICY, aheadDays: 10 };
    const retention = app.module.get(RetentionService);
    const reason = expect.stringContaining('maintain({ deliveredForMs }) as the owner');
    expect(await retention.enforce(policy)).toMatchObject({
      events: 5,
      partitions: { postponed: [{ reason }, { name: partitionOf(40), reason }] },
    });
    await owner.module.get(PartitionService).maintain(policy);
    expect((await retention.enforce(policy)).partitions.postponed).toEqual([]);
  });

  it('drops expired partitions for an owner that may not create tables', async () => {
    await database.query(`revoke create on schema public from ${role}_owner`);
    expect(await owner.module.get(RetentionService).enforce({ ...POLICY, aheadDays: 10 })).toMatchObject({
      events: 5,
      partitions: { made: [], dropped: [partitionOf(40)] },
    });
  });

  it('still rejects a call of maintain() without the privileges', async () => {
    await expect(app.module.get(PartitionService).maintain(POLICY)).rejects.toMatchObject({ code: '42501' });
  });
});
