import { Logger, makeWorkerUtils, run } from 'graphile-worker';
import { callMailService, connect, INSERT_ORDER, INSERT_SHIPMENT, MAIL_CALLS, NOTE, type StartShop } from './job.js';

/** Batches its fetches and completions. The mail task runs with the defaults. */
const TUNED = { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 };

/** A task has no transaction with its job, so its insert is idempotent instead. */
export const startGraphile: StartShop = async (url, effect, apply) => {
  const dataSource = await connect(url);
  const common = { connectionString: url, logger: new Logger(() => () => undefined) };
  const isMail = effect === 'mail';
  const ship = (order: number): Promise<unknown> =>
    dataSource.query(`${INSERT_SHIPMENT} on conflict do nothing`, [order]);
  await run({
    ...common,
    concurrency: isMail ? MAIL_CALLS : 10,
    maxPoolSize: 4,
    noHandleSignals: true,
    parsedCronItems: [],
    preset: { worker: isMail ? {} : TUNED },
    taskList: {
      order(payload) {
        const { order } = payload as { order: number }; // written below
        return apply([order], isMail ? callMailService : () => ship(order));
      },
    },
  });
  const utils = await makeWorkerUtils({ ...common, maxPoolSize: 1 });
  return {
    place: (order) =>
      dataSource.transaction(async (manager) => {
        await manager.query(INSERT_ORDER, [order]);
        await manager.query("select 1 from graphile_worker.add_job('order', $1)", [{ order, note: NOTE }]);
      }),
    fill: (orders) => utils.addJobs(orders.map((order) => ({ identifier: 'order', payload: { order, note: NOTE } }))),
  };
};
