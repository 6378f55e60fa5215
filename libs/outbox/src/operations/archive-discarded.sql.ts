import type { OutboxNames } from '../core/database/table-names.js';

/** What a statement that deletes deliveries must return for `archiveDiscarded`. */
export const DISCARDED_COLUMNS = 'd.id, d.event_id, d.destination, d.attempts, d.history, d.done_at';

/**
 * An insert that records the deliveries of the query `deleted` as discarded at the time `at`. The replay of a delivered event
 * has a `done_at`. It gets no record, so that its event stays delivered.
 */
export function archiveDiscarded(names: OutboxNames, deleted: string, at: string): string {
  return `insert into ${names.archive} (id, event_id, destination, attempts, history, done_at, outcome)
  select id, event_id, destination, attempts, history, ${at}, 'discarded' from ${deleted} where done_at is null`;
}
