import type { DataSource } from 'typeorm';
import type { Signal } from '../runtime/index.js';
import { DataSourceClient, type OutboxNames, Turns } from '../store/db/index.js';
import { PostgresLogConversion, PostgresPartitionStore } from '../store/partitions/index.js';
import { PostgresRelayControl } from '../store/relay/index.js';
import { PostgresRetentionStore } from '../store/retention/index.js';
import { PartitionService } from './partition.service.js';
import { RelayService } from './relay.service.js';
import { RetentionService } from './retention.service.js';

// An application and the command line take turns at the same upkeep, so the names of the turns are said here and nowhere else.

export function partitionServiceOn(dataSource: DataSource, names: OutboxNames): PartitionService {
  const parts = [
    new DataSourceClient(dataSource),
    names,
    new Turns(dataSource, `partitions of ${names.event}`),
  ] as const;
  return new PartitionService(new PostgresPartitionStore(...parts), new PostgresLogConversion(...parts));
}

export function retentionServiceOn(
  dataSource: DataSource,
  names: OutboxNames,
  partitions = partitionServiceOn(dataSource, names),
): RetentionService {
  const turns = new Turns(dataSource, `retention of ${names.event}`);
  return new RetentionService(new PostgresRetentionStore(new DataSourceClient(dataSource), names, turns), partitions);
}

export function relayServiceOn(dataSource: DataSource, names: OutboxNames, emitted: Signal<string>): RelayService {
  const control = new PostgresRelayControl(dataSource, names);
  return new RelayService(control, control, emitted);
}
