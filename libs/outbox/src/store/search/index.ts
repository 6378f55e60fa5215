export {
  type DiscardedPending,
  EVENT_STATES,
  type EventDelivery,
  type EventFilter,
  type EventPage,
  type EventState,
  type EventTimeline,
  type FailureGroup,
  type FoundEvent,
  type PendingCount,
  type PendingFilter,
  type RetryFilter,
  type TimelineStep,
} from './event-views.js';
export { PostgresSearchStore, startOf } from './postgres-search-store.js';
export { SearchIndex } from './search-index.js';
export { withoutJit } from './without-jit.js';
