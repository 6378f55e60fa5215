/** The fields that an OutboxError adds to a standard error. */
export interface OutboxErrorDetails {
  /** A stable identifier, listed in docs/reference/errors.md. */
  readonly code: string;
  /** True when the same call may succeed later without a change of code, configuration or data. */
  readonly retryable?: boolean;
  /** What was caught, if anything. */
  readonly cause?: unknown;
}

/** The base class of the library's errors, with a stable `code`. */
export class OutboxError extends Error {
  /** Stable: it does not change within a major version. */
  readonly code: string;
  /** True when the same call may succeed later without a change of code, configuration or data. */
  readonly retryable: boolean;

  constructor(message: string, details: OutboxErrorDetails) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.name = new.target.name;
    this.code = details.code;
    this.retryable = details.retryable ?? false;
  }
}
