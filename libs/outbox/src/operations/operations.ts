import type { DataSource } from 'typeorm';
import type { Routing } from '../core/config/resolve-routing.js';
import { DataSourceClient, SeparateConnectionClient } from '../core/database/application-clients.js';
import { MaintenanceLock } from '../core/database/maintenance-lock.js';
import type { SqlClient } from '../core/database/sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import type { LocalNotifier } from '../core/support/background.js';
import { PostgresRelayControl } from '../wal/control/postgres-relay-control.js';
import { RelayService } from '../wal/relay.service.js';
import { OperationLogService } from './audit/operation-log.service.js';
import { BackfillService } from './backfill/backfill.service.js';
import { optOutsOf } from './backfill/backfill-order.sql.js';
import { LogScanClient } from './backfill/log-scan-client.js';
import { BlockedKeyService } from './dead-letters/blocked-key.service.js';
import { DeadLetterService, PostgresDeadLetterStore } from './dead-letters/dead-letter.service.js';
import { DedupeWindow } from './dedupe-window.js';
import { DestinationService } from './destinations/destination.service.js';
import { BetweenErasuresClient } from './erasure/postgres-event-erasure.js';
import { BacklogService } from './health/backlog.service.js';
import { OutboxHealthService } from './health/health.service.js';
import { OvertakenEvents } from './overtaken-events.js';
import { PartitionService } from './partitions/partition.service.js';
import { PostgresLogConversion, PostgresPartitionStore } from './partitions/postgres-partition-store.js';
import { type Obstacle, obstaclesOf } from './recovery/obstacles.js';
import { outboxTables, TableRecovery } from './recovery/table-recovery.js';
import { ReplayService } from './replay/replay.service.js';
import { AggregateTypePruning } from './retention/aggregate-type-pruning.js';
import { RetentionService } from './retention/retention.service.js';
import { EventLogService } from './search/event-log.service.js';
import { SearchIndex } from './search/search-index.js';

/** The operator services. The module derives its providers from this map, and the dashboard its injections. */
export const OPERATOR_SERVICES = {
  backfills: BackfillService,
  backlog: BacklogService,
  blockedKeys: BlockedKeyService,
  deadLetters: DeadLetterService,
  destinations: DestinationService,
  events: EventLogService,
  operations: OperationLogService,
  health: OutboxHealthService,
  partitions: PartitionService,
  relay: RelayService,
  replays: ReplayService,
  retention: RetentionService,
} as const;

export type OutboxOperations = {
  readonly [Name in keyof typeof OPERATOR_SERVICES]: InstanceType<(typeof OPERATOR_SERVICES)[Name]>;
};

export interface ObservedOutbox {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly destinations: readonly string[];
  /** Whether this process has a dispatcher, which cannot work on a standby; undefined for the CLI. */
  readonly dispatches?: boolean;
  /** The option `dispatcher.schedule`; undefined for the CLI. */
  readonly schedule?: string | false;
}

interface OperatedOutbox extends ObservedOutbox {
  /** Raised with the name of a destination that has new work. */
  readonly emitted: LocalNotifier<string>;
  /** Undefined for a CLI without a configuration. */
  readonly routing: Pick<Routing, 'destinations'> | undefined;
  /** The dedupe window of the application's inbox, if it has one. Called only after the start. */
  readonly dedupeWindowMs: () => number | undefined;
}

/**
 * Constructs the operator services of one outbox. Applications and the CLI both call it, so they take the same
 * advisory locks for maintenance.
 *
 * @param partitions passed by the module, so that retention uses an overridden provider.
 */
export function createOutboxOperations(
  { dataSource, names, destinations, emitted, routing, dispatches, schedule, dedupeWindowMs }: OperatedOutbox,
  partitions: PartitionService = createPartitionService(dataSource, names),
): OutboxOperations {
  const client = new DataSourceClient(dataSource);

  const relay = new PostgresRelayControl(dataSource, names);
  // No timeout, because a concurrent index build waits for every open transaction. It blocks no writer meanwhile.
  const indexClient = new DataSourceClient(dataSource, Number.POSITIVE_INFINITY);
  const retentionLockName = `retention of ${names.event}`;
  const retentionLock = new MaintenanceLock(dataSource, retentionLockName);
  // A backfill starts with the oldest events, which retention could otherwise delete while they are being queued.
  const writer = new BetweenErasuresClient(dataSource, names, [retentionLockName]);
  const optOuts = optOutsOf(routing?.destinations);
  const reader = new LogScanClient(dataSource);
  const overtaken = new OvertakenEvents(reader, names, optOuts);
  const window = new DedupeWindow(client, names, dedupeWindowMs);
  return {
    backfills: new BackfillService({ names, reader, writer, optOuts }, destinations, emitted),
    backlog: new BacklogService(client, names),
    blockedKeys: new BlockedKeyService(client, names, emitted),
    deadLetters: new DeadLetterService(new PostgresDeadLetterStore(client, names), emitted, overtaken, window),
    destinations: new DestinationService(client, names, destinations, emitted),
    events: new EventLogService(
      dataSource,
      names,
      new SearchIndex(indexClient, names, partitionLock(dataSource, names), new SeparateConnectionClient(dataSource)),
      emitted,
    ),
    health: createHealthService({ dataSource, names, destinations, dispatches, schedule }),
    operations: new OperationLogService(client, names),
    partitions,
    relay: new RelayService(relay, emitted),
    replays: new ReplayService(
      client,
      names,
      new BetweenErasuresClient(dataSource, names),
      emitted,
      optOuts,
      overtaken,
      window,
    ),
    retention: new RetentionService(
      client,
      names,
      retentionLock,
      partitions,
      new AggregateTypePruning(dataSource, names),
    ),
  };
}

export function createHealthService({
  dataSource,
  names,
  destinations,
  dispatches,
  schedule,
}: ObservedOutbox): OutboxHealthService {
  const findObstacles = async (client: SqlClient): Promise<readonly Obstacle[]> =>
    obstaclesOf(await new TableRecovery(dataSource, outboxTables(names), client).read(), { dispatches });
  return new OutboxHealthService(new DataSourceClient(dataSource), names, destinations, findObstacles, schedule);
}

export function createPartitionService(dataSource: DataSource, names: OutboxNames): PartitionService {
  const client = new DataSourceClient(dataSource);
  const lock = partitionLock(dataSource, names);
  return new PartitionService(
    new PostgresPartitionStore(client, names, lock),
    new PostgresLogConversion(client, names, lock),
  );
}

function partitionLock(dataSource: DataSource, names: OutboxNames): MaintenanceLock {
  return new MaintenanceLock(dataSource, `partitions of ${names.event}`);
}
