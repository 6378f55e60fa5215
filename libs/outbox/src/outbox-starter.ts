import { Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { ResolvedOptions } from './config/index.js';
import { describeError } from './errors/index.js';
import { checkAtStart, examinedAt, repairAtStart } from './ops/index.js';
import { warnOfWalOnly } from './relay/index.js';
import { logLine } from './runtime/index.js';
import { DataSourceClient, type OutboxNames, ownTables } from './store/db/index.js';
import { markUnconfigured } from './store/destinations/index.js';
import { ensureSchema, outboxComponent } from './store/migrations/index.js';
import { outboxTables, TableRecovery } from './store/recovery/index.js';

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
