/** Counts the delivery outcomes of one or more claims. */
export interface DispatchSummary {
  readonly claimed: number;
  readonly delivered: number;
  /** Delivered events that the destination reported as duplicates. */
  readonly duplicates: number;
  /** Failed attempts that will be retried after a backoff. */
  readonly retried: number;
  /** Rescheduled without using an attempt: by a deferral, or after a call that did nothing. */
  readonly deferred: number;
  /** New dead letters, including those whose last lease expired. */
  readonly dead: number;
  /** Returned to the queue without being sent, for example because their endpoint is busy or down. */
  readonly released: number;
  /** Outcomes that could not be written because another dispatcher had taken the delivery over. */
  readonly leaseLost: number;
  /** Failures that the transport threw instead of classifying them. */
  readonly unclassified: number;
}

export const nothingDispatched: DispatchSummary = {
  claimed: 0,
  delivered: 0,
  duplicates: 0,
  retried: 0,
  deferred: 0,
  dead: 0,
  released: 0,
  leaseLost: 0,
  unclassified: 0,
};

const COUNTERS = Object.keys(nothingDispatched) as (keyof DispatchSummary)[]; // it has no other keys

export function addSummaries(one: DispatchSummary, other: DispatchSummary): DispatchSummary {
  const sum = { ...nothingDispatched };
  for (const counter of COUNTERS) sum[counter] = one[counter] + other[counter];
  return sum;
}
