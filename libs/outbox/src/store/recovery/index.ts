export { requireVisibleRows } from './require-visible-rows.js';
export { type Repaired, TableRecovery, type TableState, type TablesState } from './table-recovery.js';
export { inboxTables, outboxTables, type TableSet } from './table-set.js';
