import { DeadLetterService } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { claimDeliveriesSql } from '../../../../libs/outbox/src/core/dispatch/store/claim-deliveries.sql.js';
import { claimValues } from '../../../../libs/outbox/src/core/dispatch/store/claim-steps.sql.js';
import type { Claim } from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { byHand } from '../../../support/by-hand.js';
import { claimRequest, finalization, idsOf, mustClaim, tableNames } from '../../../support/outbox-queue.js';
import { changed, type OrderApp, startOrderApp } from './order-app.js';

const stepsOf = ({ deliveries }: Claim) => deliveries.map(({ envelope }) => Object(envelope?.payload).step);
const list = (count: number, from = 1) => Array.from({ length: count }, (_, index) => changed('a', from + index));

/** A transaction whose deliveries have their places, as in the last moment before its commit is visible. */
async function aboutToCommit(app: OrderApp, events: readonly object[]) {
  const open = await app.begin();
  await open.emit(...events);
  await open.runner.query('set constraints all immediate');
  return open;
}

describe('deliveries that become visible in front of a running one', () => {
  it.each([1, 9, 10, 11, 150, 3000])('wait until it has finished, if there are %i', async (count) => {
    const app = await startOrderApp();
    const [one, other] = [app.openStore(), app.openStore()];
    const late = await aboutToCommit(app, list(count));
    await app.emit(changed('a', 0));
    const running = await mustClaim(one);
    await late.commit();

    expect((await other.claim(claimRequest())).kind).not.toBe('claimed');
    await app.emit(changed('b', 7));
    expect(stepsOf(await mustClaim(other))).toEqual([7]);

    await one.finalize(running, finalization({ delivered: idsOf(running) }));
    expect(stepsOf(await mustClaim(other))[0]).toBe(1);
  });

  it('wait for a claim that has not committed yet', async () => {
    const app = await startOrderApp();
    const late = await aboutToCommit(app, list(1));
    await app.emit(changed('a', 0));
    const claiming = new pg.Client(app.database.url);
    await claiming.connect();
    onTestFinished(() => claiming.end());
    await claiming.query('begin');
    await claiming.query(claimDeliveriesSql(tableNames), claimValues(claimRequest(), { isAlone: true }));
    await late.commit();
    expect((await app.openStore().claim(claimRequest())).kind).not.toBe('claimed');
  });

  it('wait also if they fall behind a delivery that was claimed and released before', async () => {
    const app = await startOrderApp();
    const [one, other] = [app.openStore(), app.openStore()];
    await app.emit(...list(3));
    const first = await mustClaim(one, { batchSize: 1 });
    await one.finalize(first, finalization({ delivered: idsOf(first) }));
    const running = await mustClaim(one);
    const [second = '', third] = idsOf(running);
    await one.finalize(running, finalization({ released: [second] }));
    expect((await other.claim(claimRequest())).kind).not.toBe('claimed');
    expect((await app.deliveries()).filter(({ isLeased }) => isLeased)).toMatchObject([{ id: third }]);
  });
});

const redrive = (app: OrderApp) =>
  app.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand, { allowOutOfOrder: true });

it('redriven dead letters wait for a later event of their aggregate that is running', async () => {
  const app = await startOrderApp();
  const store = app.openStore();
  await app.emit(...list(3));
  for (const _ of [1, 2]) {
    const claim = await mustClaim(store, { batchSize: 1 });
    const dead = idsOf(claim).map((id) => ({ id, error: 'rejected', blocksKey: false }));
    await store.finalize(claim, finalization({ dead }));
  }
  expect(stepsOf(await mustClaim(store))).toEqual([3]);
  expect(await redrive(app)).toBe(2);
  expect((await app.openStore().claim(claimRequest())).kind).not.toBe('claimed');
});

it.each(['new', 'redriven'])(
  'a claim reads the %s backlog of an aggregate once, and not again for each batch',
  async (kind) => {
    const app = await startOrderApp();
    await app.emit(...list(5000));
    if (kind === 'redriven') {
      await app.database.query('update outbox_delivery set status = 1, lease_version = 7, is_checked = true');
      await redrive(app);
      await app.database.query('vacuum outbox_delivery');
    }
    const store = app.openStore();
    const first = await mustClaim(store, { batchSize: 10 });
    await store.finalize(first, finalization({ delivered: idsOf(first) }));

    const client = new pg.Client(app.database.url);
    await client.connect();
    onTestFinished(() => client.end());
    await client.query('begin; set enable_seqscan = off; set enable_bitmapscan = off; set enable_sort = off');
    const values = claimValues(claimRequest({ batchSize: 10 }), { isAlone: true });
    expect((await client.query(claimDeliveriesSql(tableNames), values)).rows).toHaveLength(10);
    const { rows } = await client.query(
      `select pg_stat_get_xact_tuples_returned('outbox_delivery_key'::regclass)::int as read`,
    );
    expect(rows[0].read).toBeLessThan(200);
  },
);
