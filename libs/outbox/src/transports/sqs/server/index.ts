export type { ConsumedMessage, MessageContext, MessageServerHealth } from '../../consuming/index.js';
export { SqsServer, type SqsServerOptions } from './sqs-server.js';
