export type { ConsumedMessage, MessageContext, MessageServerHealth } from '../../nest/message-server/index.js';
export { JetStreamServer } from './jetstream-server.js';
export type { JetStreamServerOptions } from './jetstream-server-options.js';
