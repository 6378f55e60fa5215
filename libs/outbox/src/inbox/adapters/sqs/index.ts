export type { ConsumedMessage, MessageContext, MessageServerHealth } from '../../nest/message-server/index.js';
export { SqsServer, type SqsServerOptions } from './sqs-server.js';
