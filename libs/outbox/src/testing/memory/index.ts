export { MemoryTransport, type MemoryTransportOptions } from './memory-transport.js';
export { MemoryWaitTimedOutError } from './memory-wait-timed-out-error.js';
