import { hash } from 'node:crypto';

interface OfAggregate {
  readonly aggregateType?: unknown;
  readonly aggregateId?: unknown;
}

/** Identifies an event's aggregate without naming it. Undefined if the event has none. It is stored: keep the format. */
export function aggregateDigest({ aggregateType, aggregateId }: OfAggregate = {}): string | undefined {
  if (aggregateType == null || aggregateId == null) return undefined;
  return hash('sha256', JSON.stringify([String(aggregateType), String(aggregateId)]), 'hex');
}
