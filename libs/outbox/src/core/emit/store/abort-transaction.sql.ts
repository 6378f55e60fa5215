import { IS_SAME_TRANSACTION } from './emitted-input.sql.js';

/**
 * Fails with the text $1 in its error, so that the transaction cannot commit. $2 is the transaction's id, as in
 * emitted-input.sql.ts. `concat` keeps the planner from evaluating the cast before that condition.
 */
export const ABORT_TRANSACTION_SQL = `select concat($1::text)::int where ${IS_SAME_TRANSACTION}`;
