import { createHash } from 'node:crypto';
import { bigintAsText } from '../../event/json.js';

export interface PositionKey {
  readonly consumer: string;
  readonly aggregate: string;
}

/** How far a consumer has applied the events of an aggregate. */
export interface AppliedPosition {
  readonly sequence: bigint;
  /** When the newest applied event was created. Absent if no event had a time, or only the sequence is stored. */
  readonly createdAtMs?: number | undefined;
  /** Absent unless the producer's numbering went back. */
  readonly restore?: Restore | undefined;
}

/** The last restore of the producer, detected because the sequence numbers of an aggregate went back. */
export interface Restore {
  /** The highest sequence that was applied before the restore. */
  readonly lostSequence: bigint;
  /** The creation time of the last event that was applied before the restore. */
  readonly afterMs: number;
  /** The creation time of the first event that was applied after the restore. */
  readonly beforeMs: number;
}

export interface PositionRow {
  readonly aggregate_digest: Uint8Array;
  readonly sequence: string;
}

/**
 * The values of the two rows that hold a position. The first has only the sequence, under the digest of the aggregate.
 * The second has the whole position as JSON, under another digest.
 */
export function positionValues(key: PositionKey, position: AppliedPosition): (string | Buffer)[] {
  const json = JSON.stringify(position, bigintAsText);
  const { consumer, aggregate } = key;
  return [consumer, digestOf(aggregate), String(position.sequence), consumer, digestOf(`${aggregate} times`), json];
}

/** Reads both rows, in any order. The second can be missing or have a lower sequence, and its time is then outdated. */
export function positionFromRows({ aggregate }: PositionKey, rows: readonly PositionRow[]): AppliedPosition {
  const digest = digestOf(aggregate);
  const isFirst = (row: PositionRow): boolean => digest.equals(Buffer.from(row.aggregate_digest));
  const sequence = BigInt(rows.find(isFirst)?.sequence ?? 0);
  const json = rows.find((row) => !isFirst(row))?.sequence ?? '{}';
  const saved: AppliedPosition = JSON.parse(json, (_, value: unknown) =>
    typeof value === 'string' ? BigInt(value) : value,
  );
  return saved.sequence === sequence ? saved : { sequence, restore: saved.restore };
}

function digestOf(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}
