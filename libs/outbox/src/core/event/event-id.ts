import { v7 } from 'uuid';

/** A new event id: UUID version 7 (RFC 9562), so that ids of one process sort by the time they were made. */
export function newEventId(): string {
  return v7();
}

/** An id for a scheduled event. It carries the due time, so that the event enters the log's partition of that day. */
export function newEventIdAt(dueAtMs: number): string {
  return v7({ msecs: Math.floor(dueAtMs) });
}
