export { checkChange } from './check-change.js';
export { checkFilter, EVENT_ID, ROW_ID } from './check-filter.js';
export { byTheRelay, type ChangedDeliveries, type Confirmed, type ManualChange } from './manual-change.js';
export { type Operation, type OperationStore, PostgresOperationStore } from './operation-store.js';
