import { Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from './core/config/resolved-options.js';
import { DataSourceClient } from './core/database/data-source-client.js';
import type { OutboxNames } from './core/database/table-names.js';
import { ownTables } from './core/database/table-ownership.js';
import { markUnconfigured } from './core/dispatch/unconfigured.js';
import { outboxComponent } from './core/schema/outbox-component.js';
import { ensureSchema } from './core/schema/schema-guard.js';
import { describeError } from './core/support/errors/describe-error.js';
import { logLine } from './core/support/runtime/log-line.js';
import { checkAtStart } from './operations/doctor/check-at-start.js';
import { examinedAt } from './operations/doctor/examined-at.js';
import { repairAtStart } from './operations/recovery/repair-at-start.js';
import { TableRecovery } from './operations/recovery/table-recovery.js';
import { outboxTables } from './operations/recovery/table-set.js';
import { warnOfWalOnly } from './wal/wal-only-deprecation.js';

/** Owns the tables for the life of the application and makes sure, at its start, that they fit this library. */
export class OutboxStarter implements OnModuleInit, OnApplicationShutdown {
  private readonly givingUp: readonly (() => void)[];

  constructor(
    private readonly dataSource: DataSource,
    private readonly names: OutboxNames,
    private readonly options: ResolvedOptions,
    /** Name of the DataSource when this outbox is everybody's: another one would be injected, or not, by chance. */
    scope: string | undefined,
  ) {
    const owned = [names.event, ...(scope === undefined ? [] : [scope])];
    this.givingUp = owned.map((what) => ownTables(dataSource, 'OutboxModule', what));
  }

  async onModuleInit(): Promise<void> {
    await ensureSchema(this.dataSource, outboxComponent(this.names), this.options.migrate);
    await repairAtStart(new TableRecovery(this.dataSource, outboxTables(this.names)));
    await warnOfWalOnly(this.dataSource, this.names, this.options);
    if (this.options.dispatcher.enabled) await this.recordDestinations();
    await checkAtStart(examinedAt(this.dataSource, { names: this.names, options: this.options }), this.options);
  }

  onApplicationShutdown(): void {
    for (const giveUp of this.givingUp) giveUp();
  }

  /** The marks only feed reports, so a failure must not prevent the start. The startup checks name its likely causes. */
  private async recordDestinations(): Promise<void> {
    try {
      await markUnconfigured(new DataSourceClient(this.dataSource), this.names, [...this.options.destinations.keys()]);
    } catch (error) {
      const line = logLine('could not record the configured destinations', { error: describeError(error) });
      new Logger('OutboxDoctor').debug(line);
    }
  }
}
