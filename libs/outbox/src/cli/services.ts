import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from '../core/config/resolved-options.js';
import { DataSourceClient } from '../core/database/data-source-client.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { notifyDestinations, wakeUpChannel } from '../core/database/wake-up-channel.js';
import { describeError } from '../core/support/errors/describe-error.js';
import { Signal } from '../core/support/runtime/signal.js';
import { DatabaseInspection } from '../operations/doctor/inspection/database-inspection.js';
import { readVitalSigns, type VitalSigns } from '../operations/health/vital-signs.js';
import { createOutboxOperations, type OutboxOperations } from '../operations/operations.js';
import { TableRecovery } from '../operations/recovery/table-recovery.js';
import { outboxTables } from '../operations/recovery/table-set.js';
import { RestoredEvents } from '../wal/reader/queue-unread.js';

/** The services of an outbox without its application. */
export interface OutboxServices extends OutboxOperations {
  readonly database: DatabaseInspection;
  /** For `status`, whose thresholds may exceed the bounds of the health service. */
  vitalSigns(destinations: readonly string[]): Promise<readonly VitalSigns[]>;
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
    vitalSigns: (destinations) => readVitalSigns(client, names, destinations),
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
