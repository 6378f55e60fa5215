import { aggregateIn, BATCH_SIZE, type Job } from './job.js';

/** The job of this process, which measure-sides.ts has started. */
export const JOB: Job = JSON.parse(process.argv[3] ?? '');

export const IS_ORDERED: boolean = JOB.order !== 'none';

export const OWN_BATCH_SIZE: number = IS_ORDERED ? BATCH_SIZE.ordered : BATCH_SIZE.unordered;

export function aggregateOf(order: number): string {
  return aggregateIn(JOB.aggregates, order);
}
