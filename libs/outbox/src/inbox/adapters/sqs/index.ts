export type { ConsumedMessage, MessageContext } from '../../nest/message-server/message-context.js';
export type { MessageServerHealth } from '../../nest/message-server/message-server.js';
export { SqsServer, type SqsServerOptions } from './sqs-server.js';
