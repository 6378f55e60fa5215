import { afterCommit } from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { type Neighbor, type Shop, saleMade, startShop } from './shop.js';

type Step = (manager: EntityManager) => Promise<unknown>;

const succeed: Step = async () => undefined;
const fail: Step = () => Promise.reject(new Error('declined'));
export const swallowError: Step = (manager) => manager.query('select 1 / 0').catch(() => undefined);
export const refuseCommit: Step = (manager) => manager.query('insert into conflict default values');

/** The ways to store a row with its event. */
export const OPENERS: Record<string, (shop: Shop, name: string, step: Step) => Promise<unknown>> = {
  '@EmitsEvent': ({ service, sales, enter }, name, step) =>
    service.make(name, async () => {
      await enter();
      await sales.save({ name });
      await step(sales.manager);
    }),
  'outbox.transaction()': ({ outbox, sales, enter }, name, step) =>
    outbox.transaction(async (manager) => {
      await enter();
      await sales.save({ name });
      await outbox.emit(saleMade(name));
      await step(manager);
    }),
  'dataSource.transaction()': ({ dataSource, outbox, enter }, name, step) =>
    dataSource.transaction(async (manager) => {
      await outbox.emit(manager, saleMade(name));
      await enter(manager);
      await manager.save('sale', { name });
      await step(manager);
    }),
};

/** `either`: a neighbor that reacts to SQL errors may change the outcome. */
type Outcome = 'resolves' | 'rejects' | 'either';

/** What a transaction does after it has written its row. The nested sales must never be stored. */
function stepsOf(
  { service, sales, outbox }: Shop,
  committed: string[],
  { hidesWrites }: Neighbor,
): [string, Outcome, Step][] {
  const nested = (step: Step) =>
    service.make('nested', () => sales.save({ name: 'nested' }).then(() => step(sales.manager)));
  const catchNested = (step: Step) => () => nested(step).catch(() => undefined);
  const rollBackNested: Step = async (manager) => {
    await manager.queryRunner?.startTransaction();
    await manager.save('sale', { name: 'nested' });
    await outbox.emit(manager, saleMade('nested'));
    await afterCommit(() => committed.push('nested'));
    await manager.queryRunner?.rollbackTransaction();
  };
  return [
    ['succeeds', 'resolves', succeed],
    ['succeeds again', 'resolves', succeed],
    ['throws', 'rejects', fail],
    ['swallows an SQL error', 'either', swallowError],
    ['is refused at COMMIT', 'rejects', refuseCommit],
    ['catches a nested failure', hidesWrites ? 'rejects' : 'resolves', catchNested(fail)],
    ['catches a nested SQL error', 'either', catchNested((manager) => manager.query('select 1 / 0'))],
    ['rolls back a savepoint of TypeORM', 'resolves', rollBackNested],
    ['throws after a nested success', 'rejects', (manager) => nested(succeed).then(() => fail(manager))],
    ['succeeds at the end', 'resolves', succeed],
  ];
}

/** A transaction that has resolved has its row, its event and its callback. One that has failed has none of them. */
export async function expectAtomicTransactions(shop: Shop, neighbor: Neighbor = {}): Promise<void> {
  const resolved: string[] = [];
  const committed: string[] = [];
  for (const [opener, open] of Object.entries(OPENERS)) {
    for (const [does, outcome, step] of stepsOf(shop, committed, neighbor)) {
      const name = `${opener} ${does}`;
      const [result] = await Promise.allSettled([
        open(shop, name, (manager) => afterCommit(() => committed.push(name)).then(() => step(manager))),
      ]);
      shop.leave();
      if (result.status === 'fulfilled') resolved.push(name);
      else if (outcome === 'resolves') throw new Error(`${name}: ${result.reason}`, { cause: result.reason });
      if (outcome === 'rejects') expect(result.status, name).toBe('rejected');
    }
  }
  resolved.sort();
  expect(await shop.stored()).toEqual({ rows: resolved, events: resolved });
  expect(committed.sort()).toEqual(resolved);
}

/** The listener fails in three ways after its write, and then succeeds. */
export async function expectListenerToWriteOnce(shop: Shop): Promise<void> {
  const { service, receipts, database, dispatcher } = shop;
  await database.query('truncate outbox_event, outbox_delivery');
  const names = ['first', 'second', 'third'];
  for (const name of names) {
    await service.make(name, async () => undefined);
    for (const step of [fail, refuseCommit, swallowError, succeed]) {
      service.listener = async (sold) => {
        await shop.enter();
        await receipts.save({ name: sold });
        await step(receipts.manager);
      };
      await database.query('update outbox_delivery set available_at = now()');
      await dispatcher.dispatchOnce();
      shop.leave();
    }
  }
  expect(await shop.storedReceipts()).toEqual(names);
  expect(await database.query('select from processed_events')).toHaveLength(names.length);
  expect(await database.query('select last_error from outbox_delivery')).toEqual([]);
}

export function describeNeighbors(rows: readonly [string, Neighbor][]): void {
  describe('rows commit with their events, and a retried listener writes once', () => {
    it.each(rows)('beside %s', async (_, neighbor) => {
      const shop = await startShop(neighbor);
      await expectAtomicTransactions(shop, neighbor);
      await expectListenerToWriteOnce(shop);
    });
  });
}
