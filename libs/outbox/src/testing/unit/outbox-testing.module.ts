import { type DynamicModule, Global, type InjectionToken, Module, type ModuleMetadata } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { FEATURE_ROUTES } from '../../core/config/feature-routes.js';
import { outboxToken } from '../../core/config/tokens.js';
import { OutboxService } from '../../core/emit/outbox.service.js';
import { InboxService } from '../../core/inbox/inbox.service.js';
import type { InboxModuleOptions } from '../../core/inbox/inbox-options.js';
import { INBOX_OPTION_NAMES, resolveInboxOptions } from '../../core/inbox/resolve-inbox-options.js';
import { type OptionNames, warnAboutUnknownOptions } from '../../core/support/errors/unknown-options.js';
import { memoryInboxProviders } from './memory-inbox-providers.js';
import { RECORDING_OPTION_NAMES, RecordingOutbox, type RecordingOutboxOptions } from './recording-outbox.js';
import { TestListeners } from './test-listeners.js';

/** Settings of `OutboxTestingModule.forRoot`. */
export interface OutboxTestingOptions extends RecordingOutboxOptions {
  /** Tokens of the named DataSources that the code under test uses. All of them share one RecordingOutbox. */
  readonly dataSources?: readonly InjectionToken[];
  /** Options of InboxModule. Unsigned requests are accepted unless there is a `secret`. */
  readonly inbox?: InboxModuleOptions;
}

const OPTION_NAMES: OptionNames<OutboxTestingOptions> = {
  ...RECORDING_OPTION_NAMES,
  dataSources: 'opaque',
  inbox: INBOX_OPTION_NAMES,
};

/**
 * Replaces OutboxModule and InboxModule in tests without a database. Provides OutboxService, InboxService, RecordingOutbox
 * and TestListeners to every module.
 */
@Global()
@Module({ imports: [DiscoveryModule], ...metadataOf({}) })
// biome-ignore lint/complexity/noStaticOnlyClass: a Nest module is a class.
export class OutboxTestingModule {
  /** The module with options. Without options, import the class itself. */
  static forRoot(options: OutboxTestingOptions = {}): DynamicModule {
    warnAboutUnknownOptions('OutboxTestingModule', options, OPTION_NAMES);
    return { module: OutboxTestingModule, ...metadataOf(options) };
  }
}

function metadataOf(options: OutboxTestingOptions): ModuleMetadata {
  const { dataSources = [], inbox, manager, maxPayloadBytes, headers } = options;
  const outbox = { manager, maxPayloadBytes, headers };
  const named = dataSources.filter((token) => token !== DataSource);
  const all = [DataSource, ...named];
  const aliases = [
    ...all.map((token) => ({ provide: outboxToken(OutboxService, token), useExisting: RecordingOutbox })),
    ...named.map((token) => ({ provide: outboxToken(InboxService, token), useExisting: InboxService })),
  ];
  return {
    providers: [
      { provide: RecordingOutbox, useFactory: () => new RecordingOutbox(outbox) },
      ...aliases,
      // Lets feature modules load. Their routes are not used.
      ...all.map((token) => ({ provide: outboxToken(FEATURE_ROUTES, token), useValue: null })),
      ...memoryInboxProviders(
        all,
        resolveInboxOptions({ allowUnsigned: inbox?.secret === undefined, ...inbox }),
        outbox,
      ),
    ],
    exports: [RecordingOutbox, TestListeners, InboxService, ...aliases.map(({ provide }) => provide)],
  };
}
