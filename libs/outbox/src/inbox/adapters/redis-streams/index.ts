export type { ConsumedMessage, MessageContext, MessageServerHealth } from '../../nest/message-server/index.js';
export { RedisStreamsServer } from './redis-streams-server.js';
export type { RedisStreamsServerOptions } from './redis-streams-server-options.js';
