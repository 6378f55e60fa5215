/**
 * Tries to take the advisory lock named $1 (`is_mine`), and sets `lock_timeout` to $2. The lock belongs to the
 * transaction, so it also works behind a transaction pooler. If the process stalls, the server releases it after ten
 * seconds.
 */
export const TRY_MAINTENANCE_LOCK_SQL = `select set_config('lock_timeout', $2, true),
  set_config('idle_in_transaction_session_timeout', '10s', true),
  pg_try_advisory_xact_lock(hashtextextended($1, 0)) as is_mine`;
