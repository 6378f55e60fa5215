import type { ReceivedEvent } from '../../event/envelope.js';

/** The place of an ordered event among the events of its aggregate. */
export interface Position {
  /** Includes the producer, because each one numbers its own aggregates. Its digest is stored: keep the format. */
  readonly aggregate: string;
  readonly sequence: bigint;
}

/** Undefined for an unordered event. Without an aggregate type, a CloudEvent's `sequence` can mean anything. */
export function positionOf(event: Partial<ReceivedEvent> | undefined): Position | undefined {
  if (event?.sequence === undefined || !event.aggregateType || event.aggregateId === undefined) return undefined;
  // The source of a Debezium record continues with its offset. A CloudEvents source is a URI and has no space.
  const producer = event.source?.split(', ')[0];
  return { aggregate: JSON.stringify([producer, event.aggregateType, event.aggregateId]), sequence: event.sequence };
}
