import type { OnModuleInit } from '@nestjs/common';
import type { HttpAdapterHost, ModulesContainer } from '@nestjs/core';
import type { DataSource } from 'typeorm';
import {
  type InboxHandlers,
  type ResolvedInboxOptions,
  refuseUnsafeServers,
  refuseUnsafeSubscribers,
  refuseUnverifiableRoutes,
  warnAboutBodyParser,
} from './inbox/index.js';
import { checkInboxAtStart, examinedAt, examinedInbox } from './ops/index.js';
import type { InboxDatabase } from './store/inbox/index.js';
import { ensureSchema } from './store/migrations/index.js';
import type { InboxTelemetry } from './telemetry/index.js';

/** Prepares the handlers before Nest registers their routes, and refuses what the inbox could not keep its promise for. */
export class InboxStarter implements OnModuleInit {
  constructor(
    private readonly handlers: InboxHandlers,
    private readonly dataSource: DataSource,
    private readonly database: InboxDatabase,
    private readonly options: ResolvedInboxOptions,
    private readonly host: HttpAdapterHost,
    private readonly modules: ModulesContainer,
    private readonly telemetry: InboxTelemetry,
  ) {
    handlers.putInterceptors();
  }

  /** Nothing is served yet. @throws ConfigurationError, SchemaVersionError, DatabaseUnreachableError */
  async onModuleInit(): Promise<void> {
    this.handlers.takeHandlers();
    this.telemetry.beginAtZero(this.handlers.consumers);
    this.handlers.createSources();
    refuseUnverifiableRoutes(this.handlers.routesWithoutVerifier, this.options);
    if (this.handlers.routes.length > 0) warnAboutBodyParser(this.host);
    await refuseUnsafeServers(this.modules, this.handlers.subscribed);
    refuseUnsafeSubscribers(this.modules, this.handlers.subscribed);
    await ensureSchema(this.dataSource, this.database.component, this.options.migrate);
    await checkInboxAtStart(examinedAt(this.dataSource, undefined, examinedInbox(this.database, this.options)));
  }
}
