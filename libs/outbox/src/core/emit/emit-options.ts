import type { EventHeaders } from '../event/envelope.js';
import type { OptionNames } from '../support/errors/option-names.js';

/** Headers, due time and dedupe key for the events of one call. */
export interface EmitOptions {
  /** String metadata, such as the tenant, correlation id or trace context. At most 16 KiB as JSON. */
  readonly headers?: EventHeaders;
  /** Schedules the events for this many milliseconds after the emit, by the database's clock. At most 100 years. */
  readonly delayMs?: number;
  /** Schedules the events for this time, by the database's clock. A time in the past is due immediately. */
  readonly deliverAt?: Date;
  /** Identifies scheduled events for `cancel({ key })`. It need not be unique. At most 255 characters. */
  readonly cancelKey?: string;
  /** A later emit of the same event types with this key stores nothing and returns the first ids. At most 255 characters. */
  readonly dedupeKey?: string;
  /** How long `dedupeKey` stays in use after the emit that stored the events; default 24 hours. It also stays in use while they are scheduled. */
  readonly dedupeWindowMs?: number;
}

export const EMIT_OPTION_NAMES: OptionNames<EmitOptions> = {
  headers: 'opaque',
  delayMs: true,
  deliverAt: 'opaque',
  cancelKey: true,
  dedupeKey: true,
  dedupeWindowMs: true,
};
