import type { INestApplicationContext, InjectionToken } from '@nestjs/common';
import { DataSource, type EntityManager } from 'typeorm';
import { outboxToken } from '../core/config/tokens.js';
import { DataSourceClient } from '../core/database/application-clients.js';
import { OUTBOX_NAMES, type OutboxNames } from '../core/database/table-names.js';
import { OutboxDispatcher } from '../core/dispatch/outbox-dispatcher.js';
import { OutboxService } from '../core/emit/outbox.service.js';
import { SchemaStartup } from '../core/schema/schema-startup.js';
import { ConfigurationError } from '../core/support/errors.js';
import { wholeNumber } from '../core/support/options.js';
import { outsideTransaction } from '../core/transaction/ambient-context.js';
import { PostgresTestStore } from './test-store.js';

/**
 * Runs `work` in a transaction that is always rolled back. Code in this process joins it: injected repositories,
 * `@EmitsEvent`, `outbox.emit()`, `outbox.transaction()`, and nested transactions as savepoints. A request over a
 * socket does not, and neither does the dispatcher, which sees only committed events.
 *
 * @returns what `work` resolves to; rejects with its error.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function rollBackAfter<T>(
  app: INestApplicationContext,
  work: (manager: EntityManager) => Promise<T>,
  choice: OutboxChoice = {},
): Promise<T> {
  const { dataSource, service } = outboxOf(app, choice);
  const runner = dataSource.createQueryRunner();
  try {
    await runner.startTransaction();
    return await outsideTransaction(() => service.enlist(runner, () => work(runner.manager)));
  } finally {
    // Several rollbacks are needed if a nested transaction was not awaited.
    while (runner.isTransactionActive && !runner.isReleased) await runner.rollbackTransaction();
    await runner.release();
  }
}

/**
 * Deletes all events, scheduled events, dedupe keys, deliveries, dead letters and the audit log, and the sequences that the
 * inbox has applied. Use it between tests that commit. Call it while nothing is being dispatched. After `synchronize(true)`,
 * it creates the tables of the outbox and the inbox again.
 *
 * @returns the number of deleted events.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function clearOutbox(app: INestApplicationContext, choice: OutboxChoice = {}): Promise<number> {
  const { dataSource, store } = outboxOf(app, choice);
  const startup = app.get(SchemaStartup, { strict: false });
  await startup.restoreDropped(dataSource);
  await store.clearPositions(startup.componentsOf(dataSource).flatMap(({ positions }) => positions ?? []));
  return store.clear();
}

/**
 * Makes all retries and deferred deliveries due now, and ends the wait of open circuit breakers. Fake timers cannot do
 * this, because due times use the database's clock. Attempts, event ages and leases do not change. A dispatcher that
 * has just found a destination unreachable may take a second to poll again.
 *
 * @returns the number of deliveries that were waiting.
 * @throws ConfigurationError when the application has no outbox in that DataSource.
 */
export async function makeRetriesDue(app: INestApplicationContext, choice: OutboxChoice = {}): Promise<number> {
  return outboxOf(app, choice).store.makeRetriesDue();
}

/**
 * Moves the due time of every scheduled event, and the end of every dedupe window, `byMs` closer; `drain()` then
 * delivers the events that are due. Fake timers cannot do this, because the database's clock decides.
 *
 * @returns how many scheduled events are due now.
 */
export async function advanceSchedule(
  app: INestApplicationContext,
  byMs: number,
  choice: OutboxChoice = {},
): Promise<number> {
  return outboxOf(app, choice).store.advanceSchedule(wholeNumber('byMs', byMs, 0, 0, 36_525 * 86_400_000));
}

/** Selects one of the application's outboxes. */
export interface OutboxChoice {
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken<DataSource>;
}

export interface TestOutbox {
  readonly dataSource: DataSource;
  readonly service: OutboxService;
  readonly dispatcher: OutboxDispatcher;
  readonly store: PostgresTestStore;
}

/** @throws ConfigurationError when the application has no outbox in that DataSource. */
export function outboxOf(app: INestApplicationContext, choice: OutboxChoice): TestOutbox {
  const token = choice.dataSource ?? DataSource;
  const find = <T>(wanted: InjectionToken<T>): T => app.get(wanted, { strict: false });
  let names: OutboxNames;
  try {
    names = find(outboxToken<OutboxNames>(OUTBOX_NAMES, token));
  } catch (error) {
    throw new ConfigurationError(
      'the application has no OutboxModule for that DataSource. Pass the application or TestingModule that imports it, and the token of its DataSource.',
      { cause: error },
    );
  }
  const dataSource = find(token);
  return {
    dataSource,
    service: find(outboxToken(OutboxService, token)),
    dispatcher: find(outboxToken(OutboxDispatcher, token)),
    store: new PostgresTestStore(new DataSourceClient(dataSource), names),
  };
}
