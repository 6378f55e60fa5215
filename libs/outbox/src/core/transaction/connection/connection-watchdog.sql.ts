// $1 is the process id of the silent connection's backend.

const BACKEND = 'from pg_stat_activity where pid = $1 and datname = current_database() and usename = session_user';

/** A backend counts as stranded only after one idle second, because its response may still be in transit. */
export const READ_STATE_SQL = `select pg_backend_pid() as own_pid, coalesce((select case
    when state like 'idle%' and state_change < clock_timestamp() - interval '1 second' then 'stranded'
    when wait_event_type = 'Lock' then 'locked'
    when state is null or state = 'disabled' then 'unknown'
    else 'working' end
  ${BACKEND}), 'stranded') as state`;

/**
 * Follows the chain of waiters, because another session may be ahead in the queue for the same lock. Behind a pooler, the
 * statement is recognized by its text, which the server may have truncated.
 */
export const FIND_WAIT_SQL = `with recursive
    waiting as (select pid, query from pg_stat_activity where wait_event_type = 'Lock'),
    blocked as (
      select pid, query from waiting where pg_blocking_pids(pid) && $2
      union select waiting.pid, waiting.query from waiting join blocked on blocked.pid = any(pg_blocking_pids(waiting.pid)))
  select pid from blocked where coalesce(starts_with($3, query), pid = $1)`;

/** A text identifies a statement only if no other backend is running it. */
export const CANCEL_WAIT_SQL = `select pg_cancel_backend(pid) from (${FIND_WAIT_SQL}) found
  where not exists (select from pg_stat_activity other where other.pid <> found.pid and datname = current_database()
    and state = 'active' and query <> '' and starts_with($3, query))`;

/** Cancels the backend's statement. No row: it does not wait for a lock. */
export const CANCEL_LOCK_WAIT_SQL = `select pg_cancel_backend(pid) ${BACKEND} and wait_event_type = 'Lock'`;

/** Ends the backend. No row: it is not idle in a transaction. */
export const END_IDLE_TRANSACTION_SQL = `select pg_terminate_backend(pid) ${BACKEND} and state like 'idle in transaction%'`;

/** Ends the backend whatever it is doing. No row: it has already ended. */
export const TERMINATE_SQL = `select pg_terminate_backend(pid) ${BACKEND}`;

/** One row: the process id of the backend that runs this statement. Takes no parameter. */
export const READ_OWN_PID_SQL = 'select pg_backend_pid()::text as pid';
