import type { AppliedPosition } from '../store/applied-position.js';

/** What tells the age of an ordered event. */
export interface EventStamp {
  readonly sequence: bigint;
  readonly createdAtMs: number | undefined;
}

/**
 * How an event relates to those that were applied.
 *
 * - `next`: its sequence is not lower.
 * - `reused`: it was created later, but its sequence is not higher, so the producer's numbering went back.
 * - `older`: its sequence is lower, and it was not created later.
 * - `unknown`: it may be older or new.
 */
export type EventAge = 'next' | 'reused' | 'older' | 'unknown';

/** @param startedAtMs when this process started; a position without a time is presumed to date from then. */
export function ageOf({ sequence, createdAtMs }: EventStamp, applied: AppliedPosition, startedAtMs: number): EventAge {
  const isLower = sequence < applied.sequence;
  if (createdAtMs === undefined) return isLower ? 'older' : 'next';

  // Sequences from before a restore cannot be compared with those after it.
  const { restore } = applied;
  if (restore !== undefined && createdAtMs < restore.beforeMs) {
    const precedesLost = sequence <= restore.lostSequence && createdAtMs <= restore.afterMs;
    return isLower || precedesLost ? 'older' : 'unknown';
  }

  if (applied.createdAtMs === undefined) {
    if (!isLower) return 'next';
    return createdAtMs > startedAtMs ? 'unknown' : 'older';
  }
  if (sequence <= applied.sequence && createdAtMs > applied.createdAtMs) return 'reused';
  return isLower ? 'older' : 'next';
}

/** The position after an event that is `next` or `reused` was applied. */
export function positionAfter({ sequence, createdAtMs }: EventStamp, applied: AppliedPosition): AppliedPosition {
  if (createdAtMs === undefined || applied.createdAtMs === undefined) {
    return { sequence, createdAtMs, restore: applied.restore };
  }
  const restore =
    sequence <= applied.sequence && createdAtMs > applied.createdAtMs
      ? { lostSequence: applied.sequence, afterMs: applied.createdAtMs, beforeMs: createdAtMs }
      : applied.restore;
  return { sequence, createdAtMs: Math.max(createdAtMs, applied.createdAtMs), restore };
}
