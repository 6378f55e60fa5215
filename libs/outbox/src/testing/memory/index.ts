export { MemoryTransport, type MemoryTransportOptions, MemoryWaitTimedOutError } from './memory-transport.js';
