export type { ConsumedMessage, MessageContext } from '../../shared/message-server/message-context.js';
export type { MessageServerHealth } from '../../shared/message-server/message-server.js';
export { RedisStreamsServer } from './redis-streams-server.js';
export type { RedisStreamsServerOptions } from './redis-streams-server-options.js';
