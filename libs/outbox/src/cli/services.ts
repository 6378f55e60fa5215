import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../config/index.js';
import { describeError } from '../errors/index.js';
import { createOutboxOperations, type OutboxOperations } from '../ops/index.js';
import { Signal } from '../runtime/index.js';
import { PostgresBacklogStore, type VitalSignsStore } from '../store/backlog/index.js';
import { DataSourceClient, type OutboxNames } from '../store/db/index.js';
import { DatabaseInspection } from '../store/inspection/index.js';
import { outboxTables, TableRecovery } from '../store/recovery/index.js';
import { RestoredEvents } from '../store/relay/index.js';
import { notifyDestinations, wakeUpChannel } from '../store/wake-up/index.js';

/** The services of an outbox without its application. */
export interface OutboxServices extends OutboxOperations {
  readonly database: DatabaseInspection;
  /** For `status`, whose thresholds may exceed the bounds of the health service. */
  readonly vitalSigns: VitalSignsStore;
  readonly recovery: TableRecovery;
  readonly restoredEvents: RestoredEvents;
  /** Resolves when the dispatchers have been told of what they have to do, or could not be. */
  settle(): Promise<void>;
}

export function outboxServices(
  dataSource: DataSource,
  names: OutboxNames,
  options: ResolvedOptions | undefined,
  say: (text: string) => void,
): OutboxServices {
  const client = new DataSourceClient(dataSource);
  const announced = new Set<string>();
  const emitted = new Signal<string>((error) => say(describeError(error)));
  emitted.subscribe((destination) => announced.add(destination));
  return {
    ...createOutboxOperations({ dataSource, names, destinations: [...(options?.destinations.keys() ?? [])], emitted }),
    database: new DatabaseInspection(dataSource),
    vitalSigns: new PostgresBacklogStore(client, names),
    recovery: new TableRecovery(dataSource, outboxTables(names)),
    restoredEvents: new RestoredEvents(client, names),
    async settle() {
      if (announced.size === 0) return;
      await notifyDestinations(client, wakeUpChannel(names), [...announced]).catch((error: unknown) =>
        say(`The dispatchers were not woken (${describeError(error)}); they find the events at their next poll.`),
      );
    },
  };
}
