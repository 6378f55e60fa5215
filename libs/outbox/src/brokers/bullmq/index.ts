export { type BullmqJobOptions, BullmqTransport, type BullmqTransportOptions } from './bullmq-transport.js';
