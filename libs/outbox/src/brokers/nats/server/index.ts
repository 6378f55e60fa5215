export type { ConsumedMessage, MessageContext } from '../../shared/message-server/message-context.js';
export type { MessageServerHealth } from '../../shared/message-server/message-server.js';
export { JetStreamServer } from './jetstream-server.js';
export type { JetStreamServerOptions } from './jetstream-server-options.js';
