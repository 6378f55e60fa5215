import type { InjectionToken, Provider } from '@nestjs/common';
import { DiscoveryService, ExternalContextCreator, HttpAdapterHost, ModulesContainer } from '@nestjs/core';
import type { DataSource } from 'typeorm';
import { SharedCrashState } from './brokers/shared/shared-crash-state.js';
import { WEBHOOK_LISTENERS } from './core/config/resolve-destination.js';
import { describeDataSource, outboxToken } from './core/config/tokens.js';
import { LISTENER_HANDLERS } from './core/event/handlers.js';
import { consumerOf } from './core/inbox/discovery/describe-handler.js';
import { InboxHandlers } from './core/inbox/discovery/inbox-handlers.js';
import { InboxService } from './core/inbox/inbox.service.js';
import { resolveInboxOptions } from './core/inbox/inbox-options.js';
import { RequestReceiver } from './core/inbox/nest/inbox.guard.js';
import {
  InheritedOptions,
  LISTENER_INBOX_OPTIONS,
  type ListenerInboxOptions,
} from './core/listeners/listener-inbox-options.js';
import { resolveInboxNames } from './core/schema/inbox-schema.js';
import type { SchemaStartup } from './core/schema/schema-startup.js';
import { ConfigurationError } from './core/support/errors.js';
import { ShutdownOrder } from './core/support/shutdown.js';
import { InboxTelemetry } from './core/telemetry/inbox-telemetry.js';
import { createInternals, createListeners, createService, type Internals, prepareTables } from './inbox.module.js';
import {
  InboxRetentionService,
  inboxRetentionLock,
  listenerRecordRetention,
} from './operations/retention/inbox-retention.service.js';
import { inboxRetentionLoop } from './operations/retention/retention-loop.js';

/** The inbox that `listeners: true` includes, unless the DataSource has an InboxModule. It serves only listeners. */
export class ListenerInbox {
  constructor(
    readonly internals: Internals,
    readonly handlers: InboxHandlers,
  ) {}

  /** Checks the handlers and the schema. @throws ConfigurationError, SchemaVersionError, DatabaseUnreachableError */
  async start(startup: SchemaStartup): Promise<void> {
    this.handlers.register();
    const { all, inbox } = this.handlers;
    const external = all.find(({ method }) => method.isRoute || method.subscription !== undefined);
    if (external !== undefined) {
      throw new ConfigurationError(
        `${external.method.where} receives events from outside the application, which needs InboxModule. Import InboxModule.forRoot({ … }) in the root module; it uses the same tables as the listeners.`,
      );
    }
    this.refuseMovedListeners();
    inbox.telemetry.beginAtZero([...new Set(all.map(({ handler }) => handler.consumer))]);
    await prepareTables(this.internals, startup, 'OutboxModule');
  }

  /** A listener that names no DataSource leaves this inbox as soon as the default DataSource gets one. */
  private refuseMovedListeners(): void {
    const { all, guardedMethods, dataSource } = this.handlers;
    for (const method of guardedMethods) {
      const isOwn = all.some((own) => own.method === method);
      const declared = consumerOf(method);
      // The listeners of WebhooksModule write to the default DataSource. They do not name it, because a process that
      // delivers nothing need not have an inbox there.
      const hasDataSource = declared?.dataSource !== undefined || WEBHOOK_LISTENERS.includes(declared?.consumer);
      if (isOwn || !method.isInProcess || hasDataSource) continue;
      throw new ConfigurationError(
        `${method.where} would use the inbox of the default DataSource, so its writes to ${describeDataSource(dataSource)} could be applied twice. Set "dataSource" in its options to the one that it writes to, or import InboxModule for both if all listeners write to the default one.`,
      );
    }
  }
}

/**
 * Nest fixes the providers of a module before an options factory runs, so every OutboxModule has these, and each is `false`
 * if there is no such inbox. None uses the token of a public service, because it would hide that of an InboxModule.
 *
 * @param dataSource the token under which the module has its DataSource.
 */
export function listenerInboxProviders(dataSource: InjectionToken): Provider[] {
  const provide = (token: InjectionToken, create: (inbox: ListenerInbox) => object): Provider => ({
    provide: token,
    useFactory: (inbox: ListenerInbox | false) => inbox && create(inbox),
    inject: [ListenerInbox],
  });
  return [
    {
      provide: ListenerInbox,
      useFactory: createListenerInbox,
      inject: [
        LISTENER_INBOX_OPTIONS,
        dataSource,
        DiscoveryService,
        ShutdownOrder,
        ModulesContainer,
        ExternalContextCreator,
        HttpAdapterHost,
      ],
    },
    provide(LISTENER_HANDLERS, ({ internals, handlers }) => createListeners(internals, handlers)),
    // InboxGuard takes a receiver as proof of an inbox.
    provide(RequestReceiver, (): RequestReceiver => ({ receive: () => undefined })),
    // These are found by their class, or have lifecycle hooks.
    provide('ListenerInbox:handlers', ({ handlers }) => handlers),
    provide('ListenerInbox:telemetry', ({ internals }) => internals.services.telemetry),
    provide('ListenerInbox:shutdown', ({ internals }) => internals.services.shutdown),
    {
      provide: 'ListenerInbox:retention',
      useFactory: (inbox: ListenerInbox | false, { prunedListeners }: ListenerInboxOptions) =>
        inbox && createRetentionLoop(inbox, prunedListeners),
      inject: [ListenerInbox, LISTENER_INBOX_OPTIONS],
    },
  ];
}

function createRetentionLoop(
  { internals: { dataSource, options, order }, handlers }: ListenerInbox,
  listed: readonly string[],
): object {
  const names = resolveInboxNames(options.tables);
  const consumers = (): string[] => [...listed, ...handlers.all.map(({ handler }) => handler.consumer)];
  const retention = listenerRecordRetention(inboxRetentionLock(dataSource, names), names, consumers);
  return inboxRetentionLoop(new InboxRetentionService(retention, options.dedupeWindowMs), options.retention, order);
}

function createListenerInbox(
  { options, dataSource: token }: ListenerInboxOptions,
  dataSource: DataSource,
  discovery: DiscoveryService,
  order: ShutdownOrder,
  modules: ModulesContainer,
  creator: ExternalContextCreator,
  host: HttpAdapterHost,
): ListenerInbox | false {
  const hasInboxModule = [...modules.values()].some(({ providers }) => providers.has(outboxToken(InboxService, token)));
  if (options === undefined || hasInboxModule) return false;
  const internals = createInternals(
    resolveInboxOptions(options),
    new InheritedOptions(options, token, modules),
    dataSource,
    new InboxTelemetry(),
    new SharedCrashState(),
    order,
    modules,
    creator,
    host,
  );
  const services = { ...internals.services, service: createService(internals, describeDataSource(token)) };
  return new ListenerInbox(internals, new InboxHandlers(discovery, services, token, internals.database.table));
}
