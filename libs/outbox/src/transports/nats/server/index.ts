export type { ConsumedMessage, MessageContext, MessageServerHealth } from '../../consuming/index.js';
export { JetStreamServer } from './jetstream-server.js';
export type { JetStreamServerOptions } from './jetstream-server-options.js';
