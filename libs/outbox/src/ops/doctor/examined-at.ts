import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../../config/resolved-options.js';
import { applicationPoolSize } from '../../store/db/application-pool.js';
import { DataSourceClient } from '../../store/db/data-source-client.js';
import { PostgresDestinationStore } from '../../store/destinations/postgres-destination-store.js';
import { DatabaseInspection } from '../../store/inspection/database-inspection.js';
import { ReplicationInspection } from '../../store/inspection/replication-inspection.js';
import { outboxComponent } from '../../store/migrations/outbox-component.js';
import { readVersion } from '../../store/migrations/schema-guard.js';
import { TableRecovery } from '../../store/recovery/table-recovery.js';
import { outboxTables } from '../../store/recovery/table-set.js';
import { PostgresRelayControl } from '../../store/relay/postgres-relay-control.js';
import type { OutboxNames } from '../../store/table-names.js';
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
