import { type Db, PgBoss } from 'pg-boss';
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

const QUEUE = 'order';
const POLLING = { burstWhenBatchFull: true, pollingIntervalSeconds: 0.5, notifyPollingIntervalSeconds: 0.5 };

type Ship = (orders: readonly number[], transaction: Db, apply: Apply) => Promise<void>;

export const startPgBoss: StartShop = shopWith(async (orders, transaction, apply) => {
  for (const order of orders) await apply([order], () => transaction.executeSql(INSERT_SHIPMENT, [order]));
});

export const startBulkPgBoss: StartShop = shopWith((orders, transaction, apply) =>
  apply(orders, () => transaction.executeSql(INSERT_SHIPMENTS, [orders])),
);

/** Two transactional workers with batches of 100, which complete their jobs in the handler's transaction. */
function shopWith(ship: Ship): StartShop {
  return async (url, effect, apply) => {
    const dataSource = await connect(url);
    const boss = new PgBoss({ connectionString: url, useListenNotify: true, max: 6 });
    boss.on('error', (error) => process.stderr.write(`pg-boss: ${error.message}\n`));
    await boss.start();
    await boss.createQueue(QUEUE, { notify: true });
    if (effect === 'mail') {
      await boss.work<{ order: number }>(QUEUE, { ...POLLING, batchSize: MAIL_CALLS }, (jobs) =>
        Promise.all(jobs.map(({ data }) => apply([data.order], callMailService))),
      );
    } else {
      const options = { ...POLLING, batchSize: 100, localConcurrency: 2, transactional: true } as const;
      await boss.work(QUEUE, options, (jobs: readonly { data: { order: number } }[], transaction: Db) =>
        ship(
          jobs.map(({ data }) => data.order),
          transaction,
          apply,
        ),
      );
    }
    return {
      place: (order) =>
        dataSource.transaction(async (manager) => {
          const db: Db = { executeSql: async (text, values) => ({ rows: await manager.query(text, values) }) };
          await manager.query(INSERT_ORDER, [order]);
          await boss.send(QUEUE, { order, note: NOTE }, { db });
        }),
      fill: (orders) =>
        boss.insert(
          QUEUE,
          orders.map((order) => ({ data: { order, note: NOTE } })),
        ),
    };
  };
}
