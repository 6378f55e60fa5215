import { type Db, type JobInsert, PgBoss } from 'pg-boss';
import type { EntityManager } from 'typeorm';
import {
  type Apply,
  callMailService,
  connect,
  INSERT_ORDER,
  INSERT_SHIPMENT,
  INSERT_SHIPMENTS,
  MAIL_CALLS,
  NOTE,
  type StartShop,
} from './job.js';
import { aggregateOf, IS_ORDERED, JOB, OWN_BATCH_SIZE } from './own-job.js';

const QUEUE = 'order';
const POLLING = { burstWhenBatchFull: true, pollingIntervalSeconds: 0.5, notifyPollingIntervalSeconds: 0.5 };

/** With an order, a second worker gains less than its fetches cost the writers. */
const WORKERS = IS_ORDERED && JOB.load === 'sustained' ? 1 : 2;

type Ship = (orders: readonly number[], transaction: Db, apply: Apply) => Promise<void>;

export const startPgBoss: StartShop = shopWith(async (orders, transaction, apply) => {
  for (const order of orders) await apply([order], () => transaction.executeSql(INSERT_SHIPMENT, [order]));
});

export const startBulkPgBoss: StartShop = shopWith((orders, transaction, apply) =>
  apply(orders, () => transaction.executeSql(INSERT_SHIPMENTS, [orders])),
);

/** Transactional workers with batches, which complete their jobs in the handler's transaction. */
function shopWith(ship: Ship): StartShop {
  return async (url, apply) => {
    const dataSource = await connect(url);
    const boss = new PgBoss({ connectionString: url, useListenNotify: true, max: 6 });
    boss.on('error', (error) => process.stderr.write(`pg-boss: ${error.message}\n`));
    await boss.start();
    await boss.createQueue(QUEUE, { notify: true, ...(IS_ORDERED && { policy: 'key_strict_fifo' }) });
    if (JOB.effect === 'mail') {
      await boss.work<{ order: number }>(QUEUE, { ...POLLING, batchSize: MAIL_CALLS }, (jobs) =>
        Promise.all(jobs.map(({ data }) => apply([data.order], callMailService))),
      );
    } else {
      const options = {
        ...POLLING,
        batchSize: OWN_BATCH_SIZE,
        localConcurrency: WORKERS,
        transactional: true,
      } as const;
      const worker = await boss.work(
        QUEUE,
        options,
        async (jobs: readonly { data: { order: number } }[], transaction: Db) => {
          await ship(
            jobs.map(({ data }) => data.order),
            transaction,
            apply,
          );
          // A fetch has one job of each key, so a batch that is not full may still leave a backlog.
          if (IS_ORDERED && JOB.load !== 'paced') boss.notifyWorker(worker);
        },
      );
    }
    return {
      place: (order) =>
        dataSource.transaction(async (manager) => {
          await manager.query(INSERT_ORDER, [order]);
          await boss.send(QUEUE, { order, note: NOTE }, { db: dbOf(manager), ...keyOf(order) });
        }),
      unfinishedSql: "select from pgboss.job_common where name = 'order' and state < 'completed'",
      fill: (orders) =>
        dataSource.transaction(async (manager) => {
          await boss.insert(QUEUE, orders.map(jobOf), { db: dbOf(manager) });
          // Its fetch is several times slower with the statistics of an empty queue.
          await manager.query('analyze pgboss.job_common');
        }),
    };
  };
}

function dbOf(manager: EntityManager): Db {
  return { executeSql: async (text, values) => ({ rows: await manager.query(text, values) }) };
}

function jobOf(order: number): JobInsert {
  return { data: { order, note: NOTE }, ...(IS_ORDERED && { id: risingId(order) }), ...keyOf(order) };
}

function keyOf(order: number): { readonly singletonKey?: string } {
  return IS_ORDERED ? { singletonKey: aggregateOf(order) } : {};
}

/** The jobs of one statement have the same time, so their ids decide the order. */
function risingId(order: number): string {
  return `00000000-0000-4000-8000-${String(order).padStart(12, '0')}`;
}
