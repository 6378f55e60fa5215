import type { InjectionToken, Provider } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from './core/config/resolved-options.js';
import { outboxToken } from './core/config/tokens.js';
import { DataSourceClient } from './core/database/sql-client.js';
import type { OutboxNames } from './core/database/table-names.js';
import type { Signal } from './core/support/background.js';
import { ShutdownOrder } from './core/support/shutdown.js';
import type { OutboxTelemetry } from './core/telemetry/outbox-telemetry.js';
import { OutboxGauges } from './operations/health/outbox-gauges.js';
import { createOutboxOperations, createPartitionService, OPERATOR_SERVICES } from './operations/operations.js';
import { PartitionService } from './operations/partitions/partition.service.js';
import { RetentionService } from './operations/retention/retention.service.js';
import { outboxRetentionLoop, RetentionLoop } from './operations/retention/retention-loop.js';
import { PostgresRelayControl } from './wal/control/postgres-relay-control.js';

const OPERATIONS = Symbol('OutboxModule:operations');

export const OPERATING_SERVICES = Object.values(OPERATOR_SERVICES);

export interface ModuleTokens {
  readonly DATA_SOURCE: symbol;
  readonly OPTIONS: symbol;
  readonly NAMES: symbol;
  readonly EMITTED: symbol;
  readonly TELEMETRY: symbol;
}

export function operatingProviders(
  dataSource: InjectionToken,
  { DATA_SOURCE, OPTIONS, NAMES, EMITTED, TELEMETRY }: ModuleTokens,
): Provider[] {
  return [
    {
      provide: OutboxGauges,
      useFactory: (
        source: DataSource,
        names: OutboxNames,
        { destinations }: ResolvedOptions,
        telemetry: OutboxTelemetry,
      ) =>
        new OutboxGauges(
          new DataSourceClient(source),
          names,
          new PostgresRelayControl(source, names),
          [...destinations.keys()],
          telemetry,
        ),
      inject: [DATA_SOURCE, NAMES, OPTIONS, TELEMETRY],
    },
    {
      provide: outboxToken(PartitionService, dataSource),
      useFactory: createPartitionService,
      inject: [DATA_SOURCE, NAMES],
    },
    {
      provide: OPERATIONS,
      useFactory: (
        source: DataSource,
        names: OutboxNames,
        { destinations, dispatcher }: ResolvedOptions,
        emitted: Signal<string>,
        partitions: PartitionService,
      ) =>
        createOutboxOperations(
          {
            dataSource: source,
            names,
            destinations: [...destinations.keys()],
            emitted,
            dispatches: dispatcher.enabled,
          },
          partitions,
        ),
      inject: [DATA_SOURCE, NAMES, OPTIONS, EMITTED, outboxToken(PartitionService, dataSource)],
    },
    ...Object.entries(OPERATOR_SERVICES)
      .filter(([, service]) => service !== PartitionService)
      .map(([name, service]) => ({
        provide: outboxToken(service, dataSource),
        useFactory: (operations: Record<string, unknown>) => operations[name],
        inject: [OPERATIONS],
      })),
    {
      provide: RetentionLoop,
      useFactory: (
        retention: RetentionService,
        { retention: policy, dispatcher }: ResolvedOptions,
        shutdown: ShutdownOrder,
      ) => outboxRetentionLoop(retention, dispatcher.enabled ? policy : undefined, shutdown),
      inject: [outboxToken(RetentionService, dataSource), OPTIONS, ShutdownOrder],
    },
  ];
}
