export { isEventBridgeEvent, isSnsNotification, type SnsNotification, snsAttributes } from './aws-envelope.js';
export { causationHeaders, isPerEventHeader, runCausedBy } from './causation.js';
export { cloudEventToReceivedEvent, envelopeToCloudEvent, parseHeaders, parseSequence } from './cloud-event.js';
export { type CloudEvent, InvalidCloudEventError, isUriReference, requireCloudEvent } from './cloud-event-rules.js';
export { parseTimestamp } from './declared-dates.js';
export { declaredType } from './declared-type.js';
export type { EventEnvelope, EventHeaders } from './envelope.js';
export {
  aggregateIdProperty,
  type EventClass,
  type EventDefinition,
  eventSubclassesOf,
  findEventDefinition,
  type OnDead,
  requireEventDefinition,
  type Upcast,
} from './event-definition.js';
export { createEvent, type EventFields, type EventPayload } from './event-fields.js';
export {
  type BatchDelivery,
  type BatchOutcome,
  EVENT_HANDLERS,
  type EventHandlers,
  type HandlerAttempt,
  type HandlerSlots,
  type ListenerAttempt,
} from './event-handlers.js';
export { newEventId, newEventIdAt } from './event-id.js';
export { EVENT_QUEUE, type EventQueue, type QueuedEvent } from './event-queue.js';
export {
  InexactJsonError,
  memberText,
  parseExactJson,
  parseLosslessJson,
  parseStoredJson,
  peekJson,
  quoteRoundedNumbers,
} from './exact-json.js';
export { type Instantiated, instantiate } from './instantiate.js';
export { copyJson, isObject, isPlainObject, type JsonObject, memberAt } from './json-object.js';
export { orderingKey } from './ordering-key.js';
export { AggregateId, OutboxEvent, type OutboxEventOptions } from './outbox-event.decorator.js';
export { type PayloadJson, toPayloadJson } from './payload-json.js';
export type { ReceivedEvent } from './received-event.js';
export { MASK, maskFields, sensitiveValues } from './sensitive/mask.js';
export { maskText } from './sensitive/mask-text.js';
export { type FieldPath, marksOf, Sensitive } from './sensitive/sensitive.decorator.js';
export { sensitivePaths } from './sensitive/sensitive-paths.js';
export { maskStoredEvent, splitMarks, withMarks } from './sensitive/stored-marks.js';
export { chooseVersion, upcastPayload } from './versions.js';
export { findViolations, type Violation } from './violations.js';
export { decodeWebhookSecret } from './webhook-secret.js';
