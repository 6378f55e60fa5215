import type { INestApplicationContext } from '@nestjs/common';
import type { DataSource, DataSourceOptions } from 'typeorm';
import type { OutboxRootOptions } from '../../core/config/module-options.js';
import type { InboxModuleOptions } from '../../core/inbox/inbox-options.js';

/** The application's settings for the CLI: the default export of `outbox.config.js`. */
export interface OutboxConfig {
  /**
   * The DataSource of the outbox and the inbox. The CLI opens a separate connection, without `synchronize` or
   * `migrationsRun`.
   */
  readonly dataSource: DataSource | DataSourceOptions;
  /** The options of `OutboxModule.forRoot`. */
  readonly outbox?: OutboxRootOptions;
  /** The options of `InboxModule.forRoot`, if the application imports it. */
  readonly inbox?: InboxModuleOptions;
  /**
   * Starts the application without listening, so that `outbox inbox redrive` can call its handlers. The CLI closes it
   * afterwards.
   */
  readonly app?: () => Promise<INestApplicationContext>;
}

/** A configuration, or a function that returns one. */
export type OutboxConfigSource = OutboxConfig | Promise<OutboxConfig> | (() => OutboxConfig | Promise<OutboxConfig>);

/** A configuration that the CLI has loaded. */
export type LoadedConfig = OutboxConfig;

/** Adds type checking to a configuration file: `export default defineOutboxConfig({ … })`. */
export function defineOutboxConfig<Source extends OutboxConfigSource>(source: Source): Source {
  return source;
}
