import { Logger, makeWorkerUtils, run } from 'graphile-worker';
import {
  CREATE_PROCESSED,
  callMailService,
  connect,
  INSERT_ORDER,
  INSERT_SHIPMENT_IF_NEW,
  MAIL_CALLS,
  NOTE,
  POOL_SIZE,
  type StartShop,
  shipOnce,
} from './job.js';

/** Batches its fetches and completions. The mail task runs with the defaults. */
const TUNED = { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 };

/** A task has no transaction with its job, so its insert is idempotent instead. */
export const startGraphile: StartShop = shopWith((dataSource, apply, order) =>
  apply([order], () => dataSource.query(INSERT_SHIPMENT_IF_NEW, [order])),
);

export const startGraphileWithInbox: StartShop = shopWith(shipOnce);

function shopWith(ship: typeof shipOnce): StartShop {
  return async (url, effect, apply) => {
    const dataSource = await connect(url);
    await dataSource.query(CREATE_PROCESSED);
    const common = { connectionString: url, logger: new Logger(() => () => undefined) };
    const isMail = effect === 'mail';
    await run({
      ...common,
      concurrency: isMail ? MAIL_CALLS : POOL_SIZE,
      maxPoolSize: 4,
      noHandleSignals: true,
      parsedCronItems: [],
      preset: { worker: isMail ? {} : TUNED },
      taskList: {
        order(payload, { job }) {
          const { order } = payload as { order: number }; // written below
          return isMail ? apply([order], callMailService) : ship(dataSource, apply, order, job.id);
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
}
