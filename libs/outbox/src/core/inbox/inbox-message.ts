import type { ReceivedEvent } from '../event/envelope.js';

/** An event for one consumer. */
export interface InboxMessage {
  /** The consumer name, at most 100 characters. Events are deduplicated per consumer. */
  readonly consumer: string;
  /**
   * The id has at most 255 characters and is the same for every delivery of the event. Headers and time place the
   * processing in the trace of the event; see docs/operations/telemetry.md. `onStale` reads source, aggregate,
   * sequence and time. Pass the producer's time, not the time of receipt.
   */
  readonly event: Pick<ReceivedEvent, 'id' | 'type' | 'payload'> &
    Partial<Pick<ReceivedEvent, 'headers' | 'createdAt' | 'stableContent'>> &
    Partial<Record<'source' | 'aggregateType' | 'aggregateId' | 'sequence', unknown>>;
  /** Stores the handler's result, at most 1 MiB of JSON, and returns it for duplicates. Default false. */
  readonly keepResult?: boolean;
  /** What to do with an ordered event that is older than one already applied with this option. Default: apply it. */
  readonly onStale?: 'skip' | 'park' | undefined;
}

/** The outcome of `process()`: `processed` if this call ran the handler, or `duplicate` if an earlier call did. */
export type InboxResult<T> =
  | { readonly outcome: 'processed'; readonly result: T }
  /** `result` is the JSON form of the first one's result, or undefined when none was kept. `isStale`: skipped by `onStale`. */
  | { readonly outcome: 'duplicate'; readonly result: unknown; readonly isStale?: true };
