// `table` is the table of attempts and `eventTable` the event log, both quoted and qualified.

/** Of one message, as in the outbox's history. An endpoint that is down is probed thousands of times. */
export const KEPT_ATTEMPTS = 20;

/** A row for each of the messages $1 that has an entry. Uses the primary key, and locks nothing. */
export function readAttemptsSql(table: string): string {
  return `select message_id::text as id, attempts::text from ${table} where message_id = any ($1::uuid[])`;
}

/** The body of the message $1. Uses the primary key, and locks nothing. No row: the message has been removed. */
export function readBodySql(eventTable: string): string {
  return `select payload ->> 'body' as body from ${eventTable} where id = $1`;
}

/** Marks the message $1 of the event log $2 as requested by the customer. Uses the primary key. */
export function markRequestedSql(table: string): string {
  return `insert into ${table} (message_id, event_table, is_requested) values ($1, $2, true)
      on conflict (message_id) do update set is_requested = true`;
}

/** One row if the customer has requested the message $1. Uses the primary key, and locks nothing. */
export function findRequestSql(table: string): string {
  return `select from ${table} where message_id = $1 and is_requested`;
}

/**
 * Appends the attempts of the JSON $1 to their messages, which are in the event log $2. Uses the primary keys.
 * Skips a message that was erased during its request. A response can contain personal data, so its event is locked: an
 * erasure has then either deleted the event, even if it has not committed, or waits and deletes this row too.
 */
export function appendAttemptsSql(
  table: string,
  eventTable: string,
  { hasResponse }: { readonly hasResponse: boolean },
): string {
  return `insert into ${table} as kept (message_id, event_table, attempts)
      select m.id, $2, m.attempts from jsonb_to_recordset($1::jsonb) as m(id uuid, attempts jsonb),
        lateral (select from ${eventTable} e where e.id = m.id limit 1 ${hasResponse ? 'for key share skip locked' : ''}) e
      order by m.id
      on conflict (message_id) do update
      set attempts = jsonb_path_query_array(kept.attempts || excluded.attempts, '$[last - ${KEPT_ATTEMPTS - 1} to last]')`;
}
