export { type Drained, type DrainOptions, drain } from './drain.js';
export {
  type ExpectEmittedOptions,
  emittedEvents,
  expectEmitted,
  expectNothingEmitted,
  type LogPlace,
  type LogReader,
  type PayloadMatch,
} from './expect-emitted.js';
export { type FaultOutcome, FaultyTransport, type Hang } from './faulty-transport.js';
export { advanceSchedule, clearOutbox, makeRetriesDue, type OutboxChoice, rollBackAfter } from './test-outbox.js';
export type { EmittedEvent, UnfinishedDelivery } from './test-store.js';
export { OutboxTestingModule, type OutboxTestingOptions } from './unit/outbox-testing.module.js';
export { RecordingOutbox, type RecordingOutboxOptions } from './unit/recording-outbox.js';
export { TestListeners } from './unit/test-listeners.js';
