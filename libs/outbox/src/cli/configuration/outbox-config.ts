import type { INestApplicationContext } from '@nestjs/common';
import type { DataSource, DataSourceOptions } from 'typeorm';
import type { OutboxModuleOptions, OutboxRootOptions } from '../../core/config/module-options.js';
import type { InboxModuleOptions } from '../../core/inbox/inbox-options.js';

/** The application's settings for the CLI: the default export of `outbox.config.js`. */
export interface OutboxConfig<Options extends OutboxRootOptions = OutboxModuleOptions> {
  /**
   * The DataSource of the outbox and the inbox. The CLI opens a separate connection, without `synchronize` or
   * `migrationsRun`.
   */
  readonly dataSource: DataSource | DataSourceOptions;
  /** The options of `OutboxModule.forRoot`. For `listeners: true`, use `defineOutboxConfig()` or `OutboxConfig<OutboxRootOptions>`. */
  readonly outbox?: Options;
  /** The options of `InboxModule.forRoot`, if the application imports it. */
  readonly inbox?: InboxModuleOptions;
  /**
   * Starts the application without listening, so that `outbox inbox redrive` can call its handlers. The CLI closes it
   * afterwards.
   */
  readonly app?: () => Promise<INestApplicationContext>;
}

/** A configuration, or a function that returns one. */
export type OutboxConfigSource<Options extends OutboxRootOptions = OutboxModuleOptions> =
  | OutboxConfig<Options>
  | Promise<OutboxConfig<Options>>
  | (() => OutboxConfig<Options> | Promise<OutboxConfig<Options>>);

/** A configuration with any form of the options. */
export type LoadedConfig = OutboxConfig<OutboxRootOptions>;

/** Adds type checking to a configuration file: `export default defineOutboxConfig({ … })`. */
export function defineOutboxConfig<Source extends OutboxConfigSource<OutboxRootOptions>>(source: Source): Source {
  return source;
}
