export { ActiveConsumer, type ConsumerLease, wantsActiveConsumer } from './active-consumer.js';
export { type ConsumedMessage, MessageContext, type Settlement } from './message-context.js';
export { MessageServer, type MessageServerHealth, type ReadMessage } from './message-server.js';
export { type MessageServerOptions, resolveLimits, SERVER_OPTION_NAMES } from './message-server-options.js';
export { readParts } from './read-parts.js';
export type { Activity } from './server-activities.js';
