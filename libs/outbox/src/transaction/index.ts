export { outsideTransaction } from './ambient-frame.js';
export { dataSourceOf } from './ambient-hooks.js';
export { isLostToOutage } from './connection-state.js';
export { DEFAULT_TYPES, withDefaultTypes } from './default-types.js';
export { type IsolationLevel, runOwnTransaction } from './owned-transaction.js';
export type { PgResult } from './pg-client.js';
export { endedError, type TransactionTicket, ticketOf } from './transaction-bound-query.js';
export { type BoundTicket, type CurrentManager, TransactionContext } from './transaction-context.js';
export { withConnection } from './with-connection.js';
