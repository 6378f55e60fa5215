import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../../config/index.js';
import { applicationPoolSize, DataSourceClient, type OutboxNames } from '../../store/db/index.js';
import { PostgresDestinationStore } from '../../store/destinations/index.js';
import { DatabaseInspection, ReplicationInspection } from '../../store/inspection/index.js';
import { outboxComponent, readVersion } from '../../store/migrations/index.js';
import { outboxTables, TableRecovery } from '../../store/recovery/index.js';
import { PostgresRelayControl } from '../../store/relay/index.js';
import type { Examined, ExaminedDebezium, ExaminedInbox } from './examined.js';

export interface OutboxPlace {
  readonly names: OutboxNames;
  readonly options?: ResolvedOptions;
}

export type DebeziumPlace = Omit<ExaminedDebezium, 'replication'>;

/** The outbox, and the inbox where there is one, on the database of a DataSource. */
export function examinedAt(
  dataSource: DataSource,
  outbox: OutboxPlace | undefined,
  inbox?: ExaminedInbox,
  debezium?: DebeziumPlace,
): Examined {
  const client = new DataSourceClient(dataSource);
  return {
    database: new DatabaseInspection(dataSource),
    applicationPoolSize: applicationPoolSize(dataSource.options),
    versionOf: (component) => readVersion(dataSource, component),
    ...(outbox && {
      outbox: {
        ...outbox,
        retainForMs: outbox.options?.retention?.deliveredForMs,
        component: outboxComponent(outbox.names),
        destinations: new PostgresDestinationStore(client, outbox.names),
        recovery: new TableRecovery(dataSource, outboxTables(outbox.names)),
        relay: new PostgresRelayControl(dataSource, outbox.names),
      },
    }),
    ...(inbox && { inbox }),
    ...(debezium && { debezium: { ...debezium, replication: new ReplicationInspection(client) } }),
  };
}
