import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * Events of the log, oldest first, those of the running transaction among them. $1 is a type, or null for all. Locks nothing
 * and reads the whole log: for tests. No rows: nothing was emitted that this transaction can see.
 * Every column is text, because the caller's connection may have custom type parsers.
 */
export function readEmittedEventsSql(names: OutboxNames): string {
  return `select e.id::text, e.type, e.aggregatetype, e.aggregateid, e.payload::text, e.headers::text, e.version::text,
  e.sequence::text, to_json(e.destinations)::text as destinations, to_json(e.created_at) #>> '{}' as created_at
from ${names.event} e
where $1::text is null or e.type = $1
order by e.created_at, e.id`;
}
