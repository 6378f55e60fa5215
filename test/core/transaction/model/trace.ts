/** What happened to one statement or scope. Times are positions in the order of events, not durations. */
export interface Span {
  start: number;
  end: number;
  /** Name and message, if it rejected. */
  error?: string;
  /** The rows that a read saw. */
  seen?: number[];
  /** The callback of a scope, if it was called. */
  body?: Span;
  /** For a scope: repositories used the transaction of its manager when the callback began. */
  isAmbient?: boolean;
}

/** The ids of the steps that left something in each table. */
export interface Stored {
  readonly rows: readonly number[];
  readonly children: readonly number[];
  readonly events: readonly number[];
  readonly inboxRecords: readonly number[];
}

/** One run of a program, after everything that it started has settled. */
export interface Trace {
  /** By the id of the step. A step that was not reached has none. */
  readonly spans: Readonly<Record<number, Span>>;
  readonly stored: Stored;
  /** Hangs, leaked connections and unhandled rejections. The process is not used again after one. */
  readonly incidents: readonly string[];
}

/** The end of a span that has not ended. JSON has no Infinity. */
export const NEVER = Number.MAX_SAFE_INTEGER;
