export { checkChange } from './check-change.js';
export { byTheRelay, type ChangedDeliveries, type ManualChange } from './manual-change.js';
export { type Operation, type OperationStore, PostgresOperationStore } from './operation-store.js';
