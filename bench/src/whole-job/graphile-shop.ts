import { type AddJobsJobSpec, Logger, makeWorkerUtils, run } from 'graphile-worker';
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
import { aggregateOf, IS_ORDERED, JOB } from './own-job.js';

const TABLES = 'graphile_worker._private_job_queues, graphile_worker._private_jobs';

/** Batches its fetches and completions. The mail task runs with the defaults. */
const TUNED = { localQueue: { size: 500 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 };

/** A fetch has one job of each queue. Each completion triggers the next fetch, so a shorter poll interval gains nothing. */
const ORDERED = {
  localQueue: { size: JOB.aggregates === 'ten aggregates' ? 50 : JOB.load === 'backlog' ? 5000 : 500 },
};

/** A task has no transaction with its job, so its insert is idempotent instead. */
export const startGraphile: StartShop = shopWith((dataSource, apply, order) =>
  apply([order], () => dataSource.query(INSERT_SHIPMENT_IF_NEW, [order])),
);

export const startGraphileWithInbox: StartShop = shopWith(shipOnce);

function shopWith(ship: typeof shipOnce): StartShop {
  return async (url, apply) => {
    const dataSource = await connect(url);
    await dataSource.query(CREATE_PROCESSED);
    const common = { connectionString: url, logger: new Logger(() => () => undefined) };
    const isMail = JOB.effect === 'mail';
    await run({
      ...common,
      concurrency: isMail ? MAIL_CALLS : POOL_SIZE,
      maxPoolSize: 4,
      noHandleSignals: true,
      parsedCronItems: [],
      preset: { worker: isMail ? {} : { ...TUNED, ...(IS_ORDERED && ORDERED) } },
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
          await manager.query("select 1 from graphile_worker.add_job('order', $1, $2)", [
            { order, note: NOTE },
            queueOf(order),
          ]);
        }),
      fill: async (orders) => {
        await utils.addJobs(orders.map(jobOf));
        await dataSource.query(`analyze ${TABLES}`);
      },
      unfinishedSql: 'select from graphile_worker._private_jobs',
      // Every fetch locks all idle queues, so the empty ones must go.
      tidy: async () => {
        await utils.cleanup({ tasks: ['GC_JOB_QUEUES'] });
        await dataSource.query(`vacuum ${TABLES}`);
      },
    };
  };
}

function queueOf(order: number): string | undefined {
  return IS_ORDERED ? aggregateOf(order) : undefined;
}

/** The jobs of one statement would have the same time, and therefore no order. */
function jobOf(order: number): AddJobsJobSpec {
  const ordered = IS_ORDERED && { queueName: aggregateOf(order), runAt: new Date(order) };
  return { identifier: 'order', payload: { order, note: NOTE }, ...ordered };
}
