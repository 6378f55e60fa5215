import type { OnModuleInit } from '@nestjs/common';
import type { HttpAdapterHost, ModulesContainer } from '@nestjs/core';
import type { DataSource } from 'typeorm';
import { refuseUnsafeSubscribers } from './brokers/rabbitmq/golevelup/refuse-unsafe-subscribers.js';
import type { BrokerAdapter } from './brokers/shared/nest-servers/broker-adapter.js';
import { refuseUnsafeServers } from './brokers/shared/nest-servers/microservice-servers.js';
import type { EventQueue } from './core/event/event-queue.js';
import type { InboxHandlers } from './core/inbox/discovery/inbox-handlers.js';
import type { ResolvedInboxOptions } from './core/inbox/resolve-inbox-options.js';
import { warnAboutIdleListeners } from './core/listeners/listener-explorer.js';
import { ensureSchema } from './core/schema/schema-guard.js';
import { RawBodyWatch, refuseUnverifiableRoutes, warnAboutBodyParser } from './http/routes/startup-checks.js';
import type { InboxDatabase } from './operations/choose-inbox-database.js';
import { checkInboxAtStart } from './operations/doctor/check-at-start.js';
import { examinedAt } from './operations/doctor/examined-at.js';
import { examinedInbox } from './operations/doctor/examined-inbox.js';
import { repairAtStart } from './operations/recovery/repair-at-start.js';

/** Checks the handlers, the servers and the schema at startup. */
export class InboxStarter implements OnModuleInit {
  private readonly rawBodies: RawBodyWatch;

  constructor(
    private readonly handlers: InboxHandlers,
    private readonly dataSource: DataSource,
    private readonly database: InboxDatabase,
    private readonly options: ResolvedInboxOptions,
    private readonly host: HttpAdapterHost,
    private readonly modules: ModulesContainer,
    private readonly adapters: readonly BrokerAdapter[],
    private readonly findQueues: () => readonly EventQueue[],
  ) {
    this.rawBodies = new RawBodyWatch(host);
  }

  /** Nothing is served yet. @throws ConfigurationError, SchemaVersionError, DatabaseUnreachableError */
  async onModuleInit(): Promise<void> {
    this.handlers.register();
    const { all, inbox } = this.handlers;
    inbox.telemetry.beginAtZero([...new Set(all.map(({ handler }) => handler.consumer))]);
    // A source that cannot be created fails now, and not with the first message.
    for (const { handler } of all) handler.source?.();

    const routes = all.filter(({ method }) => method.isRoute).map(({ handler }) => handler);
    const routesWithoutVerifier = routes.filter(({ source }) => !source?.().verify).map(({ where }) => where);
    refuseUnverifiableRoutes(routesWithoutVerifier, this.options);
    if (routes.length > 0) warnAboutBodyParser(this.host);
    this.rawBodies.warnAbout(routes.map(({ where }) => where));

    const listeners = all.filter(({ method }) => method.isInProcess && !method.isRoute && !method.subscription);
    warnAboutIdleListeners(
      listeners.map(({ handler }) => handler),
      this.findQueues(),
    );

    const subscribed = all.map(({ method }) => method).filter(({ subscription }) => subscription !== undefined);
    await refuseUnsafeServers(this.modules, subscribed, this.adapters);
    refuseUnsafeSubscribers(this.modules, subscribed);

    await ensureSchema(this.dataSource, this.database.component, this.options.migrate);
    if (this.database.recovery !== undefined) await repairAtStart(this.database.recovery);
    await checkInboxAtStart(examinedAt(this.dataSource, undefined, examinedInbox(this.database, this.options)));
  }
}
