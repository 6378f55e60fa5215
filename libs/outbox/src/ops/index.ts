export { BacklogService } from './backlog.service.js';
export { BlockedKeyService } from './blocked-key.service.js';
export { DeadLetterService, type RedriveOptions } from './dead-letter.service.js';
export { dedupeWarning } from './dedupe-warning.js';
export { DestinationService } from './destination.service.js';
export {
  bytesInWords,
  checkAtStart,
  checkInboxAtStart,
  type DebeziumPlace,
  diagnose,
  durationInWords,
  type Examined,
  type ExaminedInbox,
  type ExaminedOutbox,
  examinedAt,
  examinedInbox,
  examineInboxTables,
  type Finding,
  schemaVerdict,
} from './doctor/index.js';
export { EVENT_NOT_FOUND, EventLogService, PENDING_STATES } from './events/event-log.service.js';
export { worstFirst } from './events/timeline-steps.js';
export {
  type OutboxHealth,
  OutboxHealthService,
} from './health.service.js';
export {
  DEFAULT_THRESHOLDS,
  type DestinationCondition,
  type DestinationHealth,
  type HealthStatus,
  type HealthThresholds,
  judgeDestination,
  type Verdict,
  worstOf,
} from './health-verdict.js';
export { InvalidInput, parseCause, parseCount, parseDuration, parseId, parseIds, parseTime } from './input/index.js';
export { mergeOperations } from './merge-operations.js';
export { OperationLogService } from './operation-log.service.js';
export {
  createOutboxOperations,
  createPartitionService,
  OPERATOR_SERVICES,
  type OutboxOperations,
} from './operations.js';
export { OutboxGauges } from './outbox-gauges.js';
export {
  type KeptPartition,
  type LockOptions,
  type MaintainedPartitions,
  type MaintainOptions,
  type PartitionOptions,
  PartitionService,
} from './partition.service.js';
export { describeObstacle, type Obstacle, obstaclesOf } from './recovery/obstacles.js';
export { repairAtStart } from './recovery/repair-at-start.js';
export { type ReplayOptions, ReplayService } from './replay.service.js';
export {
  type RetentionOptions,
  type RetentionPolicy,
  type RetentionReport,
  RetentionService,
} from './retention.service.js';
export { RetentionLoop } from './retention-loop.js';
