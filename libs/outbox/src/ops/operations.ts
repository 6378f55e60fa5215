import type { DataSource } from 'typeorm';
import { RelayService } from '../relay/relay.service.js';
import type { Signal } from '../runtime/signal.js';
import { PostgresOperationStore } from '../store/audit/operation-store.js';
import { PostgresBacklogStore } from '../store/backlog/postgres-backlog-store.js';
import { DataSourceClient } from '../store/db/data-source-client.js';
import { Turns } from '../store/db/turns.js';
import { PostgresBlockedKeyStore } from '../store/dead-letters/postgres-blocked-key-store.js';
import { PostgresDeadLetterStore } from '../store/dead-letters/postgres-dead-letter-store.js';
import { PostgresDestinationStore } from '../store/destinations/postgres-destination-store.js';
import { BetweenErasuresClient } from '../store/erasure/erasure-lock.js';
import { PostgresLogConversion } from '../store/partitions/postgres-log-conversion.js';
import { PostgresPartitionStore } from '../store/partitions/postgres-partition-store.js';
import { TableRecovery } from '../store/recovery/table-recovery.js';
import { outboxTables } from '../store/recovery/table-set.js';
import { PostgresRelayControl } from '../store/relay/postgres-relay-control.js';
import { PostgresReplayStore } from '../store/replay/postgres-replay-store.js';
import { PostgresRetentionStore } from '../store/retention/postgres-retention-store.js';
import { PostgresSearchStore } from '../store/search/postgres-search-store.js';
import { SearchIndex } from '../store/search/search-index.js';
import type { OutboxNames } from '../store/table-names.js';
import { BacklogService } from './backlog.service.js';
import { BlockedKeyService } from './blocked-key.service.js';
import { DeadLetterService } from './dead-letter.service.js';
import { DestinationService } from './destination.service.js';
import { EventLogService } from './events/event-log.service.js';
import { OutboxHealthService } from './health.service.js';
import { OperationLogService } from './operation-log.service.js';
import { PartitionService } from './partition.service.js';
import { obstaclesOf } from './recovery/obstacles.js';
import { ReplayService } from './replay.service.js';
import { RetentionService } from './retention.service.js';

/** The operator services. The module derives its providers from this map, and the dashboard its injections. */
export const OPERATOR_SERVICES = {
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

interface OperatedOutbox {
  readonly dataSource: DataSource;
  readonly names: OutboxNames;
  readonly destinations: readonly string[];
  /** Raised with the name of a destination that has new work. */
  readonly emitted: Signal<string>;
  /** Whether this process has a dispatcher, which cannot work on a standby; undefined for the CLI. */
  readonly dispatches?: boolean;
}

/**
 * Constructs the operator services of one outbox. Applications and the CLI both call it, so they take the same
 * advisory locks for maintenance.
 *
 * @param partitions passed by the module, so that retention uses an overridden provider.
 */
export function createOutboxOperations(
  { dataSource, names, destinations, emitted, dispatches }: OperatedOutbox,
  partitions: PartitionService = createPartitionService(dataSource, names),
): OutboxOperations {
  const client = new DataSourceClient(dataSource);
  const backlog = new PostgresBacklogStore(client, names);
  const relay = new PostgresRelayControl(dataSource, names);
  // A concurrent build waits for every open transaction, and blocks no writer meanwhile.
  const indexClient = new DataSourceClient(dataSource, Number.POSITIVE_INFINITY);
  const retentionTurns = new Turns(dataSource, `retention of ${names.event}`);
  const recovery = new TableRecovery(dataSource, outboxTables(names));
  return {
    backlog: new BacklogService(backlog),
    blockedKeys: new BlockedKeyService(new PostgresBlockedKeyStore(client, names), emitted),
    deadLetters: new DeadLetterService(new PostgresDeadLetterStore(client, names), emitted),
    destinations: new DestinationService(new PostgresDestinationStore(client, names), destinations, emitted),
    events: new EventLogService(
      new PostgresSearchStore(dataSource, names),
      new SearchIndex(indexClient, names, partitionTurns(dataSource, names)),
      emitted,
    ),
    health: new OutboxHealthService(backlog, destinations, relay, async () =>
      obstaclesOf(await recovery.read(), { dispatches }),
    ),
    operations: new OperationLogService(new PostgresOperationStore(client, names)),
    partitions,
    relay: new RelayService(relay, relay, emitted),
    replays: new ReplayService(
      new PostgresReplayStore(client, names, new BetweenErasuresClient(dataSource, names)),
      emitted,
    ),
    retention: new RetentionService(new PostgresRetentionStore(client, names, retentionTurns), partitions),
  };
}

export function createPartitionService(dataSource: DataSource, names: OutboxNames): PartitionService {
  const client = new DataSourceClient(dataSource);
  const turns = partitionTurns(dataSource, names);
  return new PartitionService(
    new PostgresPartitionStore(client, names, turns),
    new PostgresLogConversion(client, names, turns),
  );
}

function partitionTurns(dataSource: DataSource, names: OutboxNames): Turns {
  return new Turns(dataSource, `partitions of ${names.event}`);
}
