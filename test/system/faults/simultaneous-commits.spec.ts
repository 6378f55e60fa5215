import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { IsInt } from 'class-validator';
import {
  AggregateId,
  InboxEvent,
  InboxModule,
  InboxTransaction,
  OnOutboxEvent,
  OutboxEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import type { EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { gate } from '../../support/gate.js';
import { type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../../support/pgbouncer.js';
import { SeededRandom } from '../../support/seeded-random.js';
import { IS_LONG_RUN } from '../../support/shipping-effects.js';

const SEED = Number(process.env.OUTBOX_TEST_SEED ?? 1);
const ACCOUNTS = 3;
const WRITERS = 8;
const LATE_WRITERS = 2;
const ROUNDS = IS_LONG_RUN ? 200 : 10;
const PATIENT = { timeout: IS_LONG_RUN ? 600_000 : 120_000, interval: 10 };

@OutboxEvent('account.changed', { aggregate: 'account' })
class AccountChanged {
  @AggregateId()
  account: string;

  @IsInt()
  transaction: number;

  /** Its place among the emits of the transaction. */
  @IsInt()
  place: number;
}

/** A committed event. Its transaction drew the ticket while it held the account's row lock, if it took that lock. */
interface Committed extends AccountChanged {
  readonly ticket: number | undefined;
}

/** What the listeners of both dispatchers have seen. */
interface Calls {
  readonly running: Set<string>;
  readonly overlaps: string[];
  readonly dispatchers: Set<number>;
  failures: number;
  /** Runs within each call. */
  during?: () => Promise<unknown>;
}

describe(`simultaneous commits on ${ACCOUNTS} aggregates, with seed ${SEED}`, { timeout: 2 * PATIENT.timeout }, () => {
  it('all succeed, and their events run once, one at a time, and in the order of the row locks', async () => {
    await expectOrderUnderLoad(await createDatabase());
  });

  it.skipIf(mayLackPgBouncer)('do the same through PgBouncer in transaction mode', async () => {
    const database = await createDatabase();
    const bouncer = await startPgBouncer(database.url, 'pool_mode = transaction\ndefault_pool_size = 12');
    onTestFinished(() => bouncer.close());
    await expectOrderUnderLoad({ ...database, url: bouncer.through(database.url) });
  });
});

async function createDatabase(): Promise<TestDatabase> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query(`create table accounts as select generate_series(1, ${ACCOUNTS})::text as id;
    create sequence tickets;
    create table effects (id serial, account text, transaction int, place int)`);
  return database;
}

async function expectOrderUnderLoad(database: TestDatabase): Promise<void> {
  const calls: Calls = { running: new Set(), overlaps: [], dispatchers: new Set(), failures: 0 };
  const [one, other] = [await startApp(database, calls, 0), await startApp(database, calls, 1)];
  const committed = new Map<string, Committed>();
  for (let round = 0; round < ROUNDS; round += 1) {
    const firstCall = gate();
    onTestFinished(firstCall.open);
    const writers = Array.from({ length: WRITERS }, (_, writer) => {
      const transaction = round * WRITERS + writer;
      const beforeVisible = writer < LATE_WRITERS ? firstCall.opened : undefined;
      return commitRandomly(writer % 2 === 0 ? one : other, transaction, beforeVisible);
    });
    // The late writers become visible during the round's first calls, which then last for several polls.
    const polled = Promise.allSettled(writers.slice(0, LATE_WRITERS)).then(() => sleep(100));
    calls.during = () => {
      firstCall.open();
      return polled;
    };
    for (const event of (await Promise.all(writers)).flat()) committed.set(nameOf(event), event);
    await expect.poll(() => database.query('select last_error from outbox_delivery limit 1'), PATIENT).toEqual([]);
  }

  const effects = (await database.query<AccountChanged>('select * from effects order by id')).map(nameOf);
  expect(effects.toSorted()).toEqual([...committed.keys()].sort());
  expect(calls.overlaps).toEqual([]);
  expect(findLate(effects.flatMap((name) => committed.get(name) ?? []))).toEqual([]);
  expect(calls.failures).toBeGreaterThan(0);
  expect(calls.dispatchers.size).toBe(2);
}

async function startApp(database: TestDatabase, calls: Calls, index: number): Promise<OutboxApp> {
  const random = new SeededRandom(-SEED * 2 - index);
  @Injectable()
  class FlakyListener {
    @OnOutboxEvent('ledger', AccountChanged)
    async book(
      @InboxEvent(AccountChanged) event: AccountChanged,
      @InboxTransaction() manager: EntityManager,
    ): Promise<void> {
      const { account, transaction, place } = event;
      if (calls.running.has(account)) calls.overlaps.push(nameOf(event));
      calls.running.add(account);
      calls.dispatchers.add(index);
      await manager.query('insert into effects (account, transaction, place) values ($1, $2, $3)', [
        account,
        transaction,
        place,
      ]);
      await calls.during?.();
      calls.running.delete(account);
      if (!random.chance(0.05)) return;
      calls.failures += 1;
      throw new Error('failed');
    }
  }
  const app = await startOutboxApp({
    database,
    imports: [InboxModule.forRoot({ migrate: 'auto' })],
    providers: [FlakyListener],
    outbox: {
      listeners: { transport: new InProcessTransport(), maxAttempts: 1000, backoff: () => 1 },
      dispatcher: { schedule: 'loop', wakeUp: false, pollIntervalMs: 10 },
    },
  });
  onTestFinished(() => app.close());
  return app;
}

/**
 * Emits before it locks its accounts, so that the order of the emits differs from that of the locks. The rows are only locked
 * and never changed, so nothing but the outbox could cause a serialization failure.
 */
async function commitRandomly(
  { dataSource, outbox }: OutboxApp,
  transaction: number,
  beforeVisible?: Promise<unknown>,
): Promise<Committed[]> {
  const random = new SeededRandom(SEED * 10_000 + transaction);
  const runner = dataSource.createQueryRunner();
  const kept: AccountChanged[] = [];
  let place = 0;
  const nextEvent = (): AccountChanged =>
    Object.assign(new AccountChanged(), { account: String(random.between(1, ACCOUNTS)), transaction, place: place++ });
  try {
    await runner.startTransaction(random.chance(0.4) ? 'REPEATABLE READ' : 'READ COMMITTED');
    for (let emits = random.between(1, 2); emits > 0; emits -= 1) {
      const events = Array.from({ length: random.chance(0.3) ? random.between(2, 5) : 1 }, nextEvent);
      const hasSavepoint = random.chance(0.3);
      const isUndone = hasSavepoint && kept.length > 0 && random.chance(0.7);
      if (hasSavepoint) await runner.startTransaction();
      await outbox.emit(runner.manager, events);
      if (hasSavepoint) await (isUndone ? runner.rollbackTransaction() : runner.commitTransaction());
      if (!isUndone) kept.push(...events);
    }
    let ticket: number | undefined;
    if (beforeVisible !== undefined) {
      // Places the deliveries now, as the commit does just before they become visible.
      await runner.query('set constraints all immediate');
      await beforeVisible;
    } else if (random.chance(0.8)) {
      await runner.query('select from accounts where id = any($1) order by id for update', [
        kept.map(({ account }) => account),
      ]);
      [{ ticket }] = await runner.query(`select nextval('tickets')::int as ticket`);
    }
    await runner.commitTransaction();
    return kept.map((event) => ({ ...event, ticket }));
  } finally {
    while (runner.isTransactionActive) await runner.rollbackTransaction();
    await runner.release();
  }
}

/** The effects that follow one of their account with a later emit in the same transaction, or with a later ticket. */
function findLate(effects: readonly Committed[]): string[] {
  const isLate = (event: Committed, earlier: Committed): boolean =>
    earlier.transaction === event.transaction
      ? earlier.place > event.place
      : (earlier.ticket ?? 0) > (event.ticket ?? Infinity);
  return effects
    .filter((event, index) =>
      effects.slice(0, index).some((earlier) => earlier.account === event.account && isLate(event, earlier)),
    )
    .map(nameOf);
}

function nameOf({ account, transaction, place }: AccountChanged): string {
  return `account ${account}, transaction ${transaction}, place ${place}`;
}
