import type { DataSource, QueryRunner } from 'typeorm';
import { type AmbientFrame, frames } from './ambient-state.js';
import { outsidePlainTransaction } from './plain-transaction.js';

/** The innermost frame of this DataSource, ended or not. */
export function findFrame(dataSource: DataSource): AmbientFrame | undefined {
  let frame = frames.getStore();
  while (frame !== undefined && frame.dataSource !== dataSource) frame = frame.parent;
  return frame;
}

/** The runner that statements of this DataSource take part in now, if any. */
export function ambientRunner(dataSource: DataSource): QueryRunner | undefined {
  const frame = findFrame(dataSource);
  return frame === undefined || frame.ended ? undefined : frame.runner;
}

/** A frame inside those that are open now. Whoever opens it sets `ended` when the transaction is over. */
export function openFrame(dataSource: DataSource, runner: QueryRunner): AmbientFrame {
  return { dataSource, runner, parent: frames.getStore(), ended: false };
}

export function runInFrame<T>(frame: AmbientFrame, work: () => T): T {
  return frames.run(frame, work);
}

/** Runs `work` as if no transaction were open around it. */
export function outsideTransaction<T>(work: () => T): T {
  return frames.run(undefined, () => outsidePlainTransaction(work));
}
