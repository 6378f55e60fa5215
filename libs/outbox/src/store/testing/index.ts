export { type EmittedEvent, PostgresTestStore, type UnfinishedDelivery } from './postgres-test-store.js';
