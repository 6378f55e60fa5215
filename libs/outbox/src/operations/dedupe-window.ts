import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { DEFAULT_DEDUPE_WINDOW_MS } from '../core/inbox/inbox-options.js';
import { wholeNumber } from '../core/support/options.js';
import { DAY_MS } from '../core/support/timing.js';
import { durationInWords } from './doctor/in-words.js';
import { FIND_INBOXES_SQL } from './search/inbox-outcomes.sql.js';

/** Those in the outbox's schema come first. */
const INBOXES_READ = 20;

/** What a replay or a redrive does with delivered events that an inbox may have forgotten. */
export interface RepeatOptions {
  /** Also sends delivered events that are older than `dedupeWindowMs`, which may then be applied twice; default false. */
  readonly allowRepeats?: boolean;
  /** How long the destination recognizes a duplicate, in ms. Default: as long as this application's inbox, or 30 days. */
  readonly dedupeWindowMs?: number;
}

/** Returns the `destination` and `count` of the selected events that are beyond the records in these tables and this window. */
type CountRepeats = (processed: readonly string[], windowMs: number) => readonly [sql: string, values: unknown[]];

/** A listener's records are looked up. For any other consumer, only an event's age tells whether its record may be gone. */
export class DedupeWindow {
  constructor(
    private readonly client: SqlClient,
    private readonly names: OutboxNames,
    /** The window of the application's inbox, if it has one. */
    private readonly ownWindowMs: () => number | undefined,
  ) {}

  /** The reason to refuse a repair, or undefined. */
  async describeRepeats(options: RepeatOptions, count: CountRepeats): Promise<string | undefined> {
    const assumedMs = this.ownWindowMs() ?? DEFAULT_DEDUPE_WINDOW_MS;
    const windowMs = wholeNumber('dedupeWindowMs', options.dedupeWindowMs, assumedMs, 1, 3650 * DAY_MS);
    if (options.allowRepeats) return undefined;
    const inboxes = await this.client.query(FIND_INBOXES_SQL, [this.names.event, INBOXES_READ]);
    const tables = inboxes.rows.flatMap((row) => (row.is_granted ? String(row.processed) : []));
    const { rows } = await this.client.query(...count(tables, windowMs));
    if (rows.length === 0) return undefined;
    const counts = rows.map((row) => `${row.count} at ${row.destination}`).join(', ');
    return `Delivered events that are older than the dedupe window of ${durationInWords(windowMs)} could be applied twice: ${counts}. They could also overwrite newer data.`;
  }
}
