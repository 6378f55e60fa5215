import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../config/resolved-options.js';
import { describeError } from '../errors/describe-error.js';
import { createOutboxOperations, type OutboxOperations } from '../ops/operations.js';
import { Signal } from '../runtime/signal.js';
import { PostgresBacklogStore } from '../store/backlog/postgres-backlog-store.js';
import type { VitalSignsStore } from '../store/backlog/vital-signs-store.js';
import { DataSourceClient } from '../store/db/data-source-client.js';
import { DatabaseInspection } from '../store/inspection/database-inspection.js';
import { TableRecovery } from '../store/recovery/table-recovery.js';
import { outboxTables } from '../store/recovery/table-set.js';
import { RestoredEvents } from '../store/relay/restored-events.js';
import type { OutboxNames } from '../store/table-names.js';
import { notifyDestinations, wakeUpChannel } from '../store/wake-up/wake-up-channel.js';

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
