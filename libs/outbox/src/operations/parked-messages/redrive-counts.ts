import type { RedriveResult } from './redrive-run.js';

/** A result as the CLI and the dashboard report it. Each message is counted once. */
export interface RedriveCounts {
  /** Selected messages that ran and failed. */
  readonly failed: number;
  /** Undefined if there are none. */
  readonly leftOut: number | undefined;
  /** Undefined if nothing waited. */
  readonly followers: { readonly processed: number; readonly failed: number; readonly waiting: number } | undefined;
}

/** @param selected the ids of a redrive. A discard or a release runs only followers. */
export function countOutcomes(
  { failed, leftOut, followers }: Omit<RedriveResult, 'processed'>,
  selected: readonly string[] = [],
): RedriveCounts {
  const [named, notRun] = [new Set(selected), new Set(leftOut)];
  const tried = failed.filter((id) => !notRun.has(id));
  const failedFollowers = tried.filter((id) => !named.has(id)).length;
  const { processed = 0, waiting = 0 } = followers ?? {};
  return {
    failed: tried.length - failedFollowers,
    leftOut: leftOut?.length,
    followers: processed + failedFollowers + waiting > 0 ? { processed, failed: failedFollowers, waiting } : undefined,
  };
}
