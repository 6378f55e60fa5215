import type { OutboxNames } from '../../database/table-names.js';

/**
 * Common table expressions that update the dedupe keys of canceled events. A key is deleted if all of its events are
 * canceled at once. Otherwise a key that was extended to the due time expires now, so that only its remaining events
 * keep it in use. That never waits: a transaction that has locked such a key is canceling another of its events.
 *
 * @param canceled the expression that returns `id`, `due_at` and `dedupe_digest` of the deleted events.
 */
export function releaseDedupeKeys(names: OutboxNames, canceled: string): string {
  return `released as materialized (
  select dedupe_digest as digest, array_agg(id) as ids, max(due_at) as due_at
  from ${canceled} where dedupe_digest is not null group by dedupe_digest
), freed as (
  delete from ${names.dedupe} d using released r
  where d.digest = r.digest and d.event_ids <@ r.ids
), shortened as (
  update ${names.dedupe} set expires_at = statement_timestamp() where digest = any (array(
    select kept.digest from released r, lateral (
      select d.digest from ${names.dedupe} d
      where d.digest = r.digest and d.expires_at <= r.due_at and d.event_ids && r.ids and not d.event_ids <@ r.ids
      for update skip locked) kept))
)`;
}
