import { randomUUID } from 'node:crypto';
import { ConfigurationError, type OutboxRootOptions } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { connectTestDatabase, createTestDatabase, type TestDatabase } from '../../support/database.js';
import { startOutboxApp } from '../../support/outbox-app.js';
import { cli, findingOf, nameOf } from '../../wal/server-with-past.js';
import { changed, OrderChanged } from '../dispatch/default-order/order-app.js';

// No role here is a superuser. `migrator` has created the tables, and so owns the trigger's function.
const [migrator, successor, application] = ['migrator', 'successor', 'application'].map(
  (name) => `${name}_${randomUUID().slice(0, 8)}`,
) as [string, string, string]; // map() forgets the length
const ROLES = [migrator, successor, application];

const SECURE = `alter table outbox_delivery enable row level security;
  create policy application on outbox_delivery to ${application} using (true)`;
const FORCE = `${SECURE}; alter table outbox_delivery force row level security`;
const HAND_OVER = `alter table outbox_delivery owner to ${successor}`;
const policy = (name: string, clauses: string): string => `create policy ${name} on outbox_delivery ${clauses}`;

let admin: TestDatabase;

function as(role: string): TestDatabase {
  return connectTestDatabase(
    Object.assign(new URL(admin.url), { username: role, password: 'secret' }).href,
    nameOf(admin),
  );
}

beforeEach(async () => {
  admin = await createTestDatabase();
  for (const role of ROLES) await admin.query(`create role ${role} login password 'secret'`);
  await admin.query(`alter schema public owner to ${successor}; grant all on schema public to ${migrator}`);
  expect(await cli(as(migrator), 'migrate', '--yes')).toMatchObject({ code: 0 });
  await admin.query(`grant usage on schema public to ${application};
    grant select, insert, update, delete on all tables in schema public to ${application};
    grant usage on all sequences in schema public to ${application}`);
});

afterEach(async () => {
  await admin.query(`drop owned by ${ROLES.join()} cascade; drop role ${ROLES.join()}`);
  await admin.drop();
});

const start = (outbox: OutboxRootOptions = {}) =>
  startOutboxApp({ database: as(application), events: [OrderChanged], outbox: { migrate: 'verify', ...outbox } });

/** The transaction that emits first commits last, so only a working trigger puts step 2 behind step 1. */
async function expectCommitOrder(outbox?: OutboxRootOptions): Promise<void> {
  const app = await start(outbox);
  try {
    await app.dataSource.transaction(async (slow) => {
      await app.outbox.emit(slow, changed('a', 2));
      await app.dataSource.transaction((fast) => app.outbox.emit(fast, changed('a', 1)));
    });
  } finally {
    await app.close();
  }
  const queued = await admin.query(
    "select e.payload -> 'step' as step from outbox_delivery d join outbox_event e on e.id = d.event_id order by d.id",
  );
  expect(queued).toEqual([{ step: 1 }, { step: 2 }]);
}

describe("the owner of the order's trigger", () => {
  it.each([
    ['forced row-level security has a policy only for the application', FORCE],
    ['its policy only lets it read', `${FORCE}; ${policy('own', `for select to ${migrator} using (true)`)}`],
    ['its policy only lets it update', `${FORCE}; ${policy('own', `for update to ${migrator} using (true)`)}`],
    ['its policy has no USING clause', `${FORCE}; ${policy('own', `to ${migrator} with check (true)`)}`],
    ['its policy has a condition', `${FORCE}; ${policy(migrator, `to ${migrator} using (destination = 'other')`)}`],
    ['the queue has a new owner', HAND_OVER],
    ['the queue has a new owner and row-level security', `${HAND_OVER}; ${SECURE}`],
    ['it has lost the schema', `revoke all on schema public from public, ${migrator}`],
  ])('fails the start and doctor if %s, until the named owners have run the step', async (_, change) => {
    await admin.query(change);
    const error = await start().then((app) => app.close(), Object);
    expect(error).toBeInstanceOf(ConfigurationError);
    const finding = await findingOf(as(application), 'order trigger');
    expect(finding).toMatchObject({ status: 'problem', found: expect.stringContaining(migrator) });
    expect(error.message).toContain(finding?.advice);
    expect(await cli(as(application), 'doctor')).toMatchObject({ code: 1 });

    for (const [, role, statement] of error.message.matchAll(/As role (\w+), run `([^`]+)`/g)) {
      await admin.query(`begin; set local role ${role}; ${statement}; commit`);
    }
    await expectCommitOrder();
    expect(await findingOf(as(application), 'order trigger')).toBeUndefined();
  });

  it('cannot order events while the trigger is disabled, so that fails the start too', async () => {
    await admin.query('alter table outbox_delivery disable trigger user');
    const step = 'alter table "public"."outbox_delivery" enable trigger place_at_commit';
    await expect(start().then((app) => app.close())).rejects.toThrow(`As role ${migrator}, run \`${step}\``);
    expect(await findingOf(as(application), 'order trigger')).toMatchObject({ status: 'problem' });
    await admin.query(`begin; set local role ${migrator}; ${step}; commit`);
    await expectCommitOrder();
  });

  it('fails the start if a restrictive policy applies to it, and names that policy', async () => {
    await admin.query(`${FORCE}; ${policy('own', `to ${migrator} using (true)`)};
      ${policy('only_app', `as restrictive using (current_user = '${application}')`)}`);
    await expect(start()).rejects.toThrow(/restrictive policy only_app/);
    await admin.query(`alter policy only_app on outbox_delivery to ${application}`);
    await expectCommitOrder();
  });

  it('fails the start even if the optional checks are off', async () => {
    await admin.query(FORCE);
    await expect(start({ migrate: 'off', startUpChecks: 'off' })).rejects.toThrow('create policy');
  });

  it.each([
    ['row-level security is not forced', SECURE],
    ['it bypasses row-level security', `${FORCE}; alter role ${migrator} bypassrls`],
    ['a policy shows every row to all roles', `${FORCE}; ${policy('everyone', 'using (true)')}`],
    ["it inherits the application's policy", `${FORCE}; grant ${application} to ${migrator}`],
    [
      'it has a policy for each command',
      `${FORCE}; ${policy('reads', `for select to ${migrator} using (true)`)}; ${policy('updates', `for update to ${migrator} using (true)`)}`,
    ],
    [
      'a restrictive policy limits only deletes',
      `${FORCE}; ${policy('own', `to ${migrator} using (true)`)}; ${policy('keep', 'as restrictive for delete using (false)')}`,
    ],
    ["it is a member of the queue's new owner", `${HAND_OVER}; ${SECURE}; grant ${successor} to ${migrator}`],
    [
      'the function has changed hands with the queue',
      `${HAND_OVER}; alter function outbox_delivery_place owner to ${successor}`,
    ],
  ])('keeps the order without a step if %s', async (_, change) => {
    await admin.query(change);
    await expectCommitOrder();
  });

  it('keeps the order for a role that only emits, and sees no row itself', async () => {
    await admin.query(`${FORCE}; ${policy('own', `to ${migrator} using (true)`)};
      drop policy application on outbox_delivery; ${policy('emits', `for insert to ${application} with check (true)`)};
      revoke select, update, delete on outbox_delivery from ${application}`);
    await expectCommitOrder({ dispatcher: { enabled: false } });
  });
});
