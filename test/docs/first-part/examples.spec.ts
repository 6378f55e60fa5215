import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { TestingModule } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { findFreePort } from 'embedded-postgres-server';
import { createEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { clearOutbox, drain } from 'nestjs-transactional-outbox/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { TestDatabase } from '../../support/database.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { Accounts, AuditEntry } from './accounts.js';
import { Billing, Credits, Customers, Newsletter, User, UserSignedUp } from './listeners.js';

const [ADA, BOB] = ['ada@example.com', 'bob@example.com'];
const harness = new ModuleHarness();
const createCustomer = vi.fn<Billing['createCustomer']>();
let database: TestDatabase;
let app: TestingModule;
let accounts: Accounts;

beforeAll(async () => {
  database = await harness.database();
  app = await harness.compile({
    imports: [
      await harness.typeOrm(database, { entities: [User, AuditEntry] }),
      TypeOrmModule.forFeature([User, AuditEntry]),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }),
    ],
    providers: [Accounts, Credits, Customers, Newsletter, { provide: Billing, useValue: { createCustomer } }],
  });
  accounts = (await app.init()).get(Accounts);
});
beforeEach(async () => {
  createCustomer.mockReset();
  await database.query('truncate users, audit');
  await clearOutbox(app);
});
afterAll(() => harness.end());

describe('the examples of the rules for transactions', () => {
  /** Each user, and whether its event was stored. An event without a user has no email. */
  const stored = () =>
    database.query(`select email, e.id is not null as "hasEvent"
      from users u full join outbox_event e on e.aggregateid = u.id::text order by email`);

  it.each(['signUp', 'signUpWithRunner', 'signUpLimited', 'signUpAudited'] as const)(
    '%s stores a user with its event, or neither',
    async (method) => {
      await accounts[method](ADA);
      await expect(accounts[method](ADA)).rejects.toThrow('duplicate key');
      expect(await stored()).toEqual([{ email: ADA, hasEvent: true }]);
    },
  );

  it('importAll stores nothing if one user fails', async () => {
    await expect(accounts.importAll([ADA, BOB, ADA])).rejects.toThrow('duplicate key');
    expect(await stored()).toEqual([]);
  });

  it('importNew skips a duplicate and commits the others', async () => {
    await accounts.importNew([ADA, ADA, BOB]);
    expect(await stored()).toEqual([ADA, BOB].map((email) => ({ email, hasEvent: true })));
  });

  it('signUpAudited records every failure, even of more requests than the pool has connections', async () => {
    await accounts.signUp(ADA);
    const results = await Promise.allSettled(Array.from({ length: 30 }, () => accounts.signUpAudited(ADA)));
    expect(results.filter(({ status }) => status === 'rejected')).toHaveLength(30);
    expect(await database.query('select email from audit')).toHaveLength(30);
  });
});

describe('the examples of listeners', () => {
  const newsletter = () =>
    database.query(`select state, s.attempts, d.available_at > now() + '30 seconds' as "waitsAMinute"
      from outbox_event_status s join outbox_delivery d using (event_id, destination) where destination = 'newsletter'`);

  async function signUpCustomer(port: number) {
    app.get(Newsletter).url = `http://127.0.0.1:${port}`;
    await accounts.signUp(ADA);
    await database.query(`update users set "customerId" = 'c1'`);
    await drain(app);
  }

  it('a retry of one listener has the same idempotency key, and does not repeat another', async () => {
    createCustomer.mockRejectedValueOnce(new Error('The connection was lost.'));
    await accounts.signUp(ADA);
    await drain(app);
    await database.query("update outbox_delivery set available_at = now() where destination = 'billing'");
    await drain(app);

    const keys = createCustomer.mock.calls.map(([, { idempotencyKey }]) => idempotencyKey);
    expect(keys).toEqual([expect.any(String), keys[0]]);
    expect(await database.query('select credits from users')).toEqual([{ credits: 10 }]);
  });

  it('the idempotency key has the format that the reference states', async () => {
    await accounts.signUp(ADA);
    await drain(app);

    const [event] = await database.query('select id from outbox_event');
    const idempotencyKey = createHash('sha256')
      .update(JSON.stringify(['billing', event?.id]))
      .digest('base64url');
    expect(createCustomer).toHaveBeenCalledWith(expect.anything(), expect.objectContaining({ idempotencyKey }));
  });

  it('the event of a missing user becomes a dead letter at once', async () => {
    const outbox = app.get(OutboxService);
    await outbox.transaction(() => outbox.emit(createEvent(UserSignedUp, { userId: randomUUID() })));
    await drain(app);
    expect(await newsletter()).toMatchObject([{ state: 'dead', attempts: 1 }]);
  });

  it('the event of a user who is not a customer yet waits a minute and uses no attempt', async () => {
    await accounts.signUp(ADA);
    await drain(app);
    expect(await newsletter()).toEqual([{ state: 'pending', attempts: 0, waitsAMinute: true }]);
  });

  it('an error response counts as an attempt', async () => {
    const service = createServer((_, response) => response.writeHead(500).end('broken')).listen(0, '127.0.0.1');
    onTestFinished(() => void service.close());
    await once(service, 'listening');
    await signUpCustomer((service.address() as AddressInfo).port);
    expect(await newsletter()).toEqual([{ state: 'pending', attempts: 1, waitsAMinute: false }]);
  });

  it('a refused connection does not count as an attempt', async () => {
    await signUpCustomer(await findFreePort());
    expect(await newsletter()).toEqual([{ state: 'pending', attempts: 0, waitsAMinute: false }]);
    expect(await database.query("select last_error from outbox_delivery where destination = 'newsletter'")).toEqual([
      { last_error: expect.stringContaining('The newsletter service is down.') },
    ]);
  });
});
