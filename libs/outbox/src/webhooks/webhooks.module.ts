import { type DynamicModule, type FactoryProvider, Module, type ModuleMetadata } from '@nestjs/common';
import type { ModuleRef } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { InProcessTransport } from '../core/listeners/transport/index.js';
import { checkOptions } from '../core/support/options.js';
import {
  DeadLetterService,
  EventLogService,
  OutboxModule,
  OutboxService,
  ReplayService,
  type Transport,
} from '../index.js';
import { AttemptStore } from './attempt-store.js';
import { DeliveryLog } from './delivery-log.js';
import { EndpointMonitor } from './endpoint-monitor.js';
import { EndpointStore } from './endpoint-store.js';
import { FAN_OUT, fanOutListener } from './fan-out.js';
import { KeyRing } from './key-ring.js';
import { limitsFor } from './time-limits.js';
import { UNSENT, UnsentMessages } from './unsent-messages.js';
import { WebhookEndpoints, type WebhookServices } from './webhook-endpoints.js';
import {
  DESTINATION,
  EndpointChanged,
  MESSAGE_PREFIX,
  TEST_TYPE,
  WebhookEndpointDisabled,
  WebhookEndpointFailing,
  WebhookEndpointRecovered,
} from './webhook-events.js';
import { WebhookMessages } from './webhook-messages.js';
import {
  ASYNC_OPTION_NAMES,
  checkWebhookOptions,
  type WebhooksModuleExtras,
  type WebhooksModuleOptions,
} from './webhook-options.js';
import { WebhookSender } from './webhook-sender.js';
import { WebhookTables } from './webhook-tables.js';
import { WebhookUpkeep } from './webhook-upkeep.js';

const OPTIONS = Symbol('WebhooksModule:options');
/** Nest prints this text if a dependency is missing. */
const SERVICES = Symbol('WebhooksModule, which needs a DataSource and OutboxModule.forRoot()');

/**
 * Sends the application's events to its customers' endpoints, and provides WebhookEndpoints to every module. It needs
 * OutboxModule on the default DataSource, with `listeners: true` or an InboxModule. Import it once, in every
 * process that emits or dispatches the events.
 */
@Module({})
// biome-ignore lint/complexity/noStaticOnlyClass: a Nest module is a class.
export class WebhooksModule {
  /** Registers the module. */
  static forRoot({
    events,
    destination,
    batch,
    ...options
  }: WebhooksModuleOptions & WebhooksModuleExtras): DynamicModule {
    return WebhooksModule.forRootAsync({ events, destination, batch, useFactory: () => options });
  }

  /** Registers the module with options from a factory. */
  static forRootAsync(
    options: WebhooksModuleExtras &
      Pick<ModuleMetadata, 'imports'> &
      Pick<FactoryProvider<WebhooksModuleOptions>, 'useFactory' | 'inject'>,
  ): DynamicModule {
    checkOptions('WebhooksModule', options, ASYNC_OPTION_NAMES);
    const { events, imports = [], useFactory, inject } = options;
    const fanOut = fanOutListener(events, options);
    const types = [...new Set(events.map(({ type }) => type))];
    return {
      module: WebhooksModule,
      global: true,
      imports: [...imports, outboxFeature(options, types)],
      providers: [
        { provide: OPTIONS, useFactory, inject },
        servicesProvider(types),
        { provide: EndpointStore, useFactory: ({ store }) => store, inject: [SERVICES] },
        { provide: WebhookMessages, useFactory: ({ messages }) => messages, inject: [SERVICES] },
        { provide: WebhookEndpoints, useFactory: (services) => new WebhookEndpoints(services), inject: [SERVICES] },
        {
          provide: WebhookUpkeep,
          useFactory: ({ events, deadLetters }, { expireFailedAfterMs }) =>
            new WebhookUpkeep(events, deadLetters, expireFailedAfterMs),
          inject: [SERVICES, OPTIONS],
        },
        fanOut,
        UnsentMessages,
      ],
      exports: [WebhookEndpoints],
    };
  }
}

function servicesProvider(types: readonly string[]): FactoryProvider<WebhookServices> {
  return {
    provide: SERVICES,
    inject: [OPTIONS, DataSource, OutboxService, EventLogService, DeadLetterService, ReplayService],
    useFactory: (options: WebhooksModuleOptions, dataSource, outbox, events: EventLogService, deadLetters, replays) => {
      const keys = new KeyRing(options?.keys);
      checkWebhookOptions(options);
      const tables = new WebhookTables(dataSource, options, events.table);
      const store = new EndpointStore(dataSource, keys, tables, events);
      const attempts = new AttemptStore(events, tables);
      const monitor = new EndpointMonitor(store, outbox, options.disableAfterMs);
      return {
        types,
        applicationHeaders: Object.keys(options.http?.headers ?? {}).map((name) => name.toLowerCase()),
        maxEndpointsPerTenant: options.maxEndpointsPerTenant,
        tables,
        store,
        attempts,
        log: new DeliveryLog(events, attempts),
        keys,
        sender: new WebhookSender(store, keys, monitor, attempts, options),
        messages: new WebhookMessages(outbox),
        outbox,
        events,
        deadLetters,
        replays,
      };
    },
  };
}

function outboxFeature({ events, destination }: WebhooksModuleExtras, types: readonly string[]): DynamicModule {
  return OutboxModule.forFeature({
    destinations: {
      [FAN_OUT]: () => ({ transport: new InProcessTransport() }),
      [UNSENT]: () => ({ transport: new InProcessTransport() }),
      [DESTINATION]: (modules) => ({
        ...destination,
        ...limitsFor(destination),
        transport: transportOf(modules, destination),
        externalEndpoints: true,
      }),
    },
    routes: [
      { events: events.map(({ event }) => event), to: [FAN_OUT] },
      { events: [...types, TEST_TYPE].map((type) => MESSAGE_PREFIX + type), to: [DESTINATION] },
      { events: [EndpointChanged], to: [UNSENT] },
      { events: [WebhookEndpointFailing, WebhookEndpointRecovered, WebhookEndpointDisabled], to: [] },
    ],
  });
}

/** The sender needs OutboxService, which is created after the destinations, so it is looked up when it is used. */
function transportOf(modules: ModuleRef, destination: WebhooksModuleExtras['destination']): Transport {
  const services = (): WebhookServices => modules.get(SERVICES, { strict: false });
  const sender = (): WebhookSender => services().sender;
  return {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
    fitLimits() {
      // Only a dispatching process calls this. `attach` would make the routes take the transport for a listener's.
      services().tables.requireSenderGrants();
      return limitsFor(destination, sender().timeoutMs);
    },
    locate: (event) => sender().locate(event),
    publish: (batch, signal) => Promise.all(batch.map((event) => sender().send(event, signal))),
    close: () => sender().close(),
  };
}
