export { DAY_MS, startOfDay } from './event-day.js';
export { coversDay, type LogLayout, type LogPartition } from './log-layout.js';
export type {
  DroppedPartition,
  LogConversion,
  MadeDay,
  PartitionContents,
  PartitionStore,
  Promised,
  Swap,
} from './partition-store.js';
export { PostgresLogConversion } from './postgres-log-conversion.js';
export { PostgresPartitionStore } from './postgres-partition-store.js';
