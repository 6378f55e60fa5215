export { BullmqTransport } from './bullmq-transport.js';
export type { BullmqJobOptions, BullmqTransportOptions } from './bullmq-transport-options.js';
