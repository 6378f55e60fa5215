export { cursorBefore, timeOfCursor } from './cursor.js';
export {
  type ConsumerOutcome,
  type ConsumerStep,
  type DiscardedPending,
  EVENT_STATES,
  type EventCancellation,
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
export { type InboxOutcomes, MOST_INBOXES } from './inbox-outcomes.js';
export {
  type FoundPending,
  type FoundRow,
  PostgresSearchStore,
  type SearchRequest,
  startOf,
} from './postgres-search-store.js';
export { SearchIndex } from './search-index.js';
