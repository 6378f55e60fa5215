/** Waits for the transactions that have sent events, and lets no other send any, until the caller's ends. $1 is `sendersOf`. */
export const HOLD_SENDERS_SQL = 'select pg_advisory_xact_lock(hashtextextended($1, 0))';
