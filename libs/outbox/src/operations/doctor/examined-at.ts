import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../../core/config/resolved-options.js';
import { applicationPoolSize, DataSourceClient } from '../../core/database/data-source-client.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { outboxComponent } from '../../core/schema/outbox-component.js';
import { readVersion } from '../../core/schema/schema-guard.js';
import { PostgresRelayControl } from '../../wal/control/postgres-relay-control.js';
import { PostgresDestinationStore } from '../destinations/postgres-destination-store.js';
import { TableRecovery } from '../recovery/table-recovery.js';
import { outboxTables } from '../recovery/table-set.js';
import type { Examined, ExaminedDebezium, ExaminedInbox } from './examined.js';
import { DatabaseInspection } from './inspection/database-inspection.js';
import { ReplicationInspection } from './inspection/replication-inspection.js';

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
