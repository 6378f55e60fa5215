export type { ConsumedMessage, MessageContext } from '../../nest/message-server/message-context.js';
export type { MessageServerHealth } from '../../nest/message-server/message-server.js';
export { JetStreamServer } from './jetstream-server.js';
export type { JetStreamServerOptions } from './jetstream-server-options.js';
