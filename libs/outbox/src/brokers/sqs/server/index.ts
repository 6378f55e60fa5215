export type { ConsumedMessage, MessageContext } from '../../shared/message-server/message-context.js';
export type { MessageServerHealth } from '../../shared/message-server/message-server.js';
export { SqsServer, type SqsServerOptions } from './sqs-server.js';
